import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { pasteHint } from '../../../api/machinery/codec/paste-hint.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { StrategicMergeError } from '../../../api/machinery/strategic-merge-patch.ts'
import { CliError } from '../../common/cli-error.ts'
import { fileLines } from '../../common/file-text.ts'
import { withMistake } from '../../common/mistake.ts'
import type { CommandContext } from '../command.ts'
import type { EditedFile } from '../local-machine.ts'
import { printJson } from '../printing/go-json.ts'
import { printYaml } from '../printing/go-yaml.ts'
import { printKyaml } from '../printing/kyaml.ts'
import { unknownFormat } from '../printing/output.ts'
import { documentsOf } from '../resources/documents.ts'
import { parseSource, typeProblem, type FileObject } from '../resources/files.ts'
import type { ApiResource } from '../../common/connection/mapper.ts'
import type { Info } from '../resources/visit.ts'
import { validationOf } from '../settings.ts'
import { labelled } from '../../common/marks/labelled.ts'

const objectPreface = `Please edit the object below. Lines beginning with a '#' will be ignored,
and an empty file will abort the edit. If an error occurs while saving this file will be
reopened with the relevant failures.`

const lastAppliedPreface = `Please edit the 'last-applied-configuration' annotations below.
Lines beginning with a '#' will be ignored, and an empty file will abort the edit.`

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
  /** Only in `edit` does the server's refusal reopen the editor. */
  readonly mode: 'edit' | 'create' | 'last-applied'
  readonly infos: readonly Info[]
  /** The objects to show in the editor. */
  readonly objects: readonly KubeObject[]
  readonly save: (edited: FileObject) => Promise<void>
  /** Checks an edited object before anything is sent. Throws CliError. */
  readonly check?: (edited: FileObject) => void
}

/** A paragraph of the editor's header, which says why it was reopened. */
type Reason = string

interface EditedObject extends FileObject {
  readonly resource: ApiResource
}

/** Reopens the editor until the result is saved or left unchanged. Follows kubectl's EditOptions.Run. */
export async function editUntilSaved(context: CommandContext, session: EditSession): Promise<void> {
  const { flags, streams, factory } = context
  const { mode, infos, objects } = session
  const { ending, commented, print } = editFormat(flags.text('output'))
  const list = { apiVersion: 'v1', items: objects, kind: 'List', metadata: {} } as unknown as KubeObject
  const original = print(objects.length === 1 ? objects[0]! : list)
  let reasons: Reason[] = []
  let text = original
  let file: EditedFile | undefined
  const cancel = (why: string): void => {
    file?.remove()
    streams.err(`Edit cancelled, ${why}.\n`)
  }
  let advice: string | undefined
  let isUnparsed = false
  try {
    do {
      const header = commented
        ? headerOf([mode === 'last-applied' ? lastAppliedPreface : objectPreface, ...reasons])
        : ''
      const [previous, shown] = [file, text]
      const content = flags.bool('windows-line-endings') ? (header + text).replaceAll('\n', '\r\n') : header + text
      file = await factory.connector.machine.edit(content, ending)
      const saved = fileLines(factory.connector.readFileNow(file.path), file.path)
      text = withoutHeader(saved)
      if (previous && (await sameContent(context, shown, text))) {
        const error = new CliError('Edit cancelled, no valid changes were saved.')
        throw isUnparsed ? withMistake(error, { reason: 'unparsed-edit' }) : error
      }
      previous?.remove()
      const problem = validationOf(context) === 'Ignore' ? undefined : await validationProblem(context, text)
      isUnparsed = problem?.startsWith('yaml:') ?? false
      if (problem) {
        const named = nameOf(infos[0]!.resource, infos[0]!.name)
        streams.err(...labelled(`error: ${named} is invalid\n`))
        reasons = [`${named} was not valid:\n* <nil>: Invalid value: "The edited file failed validation": ${problem}`]
        continue
      }
      if (await sameContent(context, original, text)) return cancel('no changes made')
      if (withoutComments(text).trim() === '') return cancel('saved file was empty')
      const edited = await editedObjects(context, saved)
      ;({ reasons, advice } =
        edited instanceof CliError
          ? { reasons: [`The edited file had a syntax error: ${edited.message}`], advice: undefined }
          : await saveAll(context, session, edited, file.path))
    } while (reasons.length > 0 && !advice)
  } catch (error) {
    if (file) streams.err(`A copy of your changes has been stored to "${file.path}"\n`)
    throw error
  }
  if (advice) throw new CliError(advice, { prefixed: false })
  file.remove()
}

/** Every line is a comment, including those of a server's message, so the saved copy stays a manifest. */
function headerOf(paragraphs: readonly string[]): string {
  return paragraphs.map((text) => `# ${text.replace(/\n(?=[^#])/g, '\n# ')}\n#\n`).join('')
}

function nameOf({ plural, group }: ApiResource, name: string): string {
  return `${plural}${group && `.${group}`} ${JSON.stringify(name)}`
}

/** Throws DecodeError. */
async function documentsIn({ environment }: CommandContext, text: string): Promise<unknown[]> {
  const documents: unknown[] = []
  for await (const document of documentsOf(text, environment.pace)) documents.push(document)
  return documents
}

/** Compares values if both texts parse, so that quoting, order and comments are no change. */
async function sameContent(context: CommandContext, one: string, other: string): Promise<boolean> {
  try {
    return jsonEqual(await documentsIn(context, one), await documentsIn(context, other))
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return withoutComments(one) === withoutComments(other)
  }
}

async function validationProblem(context: CommandContext, text: string): Promise<string | undefined> {
  try {
    return typeProblem((await documentsIn(context, text))[0])
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return error.message.replace('error converting YAML to JSON: ', '') + pasteHint(text)
  }
}

async function editedObjects(
  { factory, environment }: CommandContext,
  text: string,
): Promise<EditedObject[] | CliError> {
  const edited: EditedObject[] = []
  const name = 'edited-file'
  try {
    const source = { name, bytes: new TextEncoder().encode(text) }
    for await (const found of parseSource(source, false, undefined, environment.pace)) {
      const { apiVersion = '', kind = '', metadata } = found.object
      const resource = await factory.mapper().byKind(apiVersion, kind, metadata?.name, metadata?.namespace, name)
      edited.push({ ...found, resource })
    }
    return edited
  } catch (error) {
    if (error instanceof CliError) return error
    throw error
  }
}

/** `advice` ends the command, and says what became of the file. */
async function saveAll(
  { streams }: CommandContext,
  { mode, check, save }: EditSession,
  edited: readonly EditedObject[],
  path: string,
): Promise<{ reasons: Reason[]; advice: string | undefined }> {
  const reasons: Reason[] = []
  let advice: string | undefined
  for (const one of edited) check?.(one)
  for (const one of edited) {
    try {
      await save(one)
    } catch (error) {
      // As upstream, only the last object's failure to make a patch is reported.
      if (error instanceof StrategicMergeError && one !== edited.at(-1)) continue
      if (mode !== 'edit' || !(error instanceof StatusError)) throw error
      const named = nameOf(one.resource, one.object.metadata.name)
      if (error.reason === 'Invalid') {
        const causes = (error.status.details?.causes ?? []).map(
          ({ field = '', message = '' }) => `\n* ${field}: ${message}`,
        )
        reasons.push(`${named} was not valid${causes.length > 0 ? ':' : ''}${causes.join('')}`)
        streams.err(...labelled(`error: ${named} is invalid\n`))
      } else if (error.reason === 'NotFound') {
        advice ??= `The edits you made on deleted resources have been saved to "${path}"`
        streams.err(...labelled(`error: ${named} could not be found on the server\n`))
      } else {
        advice = `You can run \`kubectl replace -f ${path}\` to try this update again.`
        streams.err(...labelled(`error: ${named} could not be patched: ${error.status.message ?? ''}\n`))
      }
    }
  }
  return { reasons, advice }
}

/** Strips only the leading comments, because a line in a block scalar may also start with `#`. */
function withoutHeader(text: string): string {
  return text.replace(/^(?:[ \t]*(?:#.*)?\n)+/, withoutComments)
}

function withoutComments(text: string): string {
  return text.replace(/^[ \t]*#.*\n?/gm, '')
}
