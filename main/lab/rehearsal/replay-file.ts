import { closeSync, fstatSync, mkdirSync, openSync, readFileSync, constants } from 'node:fs'
import { dirname } from 'node:path'
import * as v from 'valibot'
import {
  findingKinds,
  scenarioNames,
  sigtermBehaviors,
  type Finding,
  type RehearsalCell,
  type RehearsalInput,
  type RehearsalObject,
} from '../../../preload/contract/rehearsal.ts'
import { replayFormat, replayLimits, replacedNote, type ReplayFile } from '../../../preload/contract/replay-file.ts'
import { decodeTextStrictly } from '../../kernel/text-file.ts'
import { exceededLimit } from '../host/json-limits.ts'
import { checkRun, describeRun } from '../../experiments/rehearsal/input/input.ts'
import { idOf, isWorkload, keyOfId } from '../../experiments/rehearsal/input/objects.ts'
import { fileErrorReason } from '../errors/file-error.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { saveFile } from '../host/save-file.ts'
import { Redactor } from '../redaction/redact.ts'

const type = 'orrery-replay'
const tooLarge = `it is larger than ${replayLimits.bytesMax / 1_048_576} MiB, the limit for a replay file`
const notReplay = 'it is not a replay file; save one with "orrery rehearse" or in the Rehearse view'

const text = (max: number) => v.pipe(v.string(), v.maxLength(max))
const name = text(1_000)
const amount = v.pipe(v.number(), v.finite(), v.minValue(0))
const object = v.looseObject({ apiVersion: v.string(), kind: v.string(), metadata: v.looseObject({}) })
const application = v.strictObject({
  startupSeconds: amount,
  requestSeconds: amount,
  sigterm: v.picklist(sigtermBehaviors),
  shutdownSeconds: amount,
})

/** Format 1. A release that changes `RehearsalRun` must keep reading this shape. */
const format1 = v.strictObject({
  type: v.literal(type),
  format: v.literal(1),
  release: v.pipe(v.string(), v.regex(/^[\w.+-]{1,40}$/)),
  workload: v.strictObject({ kind: name, namespace: name, name }),
  finding: v.optional(
    v.strictObject({
      kind: v.picklist(findingKinds),
      title: text(replayLimits.textMax),
      cause: text(replayLimits.textMax),
    }),
  ),
  pauseAtMs: amount,
  run: v.strictObject({
    objects: v.array(object),
    from: v.optional(v.array(object)),
    namespace: name,
    assumptions: v.strictObject({
      ...application.entries,
      propagationSeconds: v.strictObject({ min: amount, max: amount }),
      workloads: v.record(v.string(), v.partial(application)),
    }),
    cluster: v.strictObject({
      nodes: amount,
      zones: amount,
      cpu: amount,
      memoryGiB: amount,
      kubernetesVersion: v.optional(text(40)),
    }),
    scenario: v.picklist(scenarioNames),
    seed: amount,
  }),
})

const format2 = v.strictObject({
  ...format1.entries,
  format: v.literal(2),
  replaced: v.array(v.strictObject({ object: v.string(), fields: v.array(v.string()) })),
})

/** The replay of a finding, or of a cell that ran, with its real passwords. `input` is the one that gave the report. */
export function replayFileOf(input: RehearsalInput, subject: Finding | RehearsalCell, release: string): ReplayFile {
  if (!subject.replay) throw new LabUsageError('that scenario did not run, so it has no replay')
  const { kind, namespace, name } = subject.workload
  const cut = (words: string): string => words.slice(0, replayLimits.textMax)
  return {
    type,
    format: replayFormat,
    release,
    workload: { kind, namespace, name },
    ...('id' in subject && { finding: { kind: subject.kind, title: cut(subject.title), cause: cut(subject.cause) } }),
    pauseAtMs: subject.replay.pauseAtMs,
    run: describeRun(input, subject.replay),
  }
}

function withoutPasswords({ run, finding, ...file }: ReplayFile): ReplayFile {
  const redactor = new Redactor([...run.objects, ...(run.from ?? [])])
  const replaced = new Map<string, readonly string[]>()
  const redact = (original: RehearsalObject): RehearsalObject => {
    const { object, fields } = redactor.redact(original)
    const id = `${object.kind}/${object.metadata.name}`
    if (fields.length > 0) replaced.set(id, [...new Set([...(replaced.get(id) ?? []), ...fields])])
    return object
  }
  const objects = { objects: run.objects.map(redact), ...(run.from && { from: run.from.map(redact) }) }
  const sentence = (words: string): string => redactor.text(words).slice(0, replayLimits.textMax)
  return {
    ...file,
    format: replayFormat,
    ...(finding && { finding: { ...finding, title: sentence(finding.title), cause: sentence(finding.cause) } }),
    replaced: [...replaced].map(([id, fields]) => ({ object: id, fields })),
    run: { ...run, ...objects },
  }
}

/** Returns a file's text without its passwords, and a note on them. Throws LabUsageError if it is too large to open. */
export function formatReplayFile(original: ReplayFile): { readonly content: string; readonly note?: string } {
  const file = withoutPasswords(original)
  const content = `${JSON.stringify(file, null, 2)}\n`
  if (Buffer.byteLength(content) > replayLimits.bytesMax) throw new LabUsageError(`cannot save the replay: ${tooLarge}`)
  return { content, note: replacedNote(file.replaced) }
}

/** Writes a file that only the user can read. Returns a note to show if passwords were replaced. */
export async function saveReplayFile(path: string, file: ReplayFile): Promise<string | undefined> {
  const { content, note } = formatReplayFile(file)
  try {
    mkdirSync(dirname(path), { recursive: true })
  } catch (cause) {
    throw new Error(`cannot write ${path}: ${fileErrorReason(cause)}`, { cause })
  }
  await saveFile(path, content, { isPrivate: true })
  return note
}

/** Throws LabUsageError, which names the file and the problem. */
export function readReplayFile(path: string): ReplayFile {
  return naming(path, () => {
    // Opening a FIFO would otherwise wait for a writer.
    const descriptor = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0))
    try {
      const stats = fstatSync(descriptor)
      if (!stats.isFile()) throw new Error('it is not a file')
      if (stats.size > replayLimits.bytesMax) throw new Error(tooLarge)
      return parse(readFileSync(descriptor))
    } finally {
      closeSync(descriptor)
    }
  })
}

function naming(fileName: string, read: () => ReplayFile): ReplayFile {
  try {
    return read()
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    const reason = code === 'ENOENT' ? 'there is no such file' : code === 'EACCES' ? 'you may not read it' : message
    // The reason may quote the file, and is printed on a terminal.
    throw new LabUsageError(`cannot open ${fileName}: ${reason.replace(/\p{C}/gu, ' ').slice(0, 300)}`)
  }
}

function parse(bytes: Uint8Array): ReplayFile {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b)
    throw new Error('it is an archive, not a replay file; to open an exported lab, use Import under Labs')
  const json = parseJson(decodeTextStrictly(bytes))
  const header = v.safeParse(v.object({ type: v.literal(type), format: v.unknown() }), json)
  if (!header.success) throw new Error(notReplay)
  const { format } = header.output
  if (typeof format === 'number' && format > replayFormat)
    throw new Error(`it has format ${format}, and this Orrery reads up to format ${replayFormat}; upgrade to open it`)
  const { issues } = v.safeParse(format === 2 ? format2 : format1, json, { abortEarly: true })
  if (issues) throw new Error(problemOf(issues[0], format))
  // The parser's output reorders keys, and the run must get the objects exactly as they were saved.
  const file = json as ReplayFile
  const run = checkRun(file.run)
  const { kind, namespace, name } = file.workload
  if (!run.objects.some((each) => isWorkload(each) && keyOfId(idOf(each, run.namespace)) === keyOfId(file.workload)))
    throw new Error(`its run has no ${kind} ${namespace}/${name}`)
  return { ...file, run }
}

function parseJson(content: string): unknown {
  if (content.trim() === '') throw new Error('it is empty')
  if (exceededLimit(content, { levelsMax: replayLimits.depthMax }))
    throw new Error(`its values are nested more than ${replayLimits.depthMax} deep`)
  try {
    return JSON.parse(content)
  } catch (cause) {
    if (!content.slice(0, 200).includes(`"${type}"`)) throw new Error(notReplay, { cause })
    const { message } = cause as Error
    const position = Number(/position (\d+)/.exec(message)?.[1] ?? NaN)
    const isCut = message.includes('end of JSON') || position >= content.trimEnd().length
    throw new Error(isCut ? 'it is truncated; copy or save it again' : `it is damaged (${message})`, { cause })
  }
}

function problemOf(issue: v.BaseIssue<unknown>, format: unknown): string {
  const field = v.getDotPath(issue) ?? 'it'
  if (issue.expected === 'never') return `${field} is not a field of format ${String(format)}`
  if (issue.received === 'undefined') return `${field} is missing`
  if (field === 'format') return `format must be 1 or 2, not ${issue.received}`
  if (issue.type === 'max_length') return `${field} is longer than ${String(issue.requirement)} characters`
  return issue.type === 'regex' ? `${field} is not valid` : `${field} must be ${issue.expected}, not ${issue.received}`
}
