import type { Redirect, Redirection } from 'unbash'
import { encodeBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { openPath, type OpenMode } from '../../../node/runtime/processes/open-path.ts'
import type { Interpreter } from './interpreter.ts'
import { memoryFile } from './memory-file.ts'
import { FatalError, refusal, ShellError } from '../shell-error.ts'

const descriptorMax = 1023

/** A redirection failed, so its command does not run. */
class RedirectionError extends Error {}

/** The descriptors that redirections change. An undefined file closes one. */
export type Changes = Map<number, OpenFile | undefined>

/** Opens the files of redirections. If one fails, prints the error, sets the status and returns undefined. */
export async function redirect(
  shell: Interpreter,
  redirects: readonly Redirection[],
  words: readonly string[] = [],
): Promise<Changes | undefined> {
  const changes: Changes = new Map()
  try {
    for (const redirection of redirects) await redirectOne(shell, redirection, changes, words)
    return changes
  } catch (error) {
    if (!(error instanceof RedirectionError)) throw error
    await reportTo(shell, changes, error.message)
    shell.state.status = shell.state.flavour === 'dash' ? 2 : 1
    return undefined
  }
}

/** Prints a shell error to the standard error of a command whose redirections the shell has not applied to itself. */
export async function reportTo(shell: Interpreter, changes: Changes, message: string): Promise<void> {
  if (!changes.has(2)) return shell.printError(message)
  try {
    await changes.get(2)?.write(encodeBytes(`${shell.position.prefix(shell.state)}${message}\n`))
  } catch {
    // There is nowhere left to report this.
  }
}

/** The descriptor table of a command with these redirections. */
export function changedTable({ context }: Interpreter, changes: Changes): (OpenFile | undefined)[] {
  const files = [...context.descriptors]
  for (const [descriptor, file] of changes) files[descriptor] = file
  return files
}

/** Changes the shell's own descriptors. */
export function applyChanges({ context: { descriptors } }: Interpreter, changes: Changes): void {
  for (const file of changes.values()) file?.retain()
  for (const [descriptor, file] of changes) {
    descriptors[descriptor]?.release()
    descriptors[descriptor] = file
  }
}

/** Runs a command in this shell. Afterwards only the redirected descriptors are restored, so `exec` inside it lasts. */
export async function withChanges(shell: Interpreter, changes: Changes, run: () => Promise<void>): Promise<void> {
  const { context, held } = shell
  const before: Changes = new Map(
    [...changes.keys()].map((descriptor) => [descriptor, context.descriptors[descriptor]]),
  )
  for (const file of before.values()) if (file) held.add(file)
  applyChanges(shell, changes)
  try {
    await run()
  } catch (error) {
    // The message goes to the redirected standard error.
    await shell.failed(error)
  } finally {
    if (!context.ended) applyChanges(shell, before)
    for (const file of before.values()) if (file) held.release(file)
  }
}

async function redirectOne(
  shell: Interpreter,
  redirection: Redirection,
  changes: Changes,
  words: readonly string[],
): Promise<void> {
  const { state, expansion, context } = shell
  const fileAt = (at: number): OpenFile | undefined => (changes.has(at) ? changes.get(at) : context.descriptors[at])
  const { descriptor, operator } = redirection
  const install = (file: OpenFile | undefined): void => {
    if (descriptor?.type !== 'FileDescriptorVariable') {
      const at = descriptor?.value ?? (operator.startsWith('<') ? 0 : 1)
      if (at > descriptorMax) throw refusal(`a file descriptor above ${descriptorMax}`)
      return void changes.set(at, file)
    }
    // The descriptor of `{name}>file` outlives the command.
    let at = file ? 10 : Number(state.get(descriptor.name) || NaN)
    if (!(at >= 0 && at <= descriptorMax)) throw new RedirectionError(`${descriptor.name}: ambiguous redirect`)
    while (file && fileAt(at)) at++
    if (at > descriptorMax) throw refusal(`a file descriptor above ${descriptorMax}`)
    if (file) state.set(descriptor.name, String(at))
    applyChanges(shell, new Map([[at, file]]))
  }
  if (redirection.type === 'HereString') return install(memoryFile(`${await expansion.text(redirection.target)}\n`))
  if (redirection.type === 'HereDoc') {
    const { text } = redirection.body
    const quoted = redirection.delimiter?.quoted
    const body = operator === '<<-' ? text.replace(quoted ? /(?<=^|\n)\t+/g : /(?<=^|(?<!\\)\n)\t+/g, '') : text
    return install(memoryFile(quoted ? body : await expansion.document(body)))
  }
  const target = await targetOf(shell, redirection)
  const duplicates = operator === '<&' || operator === '>&'
  if (duplicates && target === '-') return install(undefined)
  const source = duplicates ? /^(\d+)(-?)$/.exec(target) : null
  if (source && (source[2] === '' || state.flavour === 'bash')) {
    const file = fileAt(Number(source[1]))
    const isSelf = descriptor?.type === 'FileDescriptor' && descriptor.value === Number(source[1])
    if (isSelf) return
    if (!file) throw new RedirectionError(`${source[1]}: Bad file descriptor`)
    install(file)
    if (source[2]) changes.set(Number(source[1]), undefined)
    return
  }
  if (duplicates && state.flavour === 'dash') throw new FatalError('Syntax error: Bad fd number')
  if (
    operator === '<&' ||
    (duplicates && descriptor && !(descriptor.type === 'FileDescriptor' && descriptor.value === 1))
  )
    throw new RedirectionError(`${target}: ambiguous redirect`)
  const file = open(shell, redirection.operator, target, fileAt)
  if (operator !== '<') context.reportAction(words, target)
  if (duplicates || operator.startsWith('&')) changes.set(1, file).set(2, file)
  else install(file)
}

async function targetOf({ state, expansion }: Interpreter, { target }: Redirect): Promise<string> {
  if (!target || state.isPosix) return expansion.text(target)
  const fields = await expansion.fields(target).catch((error: unknown) => {
    throw error instanceof ShellError && !(error instanceof FatalError) ? new RedirectionError(error.message) : error
  })
  if (fields.length !== 1) throw new RedirectionError(`${target.text}: ambiguous redirect`)
  return fields[0]!
}

function open(
  shell: Interpreter,
  operator: Redirect['operator'],
  target: string,
  fileAt: (descriptor: number) => OpenFile | undefined,
): OpenFile {
  const { context, state } = shell
  const { flavour } = state
  const mode: OpenMode =
    operator === '<' ? 'read' : operator === '<>' ? 'read-write' : operator.endsWith('>>') ? 'append' : 'write'
  if (flavour === 'bash' && /^\/dev\/(?:tcp|udp)\/.+\/./.test(target))
    throw refusal(`redirection to ${target.slice(0, 8)}`, 'the command fails; use nc')
  try {
    const protects = mode === 'write' && operator !== '>|' && state.options.has('noclobber')
    if (protects && !target.endsWith('/')) {
      const path = context.path(target)
      const existing = context.files.find(path)
      const isDangling = !existing && !path.startsWith('/dev/') && context.files.find(path, false) !== undefined
      if (existing?.kind === 'file' || isDangling) throw new FileError('EEXIST', target)
    }
    return openTarget(shell, target, mode, fileAt)
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    if (flavour === 'bash')
      throw new RedirectionError(
        `${target}: ${error.code === 'EEXIST' ? 'cannot overwrite existing file' : error.message}`,
      )
    const reads = mode === 'read'
    const missing =
      flavour === 'dash'
        ? reads
          ? 'No such file'
          : 'Directory nonexistent'
        : reads
          ? 'no such file'
          : 'nonexistent directory'
    throw new RedirectionError(
      `${flavour === 'dash' ? 'cannot' : "can't"} ${reads ? 'open' : 'create'} ${target}: ${error.code === 'ENOENT' ? missing : error.message}`,
    )
  }
}

/** Opens the target of a redirection. Throws FileError. */
export function openTarget(
  { context }: Interpreter,
  path: string,
  mode: OpenMode,
  fileAt = (descriptor: number): OpenFile | undefined => context.descriptors[descriptor],
): OpenFile {
  // Resolve /dev/stdout and the like in the table being built, so that earlier redirections apply.
  const standard = ['/dev/stdin', '/dev/stdout', '/dev/stderr'].indexOf(path)
  const own = fileAt(standard >= 0 ? standard : Number(/^\/dev\/fd\/(\d+)$/.exec(path)?.[1] ?? -1))
  if (own) return own
  const file = openPath(context, path, mode)
  if (mode !== 'read' || !file.inode) return file
  const write = (): never => {
    throw new FileError('EBADF', '')
  }
  return { ...file, write }
}
