import { FileError } from '../../../node/file-error.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import { joinPath } from '../../../node/runtime/files/path.ts'
import { formatDate } from '../../lib/date-text.ts'
import { accountName, inodeNumber, linksOf, modeText, sizeOfInode } from './ls.ts'
import { changedMode } from './mode-tools.ts'
import { ExecError, ProgramExit, type ProcessContext, type Program } from '../../../node/runtime/processes/program.ts'
import { matchGlob } from '../../shell/glob.ts'
import { unescapeAll } from '../../shell/printf.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'
import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'

interface Candidate {
  readonly path: string
  readonly absolute: string
  readonly inode: Inode
  readonly depth: number
  readonly start: string
}

type Predicate = (candidate: Candidate) => Promise<boolean> | boolean

const kinds: Readonly<Record<string, Inode['kind']>> = {
  f: 'file',
  d: 'directory',
  l: 'link',
  c: 'device',
  b: 'block',
  s: 'socket',
}
const kindLetters = { file: 'f', directory: 'd', link: 'l', device: 'c', block: 'b', socket: 's' } as const
const units: Readonly<Record<string, number>> = { '': 512, b: 512, c: 1, w: 2, k: 1024, M: 1_048_576, G: 1024 ** 3 }
const gnuOnly = new Set(
  '-printf -ls -readable -writable -newermt -cmin -fprint -nouser -nogroup -regextype -used'.split(' '),
)

/** Thrown by `-quit` to stop the traversal. */
class Quit extends Error {}

/** find, with the common tests and actions. `-exec … +` runs once at the end. */
export const find: Program = async (context) => {
  const busybox = isBusybox(context)
  const words = context.argv.slice(1)
  const start: string[] = []
  let follows = false
  while (/^-[HLP]$/.test(words[0] ?? '')) follows = words.shift() === '-L'
  while (words.length > 0 && !/^[-!(]/.test(words[0]!)) start.push(words.shift()!)
  let depthMax = Infinity
  let depthMin = 0
  let acts = false
  let depthFirst = false
  let at = 0
  let pruned = false
  let code = 0
  const together: { readonly command: readonly string[]; readonly paths: string[] }[] = []
  const now = context.clock.now()
  const compare = (text: string, value: number): boolean =>
    text.startsWith('+')
      ? value > Number(text.slice(1))
      : text.startsWith('-')
        ? value < Number(text.slice(1))
        : value === Number(text)
  const argument = async (word: string): Promise<string> =>
    words[at++] ?? fail(context, `missing argument to \`${word}'`, `${word} requires an argument`)
  const numeric = async (word: string): Promise<string> => {
    const text = await argument(word)
    if (/^[-+]?\d+$/.test(text)) return text
    return fail(
      context,
      word.endsWith('depth')
        ? `Expected a positive decimal integer argument to ${word}, but got '${text}'`
        : `invalid argument '${text}' to '${word}'`,
      `invalid number '${text}'`,
    )
  }
  const nameOfPath = (path: string): string =>
    path
      .replace(/(.)\/+$/, '$1')
      .split('/')
      .at(-1) || '/'
  const account = async (word: string): Promise<number> => {
    const name = await argument(word)
    const [file, what] = word === '-user' ? (['/etc/passwd', 'user'] as const) : (['/etc/group', 'group'] as const)
    const line = context.files.exists(file)
      ? context.files
          .readText(file)
          .split('\n')
          .find((row) => row.split(':')[0] === name)
      : undefined
    if (line) return Number(line.split(':')[2])
    return /^\d+$/.test(name)
      ? Number(name)
      : fail(
          context,
          `'${name}' is not the name of ${what === 'user' ? 'a known user' : 'an existing group'}`,
          `unknown ${what} ${name}`,
        )
  }
  const primary = async (): Promise<Predicate> => {
    const word = words[at++]
    if (busybox && word !== undefined && gnuOnly.has(word)) return fail(context, '', `unrecognized: ${word}`)
    switch (word) {
      case '!':
      case '-not': {
        const inner = await primary()
        return async (candidate) => !(await inner(candidate))
      }
      case '(': {
        const inner = await either()
        if (words[at++] !== ')')
          return fail(
            context,
            "invalid expression; I was expecting to find a ')' somewhere but did not see one.",
            "unpaired '('",
          )
        return inner
      }
      case '-name':
      case '-iname': {
        const pattern = await argument(word)
        return ({ path }) =>
          word === '-name'
            ? matchGlob(pattern, nameOfPath(path))
            : matchGlob(pattern.toLowerCase(), nameOfPath(path).toLowerCase())
      }
      case '-path':
      case '-wholename':
      case '-ipath': {
        const pattern = await argument(word)
        return ({ path }) =>
          word === '-ipath' ? matchGlob(pattern.toLowerCase(), path.toLowerCase()) : matchGlob(pattern, path)
      }
      case '-regex':
      case '-iregex': {
        const pattern = new MeteredRegExp(
          `^(?:${(await argument(word))
            .replace(/\\([(){}|])/g, '\0$1')
            .replace(/(^|[^\0])([(){}|])/g, '$1\\$2')
            .replaceAll('\0', '')})$`,
          word === '-iregex' ? 'i' : '',
        )
        return ({ path }) => pattern.test(path)
      }
      case '-regextype':
        await argument(word)
        return () => true
      case '-type':
      case '-xtype': {
        const text = await argument(word)
        const wanted = (busybox ? [text] : text.split(',')).map((letter) => (letter === 'p' ? 'fifo' : kinds[letter]))
        if (wanted.includes(undefined))
          return fail(context, `Unknown argument to -type: ${text}`, `invalid argument '${text}' to '-type'`)
        return ({ inode }) => wanted.includes(inode.kind === 'device' && inode.fifo ? 'fifo' : inode.kind)
      }
      case '-empty':
        return ({ inode }) =>
          inode.kind === 'file' ? inode.size === 0 : inode.kind === 'directory' && inode.names().length === 0
      case '-size': {
        const text = await argument(word)
        const found = /^([-+]?)(\d+)([bcwkMG]?)$/.exec(text)
        if (!found) return fail(context, `Invalid argument \`${text}' to -size`, `invalid number '${text}'`)
        return ({ inode }) => compare(found[1]! + found[2]!, Math.ceil(sizeOfInode(inode) / units[found[3]!]!))
      }
      case '-mmin':
      case '-mtime':
      case '-amin':
      case '-atime':
      case '-cmin':
      case '-ctime': {
        const text = await numeric(word)
        const unit = word.endsWith('min') ? 60_000 : 86_400_000
        return ({ inode }) => compare(text, Math.floor((now - inode.mtime) / unit))
      }
      case '-newer':
      case '-samefile': {
        const path = await argument(word)
        const other = context.files.find(context.path(path))
        if (!other) return fail(context, `'${path}': No such file or directory`, `${path}: No such file or directory`)
        return ({ inode }) => (word === '-newer' ? inode.mtime > other.mtime : inode === other)
      }
      case '-perm': {
        const text = await argument(word)
        const sign = /^[-/+]/.exec(text)?.[0] ?? ''
        const mode = changedMode(text.slice(sign.length), 0)
        if (Number.isNaN(mode)) return fail(context, `invalid mode '${text}'`)
        return ({ inode }) =>
          sign === ''
            ? (inode.mode & 0o7777) === mode
            : sign === '-'
              ? (inode.mode & mode) === mode
              : mode === 0 || (inode.mode & mode) !== 0
      }
      case '-executable':
      case '-readable':
      case '-writable': {
        const bit = word === '-executable' ? 1 : word === '-readable' ? 4 : 2
        return ({ inode }) => (inode.kind === 'link' ? false : context.files.permits(inode, bit))
      }
      case '-user': {
        const uid = await account(word)
        return ({ inode }) => inode.uid === uid
      }
      case '-group': {
        const gid = await account(word)
        return ({ inode }) => inode.gid === gid
      }
      case '-uid':
      case '-gid': {
        const text = await numeric(word)
        return ({ inode }) => compare(text, word === '-uid' ? inode.uid : inode.gid)
      }
      case '-nouser':
        return ({ inode }) => accountName(context, '/etc/passwd', inode.uid) === String(inode.uid)
      case '-nogroup':
        return ({ inode }) => accountName(context, '/etc/group', inode.gid) === String(inode.gid)
      case '-links': {
        const text = await numeric(word)
        return ({ inode }) => compare(text, linksOf(inode))
      }
      case '-inum': {
        const text = await numeric(word)
        return ({ absolute }) => compare(text, inodeNumber(absolute))
      }
      case '-maxdepth':
        depthMax = Number(await numeric(word))
        return () => true
      case '-mindepth':
        depthMin = Number(await numeric(word))
        return () => true
      case '-depth':
      case '-d':
        depthFirst = true
        return () => true
      case '-prune':
        return () => {
          pruned = true
          return true
        }
      case '-quit':
        acts = true
        return () => {
          throw new Quit()
        }
      case '-print':
      case '-print0':
        acts = true
        return async ({ path }) => {
          await context.stdout.write(word === '-print' ? `${path}\n` : `${path}\0`)
          return true
        }
      case '-printf': {
        acts = true
        const format = await argument(word)
        return async (candidate) => {
          await context.stdout.write(printed(context, format, candidate))
          return true
        }
      }
      case '-ls':
        acts = true
        return async ({ path, absolute, inode }) => {
          const owner = accountName(context, '/etc/passwd', inode.uid).padEnd(8)
          const group = accountName(context, '/etc/group', inode.gid).padEnd(8)
          await context.stdout.write(
            `${String(inodeNumber(absolute)).padStart(9)} ${String(Math.ceil(sizeOfInode(inode) / 4096) * 4).padStart(6)} ${modeText(inode)} ${String(linksOf(inode)).padStart(3)} ${owner} ${group} ${String(sizeOfInode(inode)).padStart(8)} ${formatDate('%b %e %H:%M', inode.mtime)} ${path}${inode.kind === 'link' ? ` -> ${inode.target}` : ''}\n`,
          )
          return true
        }
      case '-delete':
        acts = true
        depthFirst = true
        return async ({ path, absolute, inode }) => {
          if (path === '.') return true
          try {
            context.files.remove(absolute, { directory: inode.kind === 'directory' })
            return true
          } catch (error) {
            if (!(error instanceof FileError)) throw error
            await printError(
              context,
              busybox ? `${path}: ${error.message}` : `cannot delete '${path}': ${error.message}`,
            )
            code = 1
            return false
          }
        }
      case '-exec':
      case '-execdir':
      case '-ok': {
        acts = true
        const command: string[] = []
        while (at < words.length && words[at] !== ';' && !(words[at] === '+' && command.at(-1) === '{}'))
          command.push(words[at++]!)
        const end = words[at++]
        if (end === undefined || command.length === 0)
          return fail(context, `missing argument to \`${word}'`, `${word} requires an argument`)
        if (end === '+') {
          const paths: string[] = []
          together.push({ command: command.slice(0, -1), paths })
          return ({ path }) => {
            paths.push(path)
            return true
          }
        }
        return async ({ path }) =>
          (await execute(
            context,
            command.map((part) => part.replaceAll('{}', path)),
          )) === 0
      }
      case '-xdev':
      case '-mount':
      case '-noleaf':
      case '-true':
        return () => true
      case '-follow':
        follows = true
        return () => true
      case '-false':
        return () => false
      default:
        return fail(
          context,
          word?.startsWith('-') ? `unknown predicate \`${word}'` : `paths must precede expression: \`${word ?? ''}'`,
          `unrecognized: ${word ?? ''}`,
        )
    }
  }
  const both = async (): Promise<Predicate> => {
    let left = await primary()
    while (at < words.length && !['-o', '-or', ')', ','].includes(words[at]!)) {
      if (words[at] === '-a' || words[at] === '-and') at++
      const [first, second] = [left, await primary()]
      left = async (candidate) => (await first(candidate)) && (await second(candidate))
    }
    return left
  }
  const either = async (): Promise<Predicate> => {
    let left = await both()
    while (words[at] === '-o' || words[at] === '-or') {
      at++
      const [first, second] = [left, await both()]
      left = async (candidate) => (await first(candidate)) || (await second(candidate))
    }
    return left
  }
  const predicate = words.length > 0 ? await either() : (): boolean => true
  const visit = async (path: string, depth: number, origin: string): Promise<void> => {
    const absolute = context.path(path)
    const inode = (follows ? context.files.find(absolute) : undefined) ?? context.files.get(absolute, false)
    const candidate = { path, absolute, inode, depth, start: origin }
    pruned = false
    const test = async (): Promise<void> => {
      if (depth < depthMin || !(await predicate(candidate))) return
      if (!acts) await context.stdout.write(`${path}\n`)
    }
    if (!depthFirst) await test()
    if (inode.kind === 'directory' && depth < depthMax && !pruned) {
      for (const name of context.files.list(absolute)) {
        const pause = context.work(0.005)
        if (pause) await pause
        try {
          await visit(joinPath(path, name), depth + 1, origin)
        } catch (error) {
          if (!(error instanceof FileError)) throw error
          await printError(
            context,
            busybox ? `${joinPath(path, name)}: ${error.message}` : `'${joinPath(path, name)}': ${error.message}`,
          )
          code = 1
        }
      }
    }
    if (depthFirst) await test()
  }
  try {
    for (const path of start.length > 0 ? start : ['.']) {
      try {
        await visit(path, 0, path)
      } catch (error) {
        if (!(error instanceof FileError)) throw error
        await printError(context, busybox ? `${path}: ${error.message}` : `'${path}': ${error.message}`)
        code = 1
      }
    }
  } catch (error) {
    if (!(error instanceof Quit)) throw error
  }
  for (const { command, paths } of together)
    if (paths.length > 0 && (await execute(context, [...command, ...paths])) !== 0) code = 1
  return code
}

async function execute(context: ProcessContext, command: readonly string[]): Promise<number> {
  try {
    return await context.spawn(command).wait()
  } catch (error) {
    if (error instanceof ProgramExit || !(error instanceof ExecError)) throw error
    await printError(
      context,
      `${isBusybox(context) ? command[0] : `'${command[0]}'`}: ${error.reason === 'not-found' ? 'No such file or directory' : 'Permission denied'}`,
    )
    return 127
  }
}

/** Formats a file for GNU find's `-printf`. */
function printed(context: ProcessContext, format: string, { path, absolute, inode, depth, start }: Candidate): string {
  const name = path.split('/').at(-1)!
  const fields: Readonly<Record<string, string | number>> = {
    p: path,
    f: name,
    h: path.includes('/') ? path.slice(0, path.lastIndexOf('/')) : '.',
    P: path === start ? '' : path.slice(start.length).replace(/^\//, ''),
    H: start,
    s: sizeOfInode(inode),
    k: Math.ceil(sizeOfInode(inode) / 4096) * 4,
    b: Math.ceil(sizeOfInode(inode) / 4096) * 8,
    m: (inode.mode & 0o7777).toString(8),
    M: modeText(inode),
    u: accountName(context, '/etc/passwd', inode.uid),
    g: accountName(context, '/etc/group', inode.gid),
    U: inode.uid,
    G: inode.gid,
    y: kindLetters[inode.kind],
    d: depth,
    i: inodeNumber(absolute),
    n: linksOf(inode),
    l: inode.kind === 'link' ? inode.target : '',
    t: formatDate('%a %b %e %H:%M:%S.%N0 %Y', inode.mtime),
    '%': '%',
  }
  return unescapeAll(
    format.replace(
      /%([-0 ]*)(\d*)(?:([TAC])(.)|([A-Za-z%]))/g,
      (
        whole,
        mark: string,
        width: string,
        time: string | undefined,
        letter: string | undefined,
        field: string | undefined,
      ) => {
        const value =
          time === undefined
            ? String(fields[field ?? ''] ?? whole)
            : letter === '@'
              ? `${(inode.mtime / 1000).toFixed(10)}`
              : letter === '+'
                ? formatDate('%Y-%m-%d+%H:%M:%S.%N0', inode.mtime)
                : formatDate(`%${letter}`, inode.mtime)
        return mark.includes('-') ? value.padEnd(Number(width)) : value.padStart(Number(width))
      },
    ),
  ).text
}
