import { baseName, directoryName } from '../../../../node/runtime/files/path.ts'
import { prompt } from '../../../lib/prompt.ts'
import { FileError } from '../../../../node/file-error.ts'
import { ExecError, ProgramExit, type ProcessContext } from '../../../../node/runtime/processes/program.ts'
import { formatDate } from '../../../lib/date-text.ts'
import { isBusybox } from '../../../lib/distribution.ts'
import { printError } from '../../../lib/text-input.ts'
import { accountName, inodeNumber, linksOf, modeText, sizeOfInode } from '../ls.ts'
import type { Primary } from './arguments.ts'
import { formatFile } from './printf.ts'
import { Quit } from './search.ts'
import { refusal } from '../../../lib/option-scan.ts'

const prune: Primary = (_word, _args, search) => {
  return () => {
    search.pruned = true
    return true
  }
}

const quit: Primary = (_word, _args, search) => {
  search.hasAction = true
  return () => {
    throw new Quit()
  }
}

const print: Primary = (word, _args, search) => {
  search.hasAction = true
  return async ({ path }) => {
    await search.context.stdout.write(word === '-print' ? `${path}\n` : `${path}\0`)
    return true
  }
}

const printFormatted: Primary = async (word, args, search) => {
  search.hasAction = true
  const format = await args.operand(word)
  const lacking = /%[-0 ]*\d*(?:[aBcDFSYZ]|\.\d)|\\c/.exec(format.replaceAll('%%', ''))
  if (lacking) throw refusal(search.context, `-printf ${lacking[0]}`)
  return async (candidate) => {
    await search.context.stdout.write(formatFile(search.context, format, candidate))
    return true
  }
}

const list: Primary = (_word, _args, search) => {
  search.hasAction = true
  return async ({ path, absolute, inode }) => {
    const owner = accountName(search.context, '/etc/passwd', inode.uid).padEnd(8)
    const group = accountName(search.context, '/etc/group', inode.gid).padEnd(8)
    await search.context.stdout.write(
      `${String(inodeNumber(absolute)).padStart(9)} ${String(Math.ceil(sizeOfInode(inode) / 4096) * 4).padStart(6)} ${modeText(inode)} ${String(linksOf(inode)).padStart(3)} ${owner} ${group} ${String(sizeOfInode(inode)).padStart(8)} ${formatDate('%b %e %H:%M', inode.mtime)} ${path}${inode.kind === 'link' ? ` -> ${inode.target}` : ''}\n`,
    )
    return true
  }
}

const remove: Primary = (_word, _args, search) => {
  search.hasAction = true
  search.depthFirst = true
  return async ({ path, absolute, inode }) => {
    if (path === '.') return true
    try {
      search.context.files.remove(absolute, { directory: inode.kind === 'directory' })
      return true
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(
        search.context,
        search.busybox ? `${path}: ${error.message}` : `cannot delete '${path}': ${error.message}`,
      )
      search.exitCode = 1
      return false
    }
  }
}

const exec: Primary = async (word, args, search) => {
  search.hasAction = true
  const command: string[] = []
  while (args.peek() !== undefined && args.peek() !== ';' && !(args.peek() === '+' && command.at(-1) === '{}'))
    command.push(args.next()!)
  const end = args.next()
  if (end === undefined || command.length === 0) return args.failMissing(word)
  const inDirectory = word.endsWith('dir')
  if (end === '+' && word === '-exec') {
    const paths: string[] = []
    search.batches.push({ command: command.slice(0, -1), paths })
    return ({ path }) => {
      paths.push(path)
      return true
    }
  }
  return async ({ path, absolute }) => {
    const { context } = search
    const name = inDirectory ? `./${baseName(path)}` : path
    const words = command.map((part) => part.replaceAll('{}', name))
    const question = search.busybox ? `${words.join(' ')} ?` : `< ${command[0]} ... ${path} > ? `
    if (
      word.startsWith('-ok') &&
      !/^\s*y/i.test((await prompt({ stdin: context.stdin, stdout: context.stderr }, question)) ?? '')
    )
      return false
    const cwd = !inDirectory ? undefined : path.includes('/') ? directoryName(absolute) : context.cwd
    return (await execute(context, words, cwd)) === 0
  }
}

/** find's actions, which print, delete, run commands or control the traversal. */
export const actions: ReadonlyMap<string, Primary> = new Map([
  ['-prune', prune],
  ['-quit', quit],
  ['-print', print],
  ['-print0', print],
  ['-printf', printFormatted],
  ['-ls', list],
  ['-delete', remove],
  ['-exec', exec],
  ['-execdir', exec],
  ['-ok', exec],
  ['-okdir', exec],
])

/** Runs a command and returns its exit status, or 127 if it cannot be started. */
export async function execute(context: ProcessContext, command: readonly string[], cwd?: string): Promise<number> {
  try {
    return await context.spawn(command, { cwd }).wait()
  } catch (error) {
    if (error instanceof ProgramExit || !(error instanceof ExecError)) throw error
    await printError(context, `${isBusybox(context) ? command[0] : `'${command[0]}'`}: ${error.systemText}`)
    return 127
  }
}
