import { readFileSync, statSync } from 'node:fs'
import * as v from 'valibot'
import { fileLimits } from '../../../../preload/contract/files.ts'
import type { ProgressCounts } from '../../../../preload/contract/progress.ts'
import { decodeTextStrictly } from '../../../kernel/text-file.ts'
import { fileErrorReason } from '../../errors/file-error.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { exceededLimit } from '../../host/json-limits.ts'
import { cardProgressSchema } from '../cards/progress-file.ts'
import { examIdPattern, resultSchema } from '../exam/files.ts'
import { progressSchema } from '../progress/progress-file.ts'

const type = 'orrery-progress'
const format = 1
export const bytesMax = fileLimits.uploadBytes
const entriesMax = 10_000
const levelsMax = 12
const timeMax = Date.UTC(9999, 0)
const tooLarge = `it is larger than ${bytesMax / 1024 ** 2} MiB, the limit for a progress file`

/** A course's id is a folder, which a file must not choose. */
export const builtInPathId = /^[\w-]+$/

const { lessons, goal, migratedAt } = progressSchema.entries
const lessonId = v.pipe(
  v.string(),
  v.check((id) => !id.split(/[\\/:]/).includes('..')),
)
const schema = v.object({
  path: v.optional(v.pipe(v.string(), v.regex(builtInPathId))),
  goal,
  migratedAt,
  lessons: v.record(lessonId, lessons.value),
  cards: cardProgressSchema.entries.cards,
  commands: cardProgressSchema.entries.commands,
  exams: v.record(v.pipe(v.string(), v.regex(examIdPattern)), resultSchema),
})

/** What a progress file holds. */
export type Backup = v.InferOutput<typeof schema>

export function looksLikeBackup(start: string): boolean {
  return /^\s*\{\s*"type"\s*:\s*"orrery-progress"/.test(start)
}

/** Throws instead of giving a file that could not be restored. */
export function backupText(backup: Backup): string {
  const text = `${JSON.stringify({ type, format, ...backup })}\n`
  if (Buffer.byteLength(text) > bytesMax) throw new LabUsageError(tooLarge)
  parseBackup(text)
  return text
}

/** The error names the file, and why it is refused. */
export function readBackup(path: string): Backup {
  try {
    if (statSync(path).size > bytesMax) throw new Error(tooLarge)
    return parseBackup(decodeTextStrictly(readFileSync(path)))
  } catch (error) {
    throw new LabUsageError(`${path}: ${fileErrorReason(error)}`)
  }
}

export function countsOf({ lessons, cards, exams }: Backup): ProgressCounts {
  const questions = Object.keys(cards).filter((id) => id.startsWith('quiz/')).length
  const size = (entries: object): number => Object.keys(entries).length
  return { lessons: size(lessons), cards: size(cards) - questions, questions, exams: size(exams) }
}

function parseBackup(text: string): Backup {
  checkLimits(text)
  let json: { type?: unknown; format?: unknown } | null = null
  try {
    json = JSON.parse(text) as { type?: unknown; format?: unknown } | null
  } catch {
    if (text.includes(`"${type}"`)) throw damaged('truncated, or not valid JSON')
  }
  if (json?.type !== type) throw notProgress()
  if (typeof json.format === 'number' && json.format > format) throw newer(json.format)
  if (json.format !== format) throw damaged('invalid format')
  checkNumbers(json, [])
  const { success, output, issues } = v.safeParse(schema, json, { abortEarly: true })
  if (!success) throw damaged(`invalid ${v.getDotPath(issues[0])}`)
  return output
}

function checkLimits(text: string): void {
  const exceeded = exceededLimit(text, { levelsMax, entriesMax })
  if (!exceeded) return
  if (!text.includes(`"${type}"`)) throw notProgress()
  // A later format may have higher limits.
  const savedFormat = Number(/"format"\s*:\s*(\d+)/.exec(text.slice(0, 200))?.[1])
  if (savedFormat > format) throw newer(savedFormat)
  if (exceeded.limit === 'levelsMax') throw damaged(`invalid ${exceeded.path}`)
  throw new LabUsageError(`${exceeded.path || 'it'} has more than ${entriesMax} entries, which is the limit`)
}

/** The stores keep fields that they do not know, and could not read 1e999 back. */
function checkNumbers(value: unknown, path: readonly string[]): void {
  const numberMax = path.at(-1)?.endsWith('At') ? timeMax : Number.MAX_VALUE
  if (typeof value === 'number' && Math.abs(value) > numberMax) throw damaged(`invalid ${path.join('.')}`)
  if (typeof value !== 'object' || value === null) return
  for (const [key, inner] of Object.entries(value)) checkNumbers(inner, [...path, key])
}

const notProgress = (): Error => new LabUsageError('it is not a progress file; "Save progress" in Orrery writes one')
const newer = (savedFormat: number): Error =>
  new LabUsageError(`it was saved by a newer Orrery, in format ${savedFormat}; upgrade to restore it`)
const damaged = (reason: string): Error => new LabUsageError(`it is damaged (${reason})`)
