import { FileError } from '../../../../node/file-error.ts'
import { joinPath } from '../../../../node/runtime/files/path.ts'
import type { Program } from '../../../../node/runtime/processes/program.ts'
import { isBusybox, showHelp, fail } from '../../../lib/distribution.ts'
import { printError } from '../../../lib/text-input.ts'
import { execute } from './actions.ts'
import { Arguments } from './arguments.ts'
import { parseExpression } from './expression.ts'
import { Quit, type Predicate, type Search } from './search.ts'

/** find, with the common tests and actions. `-exec … +` runs once at the end. */
export const find: Program = async (context) => {
  const words = context.argv.slice(1)
  const search: Search = {
    context,
    busybox: isBusybox(context),
    startedAt: context.clock.now(),
    batches: [],
    followsLinks: false,
    followsStart: false,
    sameFileSystem: false,
    regexType: 'emacs',
    depthMin: 0,
    depthMax: Infinity,
    depthFirst: false,
    hasAction: false,
    pruned: false,
    exitCode: 0,
  }
  const starts: string[] = []
  if (/^--?help$/.test(words[0] ?? '')) return showHelp(context)
  if (/^--?version$/.test(words[0] ?? '') && !search.busybox) {
    await context.stdout.write('find (GNU findutils) 4.9.0\n')
    return 0
  }
  while (/^-[HLP]$/.test(words[0] ?? '')) {
    search.followsStart = words[0] === '-H'
    search.followsLinks = words.shift() === '-L'
  }
  while (words.length > 0 && !/^[-!(]/.test(words[0]!)) starts.push(words.shift()!)
  const args = new Arguments(context, words)
  const predicate = words.length > 0 ? await parseExpression(args, search) : (): boolean => true
  if (args.peek() !== undefined) return fail(context, "you have too many ')'", `unrecognized: ${args.peek()}`)
  for (const path of starts.length > 0 ? starts : ['.']) {
    try {
      await visit(search, predicate, path, 0, path)
    } catch (error) {
      if (error instanceof Quit) break
      await reportFileError(search, path, error)
      search.exitCode = 1
    }
  }
  for (const { command, paths } of search.batches)
    for (const some of commandLines(paths))
      if ((await execute(context, [...command, ...some])) !== 0) search.exitCode = 1
  return search.exitCode
}

/** The size of GNU find's buffer for one command. */
const commandLineLength = 131_072

/** Splits the paths of `-exec … +`, so that each command can be started. */
function commandLines(paths: readonly string[]): string[][] {
  const lines: string[][] = []
  let length = Infinity
  for (const path of paths) {
    length += path.length + 1
    if (length > commandLineLength) {
      lines.push([])
      length = path.length + 1
    }
    lines.at(-1)!.push(path)
  }
  return lines
}

/** Evaluates the expression for `path` and its descendants. `start` is the starting point that led to it. */
async function visit(search: Search, predicate: Predicate, path: string, depth: number, start: string): Promise<void> {
  const { context } = search
  const absolute = context.path(path)
  const follows = search.followsLinks || (search.followsStart && depth === 0)
  const inode = (follows ? context.files.find(absolute) : undefined) ?? context.files.get(absolute, false)
  search.pruned = false
  const evaluate = async (): Promise<void> => {
    if (depth < search.depthMin || !(await predicate({ path, absolute, inode, depth, start }))) return
    if (!search.hasAction) await context.stdout.write(`${path}\n`)
  }
  if (!search.depthFirst) await evaluate()
  const isOtherFileSystem = search.sameFileSystem && depth > 0 && context.files.mounts.has(absolute)
  if (inode.kind === 'directory' && depth < search.depthMax && !search.pruned && !isOtherFileSystem) {
    for (const name of context.files.list(absolute)) {
      const pause = context.work(0.005)
      if (pause) await pause
      try {
        await visit(search, predicate, joinPath(path, name), depth + 1, start)
      } catch (error) {
        await reportFileError(search, joinPath(path, name), error)
        search.exitCode = 1
      }
    }
  }
  if (search.depthFirst) await evaluate()
}

/** Prints a FileError, and rethrows any other error. */
function reportFileError({ context, busybox }: Search, path: string, error: unknown): Promise<void> {
  if (!(error instanceof FileError)) throw error
  return printError(context, busybox ? `${path}: ${error.message}` : `'${path}': ${error.message}`)
}
