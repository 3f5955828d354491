import type { EditedFile } from '../../../preload/contract/terminal-marks.ts'
import { FileError } from '../../node/file-error.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { absolutePath, baseName, directoryName, joinPath } from '../../node/runtime/files/path.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { Terminal } from '../../node/runtime/processes/terminal.ts'
import type { Host } from '../host/host.ts'
import { parseArguments, usage, UsageError, type CodeArguments } from './code-arguments.ts'
import { isFileProblem, readEditable } from './editable-file.ts'
import { editorWaits } from './editor-waits.ts'

export const filesMax = 20
const waitingText =
  'Waiting for the editor. To finish, select "Save and return" there (Ctrl+Enter).\nTo give up, press Ctrl+C here.\n'
/** Where kubectl, bash and systemctl put the file that they hand to an editor. */
const temporaryPath = /^\/tmp\/(?:kubectl-edit-|bash-fc\.)|\/\.#[^/]*$/
/** The first text that each run of `kubectl edit` has shown. */
const liveObjects = new WeakMap<object, string>()

interface Opening {
  readonly file: EditedFile
  readonly line: number | undefined
  readonly text: string | undefined
}

/** `code`: opens a node's files in the window's editor. A mark asks the window, so no printed text can. */
export function codeProgram(host: Host): Program {
  return async (context) => {
    const fail = (message: string, status = 1): Promise<number> =>
      context.stderr.write(`code: ${message}\n`).then(() => status)
    let given: CodeArguments
    try {
      given = parseArguments(context.argv.slice(1))
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      return fail(`${error.message}.\nTry 'code --help' for more information.`, 2)
    }
    if (given.wantsHelp) return context.stdout.write(usage).then(() => 0)
    const terminal = windowTerminal(context, host)
    if (!terminal) return fail("the editor opens only from a terminal in Orrery's window. Use vim or nano here.")
    if (context.userId !== 0) return fail('the editor saves as root, so only root can open it. Use vim or nano here.')
    if (given.operands.length > filesMax) return fail(`no more than ${filesMax} files can be opened at once`)

    const openings: Opening[] = []
    for (const { path, line } of given.operands) {
      try {
        const opening = examine(context, host, path, given.waits)
        if (opening) openings.push({ ...opening, line })
      } catch (error) {
        if (!isFileProblem(error)) throw error
        return fail(`${path}: ${error.message}`)
      }
    }
    if (given.waits && openings.length === 0) return fail('--wait needs a file', 2)

    // The window must know of a wait before it opens the file.
    const waits = given.waits ? openings.map((opening) => waitFor(context, host, opening)) : []
    if (given.waits) await context.stderr.write(waitingText)
    terminal.mark({ type: 'edit', files: openings.map(({ file, line }) => ({ file, line })) })
    await Promise.all(waits)
    return 0
  }
}

/** Only a login's processes have its mounts. A container's do not, even after chroot, nsenter or ssh. */
function windowTerminal(context: ProcessContext, host: Host): Terminal | undefined {
  if (context.files.mounts !== host.files.mounts) return undefined
  return [context.terminal, ...context.descriptors.map((file) => file?.terminal)].find((each) => each?.takesMarks)
}

/** Checks that the editor can read the file. Returns undefined for a folder. */
function examine(
  context: ProcessContext,
  host: Host,
  given: string,
  waits: boolean,
): Omit<Opening, 'line'> | undefined {
  const { files } = context
  if (files.isDirectory(context.path(given))) return undefined
  const text = readEditable(files, context.path(given))?.text
  if (given.endsWith('/')) throw new FileError('ENOENT', given)
  const path = resolved(files, context.path(given))
  const file: EditedFile = {
    machine: host.facts.machine.name,
    path,
    ...(waits && temporaryPath.test(path) && { isTemporary: true }),
  }
  return { file, text }
}

/** Resolves links as far as the path exists, so that a file has one name in the window. */
function resolved(files: FileSystem, path: string): string {
  if (files.exists(path)) return files.realPath(path)
  const folder = resolved(files, directoryName(path))
  const link = files.find(path, false)
  if (link?.kind !== 'link') return absolutePath(folder, baseName(path))
  return resolved(files, link.target.startsWith('/') ? link.target : joinPath(folder, link.target))
}

async function waitFor(context: ProcessContext, host: Host, { file, text }: Opening): Promise<void> {
  const { files } = context
  const original = file.isTemporary && text !== undefined ? files.read(file.path).slice() : undefined
  const liveObject = file.isTemporary ? liveObjectOf(context, file.path, text) : undefined
  const isCancelled = await editorWaits(host.facts.machine.kernel).wait({ file, liveObject }, context.scope)
  // kubectl takes an unchanged file as the user's "no", also after a save.
  if (isCancelled && original && files.exists(file.path)) files.write(file.path, original)
}

/** `kubectl create --edit` and `apply edit-last-applied` use such a file too, but their text has no UID. */
function liveObjectOf(context: ProcessContext, path: string, text: string = ''): string | undefined {
  if (!path.startsWith('/tmp/kubectl-edit-')) return undefined
  const run = context.command ?? context
  if (!liveObjects.has(run)) liveObjects.set(run, text)
  const first = liveObjects.get(run)!
  return /^\s+"?uid"?: /m.test(first) ? first : undefined
}
