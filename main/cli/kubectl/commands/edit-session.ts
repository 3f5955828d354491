import type { KubeObject } from '../../../api/machinery/object.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { CliError } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'
import { unknownFormat } from '../printing/output.ts'
import { printJson } from '../printing/go-json.ts'
import { printYaml } from '../printing/go-yaml.ts'
import { printKyaml } from '../printing/kyaml.ts'
import { parseSource, type FileObject } from '../resources/files.ts'
import type { Info } from '../resources/visit.ts'
import { fileLines } from '../../common/file-text.ts'
import { validationOf } from '../settings.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'

const preface = [
  "Please edit the object below. Lines beginning with a '#' will be ignored,",
  'and an empty file will abort the edit. If an error occurs while saving this file will be',
  'reopened with the relevant failures.',
  '',
]

/** The format in which objects are shown in the editor, chosen by -o. */
interface EditFormat {
  readonly ending: string
  readonly commented: boolean
  readonly print: (object: KubeObject) => string
}

function editFormat(output: string): EditFormat {
  if (output === 'json') return { ending: '.json', commented: false, print: printJson }
  if (output === 'kyaml') return { ending: '.yaml', commented: true, print: printKyaml }
  if (output === '' || output === 'yaml') return { ending: '.yaml', commented: true, print: printYaml }
  throw unknownFormat(output, ['json', 'kyaml', 'yaml'])
}

export interface EditSession {
  readonly infos: readonly Info[]
  /** The object to show in the editor, or a List of all the objects. */
  readonly original: KubeObject
  readonly output: string
  /** Saves one edited object. A StatusError is reported, and an invalid object is reopened in the editor. */
  readonly save: (edited: FileObject) => Promise<void>
  /** Checks an edited object before anything is sent. Throws CliError. */
  readonly check?: (edited: FileObject) => void
}

/** Reopens the editor until the result is saved or left unchanged. Follows kubectl's EditOptions.Run. */
export async function editUntilSaved(
  context: CommandContext,
  { infos, original, output, save, check }: EditSession,
): Promise<void> {
  const { flags, streams, factory } = context
  const { ending, commented, print } = editFormat(output)
  const [first] = infos as readonly [Info]
  const named = `${first.resource.plural} ${JSON.stringify(first.name)}`
  const plain = print(original)
  let reasons: string[] = []
  let failed: string | undefined
  for (;;) {
    const header = commented
      ? [...preface, ...reasons, ...(reasons.length > 0 ? [''] : [])]
          .map((line) => `#${line === '' ? '' : ` ${line}`}\n`)
          .join('')
      : ''
    const text = header + (failed ?? plain)
    const file = await factory.connector.machine.edit(
      flags.bool('windows-line-endings') ? text.replaceAll('\n', '\r\n') : text,
      ending,
    )
    const keep = (error: unknown): unknown => {
      streams.err(`A copy of your changes has been stored to "${file.path}"\n`)
      return error
    }
    let bare: string
    try {
      bare = withoutHeader(fileLines(factory.connector.readFileNow(file.path), file.path))
    } catch (error) {
      throw keep(error)
    }
    if (failed !== undefined && withoutComments(failed) === withoutComments(bare))
      throw keep(new CliError('Edit cancelled, no valid changes were saved.'))
    const edited: FileObject[] = []
    try {
      const source = { name: 'edited-file', bytes: new TextEncoder().encode(bare) }
      const validate = validationOf(context) !== 'Ignore'
      for await (const found of parseSource(source, validate, undefined, context.environment.pace)) edited.push(found)
      if (edited.length === 0) throw new CliError('the file is empty')
    } catch (error) {
      if (!(error instanceof CliError)) throw error
      reasons = [`${named} was not valid:`, `* The edited file failed validation: ${error.message}`]
      failed = bare
      streams.err(`error: ${named} is invalid\n`)
      continue
    }
    if (
      plain === bare ||
      (edited.length === 1 &&
        jsonEqual(edited[0]!.object, original) &&
        withoutComments(plain) === withoutComments(bare))
    ) {
      file.remove()
      streams.err('Edit cancelled, no changes made.\n')
      return
    }
    try {
      for (const one of edited) check?.(one)
    } catch (error) {
      throw keep(error)
    }
    const outcome = await saveAll(context, edited, named, save, keep)
    if (outcome.retryable) {
      streams.err(`You can run \`kubectl replace -f ${file.path}\` to try this update again.\n`)
      throw new CliError('', { prefixed: false })
    }
    if (outcome.missing) {
      streams.err(`The edits you made on deleted resources have been saved to "${file.path}"\n`)
      throw new CliError('', { prefixed: false })
    }
    file.remove()
    if (outcome.reasons.length === 0) return
    reasons = outcome.reasons
    failed = bare
  }
}

interface Outcome {
  readonly reasons: string[]
  readonly retryable: boolean
  readonly missing: boolean
}

async function saveAll(
  { streams }: CommandContext,
  edited: readonly FileObject[],
  named: string,
  save: EditSession['save'],
  keep: (error: unknown) => unknown,
): Promise<Outcome> {
  const reasons: string[] = []
  let retryable = false
  let missing = false
  for (const one of edited) {
    try {
      await save(one)
    } catch (error) {
      if (!(error instanceof StatusError)) throw keep(error)
      if (error.reason === 'Invalid') {
        reasons.push(
          `${named} was not valid:`,
          ...(error.status.details?.causes ?? []).map(({ field, message }) => `* ${field ?? ''}: ${message ?? ''}`),
        )
        streams.err(`error: ${named} is invalid\n`)
      } else if (error.reason === 'NotFound') {
        missing = true
        streams.err(`error: ${named} could not be found on the server\n`)
      } else {
        retryable = true
        streams.err(`error: ${named} could not be patched: ${error.status.message ?? ''}\n`)
      }
    }
  }
  return { reasons, retryable, missing }
}

/** Strips only the leading comments, because a line in a block scalar may also start with `#`. */
function withoutHeader(text: string): string {
  return text.replace(/^(?:[ \t]*#.*\n)+/, '')
}

function withoutComments(text: string): string {
  return text
    .split('\n')
    .filter((line) => !/^\s*#/.test(line))
    .join('\n')
}
