import type { Inode } from '../../../../node/runtime/files/inode.ts'
import { fail } from '../../../lib/distribution.ts'
import { parseDate, zoneOf } from '../../../lib/date-text.ts'
import { matchGlob } from '../../../shell/expansion/glob.ts'
import { accountName, inodeNumber, linksOf, sizeOfInode } from '../ls.ts'
import { changedMode } from '../mode-tools.ts'
import type { Arguments, Primary } from './arguments.ts'
import type { Search } from './search.ts'
import { emacs, systemDialect } from '../../../lib/regexp/dialects.ts'
import { PatternError } from '../../../lib/regexp/nodes.ts'
import { posixPattern } from '../../../lib/regexp/posix.ts'
import { isUtf8Locale, localeView } from '../../../lib/locale.ts'

const kinds: Readonly<Record<string, Inode['kind']>> = {
  f: 'file',
  d: 'directory',
  l: 'link',
  c: 'device',
  b: 'block',
  s: 'socket',
}
const units: Readonly<Record<string, number>> = { '': 512, b: 512, c: 1, w: 2, k: 1024, M: 1_048_576, G: 1024 ** 3 }

/** Compares a value with an operand: `+N` is more than N, `-N` is less than N, and `N` is exactly N. */
const compare = (text: string, value: number): boolean =>
  text.startsWith('+')
    ? value > Number(text.slice(1))
    : text.startsWith('-')
      ? value < Number(text.slice(1))
      : value === Number(text)

const nameOfPath = (path: string): string =>
  path
    .replace(/(.)\/+$/, '$1')
    .split('/')
    .at(-1) || '/'

/** Reads the operand of `-user` or `-group` and resolves it to an ID. */
async function accountId(word: string, args: Arguments, { context }: Search): Promise<number> {
  const name = await args.operand(word)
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

const byName: Primary = async (word, args) => {
  const pattern = await args.operand(word)
  return ({ path }) =>
    word === '-name'
      ? matchGlob(pattern, nameOfPath(path))
      : matchGlob(pattern.toLowerCase(), nameOfPath(path).toLowerCase())
}

const byPath: Primary = async (word, args) => {
  const pattern = await args.operand(word)
  return ({ path }) =>
    word.startsWith('-i') ? matchGlob(pattern.toLowerCase(), path.toLowerCase()) : matchGlob(pattern, path)
}

const byRegex: Primary = async (word, args, { busybox, context, regexType }) => {
  const text = await args.operand(word)
  const isEmacs = !busybox && /^(emacs|findutils)/.test(regexType)
  const system = {
    ...systemDialect(context, /extended|egrep|awk/.test(regexType)),
    lenient: regexType.endsWith('grep'),
  }
  const view = localeView(context)
  try {
    const options = { whole: 'line', ignoreCase: word === '-iregex', utf8: isUtf8Locale(context) } as const
    const pattern = posixPattern(view(text), isEmacs ? emacs : system, options)
    return ({ path }) => pattern.test(view(path))
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
    const { message } = error
    return fail(
      context,
      `failed to compile regular expression '${text}': ${message}`,
      `bad regex '${text}': ${message}`,
    )
  }
}

const byType: Primary = async (word, args, search) => {
  const { busybox, context } = search
  const text = await args.operand(word)
  const wanted = (busybox ? [text] : text.split(',')).map((letter) => (letter === 'p' ? 'fifo' : kinds[letter]))
  if (wanted.includes(undefined))
    return fail(context, `Unknown argument to -type: ${text}`, `invalid argument '${text}' to '-type'`)
  return ({ inode: own, absolute }) => {
    // -xtype looks at the other end of a link from the one that -type sees.
    const inode = (word === '-xtype' ? context.files.find(absolute, !search.followsLinks) : undefined) ?? own
    return wanted.includes(inode.kind === 'device' && inode.fifo ? 'fifo' : inode.kind)
  }
}

const empty: Primary = () => {
  return ({ inode }) =>
    inode.kind === 'file' ? inode.size === 0 : inode.kind === 'directory' && inode.names().length === 0
}

const bySize: Primary = async (word, args, { context }) => {
  const text = await args.operand(word)
  const found = /^([-+]?)(\d+)([bcwkMG]?)$/.exec(text)
  if (!found) return fail(context, `Invalid argument \`${text}' to -size`, `invalid number '${text}'`)
  return ({ inode }) => compare(found[1]! + found[2]!, Math.ceil(sizeOfInode(inode) / units[found[3]!]!))
}

const byAge: Primary = async (word, args, { startedAt }) => {
  const text = await args.numeric(word)
  const unit = word.endsWith('min') ? 60_000 : 86_400_000
  return ({ inode }) => compare(text, Math.floor((startedAt - inode.mtime) / unit))
}

const byReferenceFile: Primary = async (word, args, { context }) => {
  const path = await args.operand(word)
  const other = context.files.find(context.path(path))
  if (!other) return fail(context, `'${path}': No such file or directory`, `${path}: No such file or directory`)
  return ({ inode }) => (word === '-newer' ? inode.mtime > other.mtime : inode === other)
}

const byDate: Primary = async (word, args, { context, startedAt }) => {
  const text = await args.operand(word)
  const time = parseDate(text, startedAt, zoneOf(context.env.get('TZ')))
  if (Number.isNaN(time)) return fail(context, `I cannot figure out how to interpret '${text}' as a date or time`)
  return ({ inode }) => inode.mtime > time
}

const byMode: Primary = async (word, args, { context }) => {
  const text = await args.operand(word)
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

const byAccess: Primary = (word, _args, { context }) => {
  const bit = word === '-executable' ? 1 : word === '-readable' ? 4 : 2
  return ({ inode }) => (inode.kind === 'link' ? false : context.files.permits(inode, bit))
}

const byUser: Primary = async (word, args, search) => {
  const uid = await accountId(word, args, search)
  return ({ inode }) => inode.uid === uid
}

const byGroup: Primary = async (word, args, search) => {
  const gid = await accountId(word, args, search)
  return ({ inode }) => inode.gid === gid
}

const byOwnerId: Primary = async (word, args) => {
  const text = await args.numeric(word)
  return ({ inode }) => compare(text, word === '-uid' ? inode.uid : inode.gid)
}

const unknownUser: Primary = (_word, _args, { context }) => {
  return ({ inode }) => accountName(context, '/etc/passwd', inode.uid) === String(inode.uid)
}

const unknownGroup: Primary = (_word, _args, { context }) => {
  return ({ inode }) => accountName(context, '/etc/group', inode.gid) === String(inode.gid)
}

const byLinkCount: Primary = async (word, args) => {
  const text = await args.numeric(word)
  return ({ inode }) => compare(text, linksOf(inode))
}

const byInodeNumber: Primary = async (word, args) => {
  const text = await args.numeric(word)
  return ({ absolute }) => compare(text, inodeNumber(absolute))
}

/** find's tests, which select files without side effects. */
export const predicates: ReadonlyMap<string, Primary> = new Map([
  ['-name', byName],
  ['-iname', byName],
  ['-path', byPath],
  ['-wholename', byPath],
  ['-ipath', byPath],
  ['-iwholename', byPath],
  ['-regex', byRegex],
  ['-iregex', byRegex],
  ['-type', byType],
  ['-xtype', byType],
  ['-empty', empty],
  ['-size', bySize],
  ['-mmin', byAge],
  ['-mtime', byAge],
  ['-amin', byAge],
  ['-atime', byAge],
  ['-cmin', byAge],
  ['-ctime', byAge],
  ['-newer', byReferenceFile],
  ['-newermt', byDate],
  ['-samefile', byReferenceFile],
  ['-perm', byMode],
  ['-executable', byAccess],
  ['-readable', byAccess],
  ['-writable', byAccess],
  ['-user', byUser],
  ['-group', byGroup],
  ['-uid', byOwnerId],
  ['-gid', byOwnerId],
  ['-nouser', unknownUser],
  ['-nogroup', unknownGroup],
  ['-links', byLinkCount],
  ['-inum', byInodeNumber],
  ['-false', () => () => false],
  ['-true', () => () => true],
])
