import { FileError } from '../../../node/file-error.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import { flockOf } from '../../../node/runtime/processes/file-lock.ts'
import { nullFile, References, type OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { ExecError, type ProcessContext, type Program } from '../../../node/runtime/processes/program.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { printError } from '../../lib/text-input.ts'
import { flockOptions } from './options.ts'

/** An open file to lock. */
interface Target {
  readonly inode: Inode
  readonly owner: References
  /** Names it in a refusal. */
  readonly path: string
}

/** flock: locks a descriptor, or runs a command under a lock. A lock lasts until its file's last descriptor closes. */
export const flock: Program = async (context) => {
  const { operands, flags, values } = await readOptions(context, flockOptions, { stop: true })
  const [name, ...command] = operands
  if (name === undefined) return usageError(context, 'requires file descriptor, file or directory')
  const shell = command[0] === '-c' || command[0] === '--command' ? (command[1] ?? '') : values.get('c')
  const argv = shell === undefined ? command : ['sh', '-c', shell]
  const seconds = Number(values.get('w') ?? Infinity)
  if (Number.isNaN(seconds)) return fail(context, `invalid timeout value: '${values.get('w')}'`, undefined, 64)
  const inherited = [...context.descriptors]
  const { inode, owner, path } = await (argv.length === 0 ? openDescriptor(context, name) : openFile(context, name))
  const lock = flockOf(context, inode)
  const waitMs = flags.has('n') ? 0 : seconds * 1000
  if (flags.has('u')) lock.release(owner)
  else if (!(await lock.acquire(context, path, waitMs, { owner, isShared: flags.has('s') && !flags.has('x') })))
    return Number(values.get('E') ?? 1)
  if (argv.length === 0) return 0
  try {
    return await context.spawn(argv, flags.has('o') ? { files: inherited } : {}).wait()
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    await printError(
      context,
      isBusybox(context)
        ? `can't execute '${argv[0]}': ${error.systemText}`
        : `failed to execute ${argv[0]}: ${error.systemText}`,
    )
    return 69
  }
}

async function openDescriptor(context: ProcessContext, number: string): Promise<Target> {
  if (!/^\d+$/.test(number)) return fail(context, `bad file descriptor: '${number}'`, `invalid number '${number}'`, 64)
  const file = context.descriptors[Number(number)]
  if (!file) return fail(context, `${number}: Bad file descriptor`, 'Bad file descriptor', 65)
  if (!file.inode || !file.references) throw new NotSimulatedError('flock on a pipe or a device', 'the command fails')
  return { inode: file.inode, owner: file.references, path: file.path ?? number }
}

/** Opens a file or a directory on a free descriptor, which the command inherits. */
async function openFile(context: ProcessContext, name: string): Promise<Target> {
  const { files, descriptors } = context
  const path = context.path(name)
  let inode: Inode
  try {
    inode = files.exists(path) ? files.access(path, 4) : files.fileForWriting(path, { create: true })
    // A later write would replace an image's file with a copy, which has another lock.
    if (inode.kind === 'file' && inode.shared && files.permits(inode, 2) && !files.isReadOnly(path))
      inode = files.fileForWriting(path, { create: false })
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    const { message } = error
    return fail(context, `cannot open lock file ${name}: ${message}`, `can't open '${name}': ${message}`, 66)
  }
  const owner = new References()
  const file: OpenFile = { ...nullFile, retain: () => owner.retain(), release: () => owner.release() }
  let free = 3
  while (descriptors[free]) free++
  ;(descriptors[free] = file).retain()
  return { inode, owner, path }
}
