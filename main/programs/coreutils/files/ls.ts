import { FileError } from '../../../node/file-error.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import { joinPath } from '../../../node/runtime/files/path.ts'
import { formatDate } from '../../lib/date-text.ts'
import { humanSize, readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'
import { refusal, checkValue } from '../../lib/option-scan.ts'
import { lsOptions } from './options.ts'

interface Entry {
  readonly name: string
  readonly inode: Inode
  readonly path: string
}

interface ListOptions {
  readonly flags: ReadonlySet<string>
  readonly values: ReadonlyMap<string, string>
  readonly busybox: boolean
}

const colorSynonyms: Readonly<Record<string, string>> = {
  yes: 'always',
  force: 'always',
  no: 'never',
  none: 'never',
  tty: 'auto',
  'if-tty': 'auto',
}
const formatLetters: Readonly<Record<string, string>> = {
  across: 'x',
  horizontal: 'x',
  commas: 'm',
  long: 'l',
  verbose: 'l',
  'single-column': '1',
  vertical: 'C',
}
const listedValues = {
  color: { simulated: `always auto never ${Object.keys(colorSynonyms).join(' ')}` },
  F: { simulated: 'always', notSimulated: 'auto never' },
  format: { simulated: Object.keys(formatLetters).join(' ') },
  sort: { simulated: 'none size time version extension', notSimulated: 'width' },
  'time-style': { simulated: 'full-iso long-iso iso locale', exitCode: 2 },
}

export const ls: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, lsOptions)
  const flags = new Set(options.flags)
  const values = new Map(options.values)
  for (const [name, known] of Object.entries(listedValues))
    if (values.has(name) && !values.get(name)!.startsWith('+'))
      values.set(name, await checkValue(context, `--${name}`, values.get(name)!, known))
  if (values.has('color')) values.set('color', colorSynonyms[values.get('color')!] ?? values.get('color')!)
  if (values.has('format')) flags.add(formatLetters[values.get('format')!]!)
  if (!/^[kKM1]$/.test(values.get('block-size') ?? '1'))
    throw refusal(context, `--block-size=${values.get('block-size')}`, 2)
  if (flags.has('n') || flags.has('o') || (flags.has('g') && !busybox) || flags.has('full-time')) flags.add('l')
  const look: ListOptions = { flags, values, busybox }
  let code = 0
  const files: Entry[] = []
  const directories: string[] = []
  for (const operand of options.operands.length > 0 ? options.operands : ['.']) {
    try {
      if (operand === '') throw new FileError('ENOENT', operand)
      const path = context.path(operand)
      const follows = flags.has('L') || flags.has('H')
      const inode =
        (follows || (!flags.has('l') && !flags.has('d') && !flags.has('F')) ? context.files.find(path) : undefined) ??
        (busybox && !flags.has('l') && !flags.has('d') ? context.files.get(path) : context.files.get(path, false))
      const target = inode.kind === 'link' && operand.endsWith('/') ? context.files.find(path) : inode
      if (target?.kind === 'directory' && !flags.has('d')) directories.push(operand)
      else files.push({ name: operand, inode, path })
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(
        context,
        busybox ? `${operand}: ${error.message}` : `cannot access '${operand}': ${error.message}`,
      )
      code = busybox ? 1 : 2
    }
  }
  if (files.length > 0) await print(context, sorted(files, look), look)
  let first = files.length === 0
  const visit = async (operand: string): Promise<void> => {
    let entries: Entry[]
    try {
      entries = list(context, context.path(operand), look, options.all.get('I') ?? [])
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(
        context,
        busybox ? `can't open '${operand}': ${error.message}` : `cannot open directory '${operand}': ${error.message}`,
      )
      code = busybox ? 1 : 2
      return
    }
    if (options.operands.length > 1 || files.length > 0 || flags.has('R'))
      await context.stdout.write(`${first ? '' : '\n'}${operand}:\n`)
    first = false
    if (flags.has('l') || flags.has('s')) {
      const blocks = entries.reduce((sum, entry) => sum + blocksOf(entry.inode), 0)
      if (flags.has('l') || !busybox)
        await context.stdout.write(`total ${flags.has('h') && !busybox ? humanSize(blocks * 1024) : blocks}\n`)
    }
    await print(context, entries, look)
    if (!flags.has('R')) return
    for (const entry of entries)
      if (entry.inode.kind === 'directory' && entry.name !== '.' && entry.name !== '..')
        await visit(joinPath(operand, entry.name))
  }
  for (const directory of directories) await visit(directory)
  return code
}

function list(context: ProcessContext, path: string, look: ListOptions, ignored: readonly string[]): Entry[] {
  const { flags } = look
  const entries: Entry[] = []
  for (const name of context.files.list(path)) {
    if (name.startsWith('.') && !flags.has('a') && !flags.has('A') && !flags.has('f')) continue
    if ((flags.has('B') && name.endsWith('~')) || ignored.some((glob) => matchGlob(glob, name))) continue
    const inode =
      (flags.has('L') ? context.files.find(joinPath(path, name)) : undefined) ??
      context.files.find(joinPath(path, name), false)
    if (inode) entries.push({ name, inode, path: joinPath(path, name) })
  }
  const ordered = sorted(entries, look)
  if (!flags.has('a') && !flags.has('f')) return ordered
  const parent = path.slice(0, path.lastIndexOf('/')) || '/'
  const own = [
    { name: '.', inode: context.files.get(path), path },
    { name: '..', inode: context.files.get(parent), path: parent },
  ]
  return flags.has('r') ? [...ordered, ...own.reverse()] : [...own, ...ordered]
}

function sorted(entries: readonly Entry[], { flags, values }: ListOptions): Entry[] {
  const result = [...entries]
  const by = values.get('sort')
  if (flags.has('U') || flags.has('f') || by === 'none') return result
  const extension = (name: string): string => (name.lastIndexOf('.') > 0 ? name.slice(name.lastIndexOf('.')) : '')
  if (flags.has('t') || by === 'time') result.sort((a, b) => b.inode.mtime - a.inode.mtime)
  else if (flags.has('S') || by === 'size') result.sort((a, b) => sizeOfInode(b.inode) - sizeOfInode(a.inode))
  else if (flags.has('X') || by === 'extension')
    result.sort((a, b) => (extension(a.name) < extension(b.name) ? -1 : extension(a.name) > extension(b.name) ? 1 : 0))
  else if (flags.has('v') || by === 'version')
    result.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  if (flags.has('r')) result.reverse()
  if (flags.has('group-directories-first'))
    result.sort((a, b) => Number(b.inode.kind === 'directory') - Number(a.inode.kind === 'directory'))
  return result
}

export function sizeOfInode(inode: Inode): number {
  if (inode.kind === 'file') return inode.size
  if (inode.kind === 'link') return inode.target.length
  return inode.kind === 'directory' ? 4096 : 0
}

/** Disk usage in KiB. */
function blocksOf(inode: Inode): number {
  return inode.kind === 'file' ? Math.ceil(inode.size / 4096) * 4 : inode.kind === 'directory' ? 4 : 0
}

/** Formats a file's type and mode, such as `drwxr-xr-x`. */
export function modeText(inode: Inode): string {
  let text: string =
    inode.kind === 'device' && inode.fifo
      ? 'p'
      : { directory: 'd', link: 'l', device: 'c', block: 'b', socket: 's', file: '-' }[inode.kind]
  for (const [shift, special, mark] of [
    [6, 0o4000, 's'],
    [3, 0o2000, 's'],
    [0, 0o1000, 't'],
  ] as const) {
    const bits = (inode.mode >> shift) & 7
    const execute = (bits & 1) !== 0
    text +=
      (bits & 4 ? 'r' : '-') +
      (bits & 2 ? 'w' : '-') +
      ((inode.mode & special) !== 0 ? (execute ? mark : mark.toUpperCase()) : execute ? 'x' : '-')
  }
  return text
}

/** Looks up a user or group name in the container's /etc/passwd or /etc/group. */
export function accountName(context: ProcessContext, file: '/etc/passwd' | '/etc/group', id: number): string {
  try {
    for (const line of context.files.readText(file).split('\n')) {
      const fields = line.split(':')
      if (fields[2] === String(id)) return fields[0]!
    }
  } catch {
    // If the file cannot be read, fall back to the numeric ID.
  }
  return String(id)
}

/** The hard link count. For a directory, it counts its name, its `.` and each subdirectory's `..`. */
export function linksOf(inode: Inode): number {
  if (inode.kind !== 'directory') return 1
  let links = 2
  for (const name of inode.names()) if (inode.get(name)?.kind === 'directory') links++
  return links
}

/** Colours a file name as `ls --color` does. */
function coloured(name: string, inode: Inode, busybox: boolean): string {
  const kind =
    inode.kind === 'directory'
      ? '01;34'
      : inode.kind === 'link'
        ? '01;36'
        : inode.kind === 'socket'
          ? '01;35'
          : inode.kind === 'device' || inode.kind === 'block'
            ? '40;33;01'
            : (inode.mode & 0o111) !== 0
              ? '01;32'
              : ''
  if (busybox)
    return `\x1b[${kind === '' ? '0;0' : kind.replace(/^01;/, '1;').replace('40;33;01', '1;33')}m${name}\x1b[m`
  return kind === '' ? name : `\x1b[0m\x1b[${kind}m${name}\x1b[0m`.replace('\x1b[0m', '')
}

async function print(context: ProcessContext, entries: readonly Entry[], look: ListOptions): Promise<void> {
  const { flags, values, busybox } = look
  if (entries.length === 0) return
  const terminal = context.descriptors[1]?.terminal
  const colours =
    (values.get('color') ?? (flags.has('color') ? 'always' : busybox && terminal ? 'auto' : 'never')) !== 'never' &&
    (values.get('color') !== 'auto' || terminal !== undefined) &&
    (terminal !== undefined || flags.has('color'))
  const mark = (inode: Inode): string =>
    inode.kind === 'directory' && (flags.has('F') || flags.has('p'))
      ? '/'
      : !flags.has('F')
        ? ''
        : inode.kind === 'link'
          ? '@'
          : inode.kind === 'socket'
            ? '='
            : (inode.mode & 0o111) !== 0
              ? '*'
              : ''
  const shownName = ({ name, inode }: Entry): string => {
    const quoted = flags.has('Q')
      ? JSON.stringify(name)
      : flags.has('b')
        ? JSON.stringify(name).slice(1, -1).replaceAll('\\"', '"').replaceAll(' ', '\\ ')
        : !busybox && terminal && !flags.has('N') && /[\s'"\\$&;()<>|*?[\]#~`!]/.test(name)
          ? `'${name.replaceAll("'", "'\\''")}'`
          : name
    return (colours ? coloured(quoted, inode, busybox) : quoted) + mark(inode)
  }
  const blocksWidth = busybox ? 6 : Math.max(...entries.map((entry) => String(blocksOf(entry.inode)).length))
  const inodesWidth = busybox ? 7 : Math.max(...entries.map((entry) => String(inodeNumber(entry.path)).length))
  const before = (entry: Entry): string =>
    (flags.has('i') ? `${String(inodeNumber(entry.path)).padStart(inodesWidth)} ` : '') +
    (flags.has('s') ? `${String(blocksOf(entry.inode)).padStart(blocksWidth)} ` : '') +
    (flags.has('Z') && !flags.has('l') ? '? ' : '')
  if (flags.has('l')) {
    await context.stdout.write(longRows(context, entries, look, before, shownName))
    return
  }
  const names = entries.map((entry) => ({
    text: before(entry) + shownName(entry),
    width: (before(entry) + entry.name + mark(entry.inode)).length + (flags.has('Q') ? 2 : 0),
  }))

  const across = flags.has('x')
  const width = Number(values.get('w') ?? terminal?.columns ?? context.env.get('COLUMNS') ?? 80) || 80
  if (flags.has('m')) {
    let text = ''
    let column = 0
    for (const [index, name] of names.entries()) {
      if (index > 0) {
        const fits = column + name.width + 2 < width
        text += fits ? ', ' : ',\n'
        column = fits ? column + 2 : 0
      }
      text += name.text
      column += name.width
    }
    await context.stdout.write(`${text}\n`)
  } else if ((flags.has('C') || across || terminal) && !flags.has('1'))
    await context.stdout.write(busybox ? evenColumns(names, width, across) : fittedColumns(names, width, across))
  else await context.stdout.write(names.map((name) => `${name.text}\n`).join(''))
}

function longRows(
  context: ProcessContext,
  entries: readonly Entry[],
  { flags, values, busybox }: ListOptions,
  before: (entry: Entry) => string,
  shownName: (entry: Entry) => string,
): string {
  const unit = values.get('block-size')
  const rows = entries.map((entry) => {
    const { inode } = entry
    const device = (inode.kind === 'device' && !inode.fifo) || inode.kind === 'block'
    const bytes = sizeOfInode(inode)
    return {
      entry,
      links: String(linksOf(inode)),
      owner: flags.has('n') ? String(inode.uid) : accountName(context, '/etc/passwd', inode.uid),
      group: flags.has('n') ? String(inode.gid) : accountName(context, '/etc/group', inode.gid),
      size: device
        ? busybox
          ? '1,   3'
          : '1, 3'
        : flags.has('h')
          ? humanSize(bytes)
          : unit === 'K' || unit === 'k'
            ? `${Math.ceil(bytes / 1024)}K`
            : unit === 'M'
              ? `${Math.ceil(bytes / 1_048_576)}M`
              : String(bytes),
      when: timeText(
        inode.mtime,
        context.clock.now(),
        flags.has('full-time') ? (busybox ? 'busybox-full' : 'full-iso') : values.get('time-style'),
      ),
    }
  })
  const width = (pick: (row: (typeof rows)[number]) => string): number =>
    Math.max(...rows.map((row) => pick(row).length), 1)
  const [links, owner, group, size] = [
    width((row) => row.links),
    width((row) => row.owner),
    width((row) => row.group),
    width((row) => row.size),
  ]
  return rows
    .map((row) => {
      const { inode } = row.entry
      const name = shownName(row.entry) + (inode.kind === 'link' ? ` -> ${inode.target}` : '')
      if (busybox) {
        const accounts = `${flags.has('g') ? '' : `${row.owner.slice(0, 8).padEnd(8)} `}${row.group.slice(0, 8).padEnd(8)}`
        return `${before(row.entry)}${modeText(inode)} ${row.links.padStart(4)} ${accounts} ${row.size.padStart(flags.has('h') ? 7 : 9)} ${row.when} ${name}\n`
      }
      const accounts = [
        ...(flags.has('g') ? [] : [row.owner.padEnd(owner)]),
        ...(flags.has('o') || flags.has('G') ? [] : [row.group.padEnd(group)]),
        ...(flags.has('Z') ? ['?'] : []),
      ].join(' ')
      return `${before(row.entry)}${modeText(inode)} ${row.links.padStart(links)} ${accounts}${accounts === '' ? '' : ' '}${row.size.padStart(size)} ${row.when} ${name}\n`
    })
    .join('')
}

function timeText(time: number, now: number, style: string | undefined): string {
  if (style === 'full-iso') return formatDate('%Y-%m-%d %H:%M:%S.%N %z', time)
  if (style === 'busybox-full') return formatDate('%Y-%m-%d %H:%M:%S %z', time)
  if (style === 'long-iso') return formatDate('%Y-%m-%d %H:%M', time)
  if (style?.startsWith('+')) return formatDate(style.slice(1), time)
  const old = now - time > 15_552_000_000 || time > now
  if (style === 'iso') return formatDate(old ? '%Y-%m-%d ' : '%m-%d %H:%M', time)
  return formatDate(old ? '%b %e  %Y' : '%b %e %H:%M', time)
}

interface Name {
  readonly text: string
  readonly width: number
}

/** BusyBox's column layout: every column is as wide as the longest name. */
function evenColumns(names: readonly Name[], width: number, across: boolean): string {
  const wide = Math.max(...names.map((name) => name.width)) + 2
  const columns = Math.max(1, Math.floor(width / wide))
  const rows = Math.ceil(names.length / columns)
  let text = ''
  for (let row = 0; row < rows; row++) {
    const cells = across
      ? names.slice(row * columns, (row + 1) * columns)
      : names.filter((_, index) => index % rows === row)
    text += `${cells.map((cell, index) => cell.text + (index === cells.length - 1 ? '' : ' '.repeat(wide - cell.width))).join('')}\n`
  }
  return text
}

/** GNU's column layout: as many variable-width columns as fit, padded with tabs where possible. */
function fittedColumns(names: readonly Name[], width: number, across: boolean): string {
  let best = { columns: 1, rows: names.length, widths: [0] }
  for (let columns = Math.min(names.length, Math.max(1, Math.floor(width / 3))); columns > 1; columns--) {
    const rows = Math.ceil(names.length / columns)
    const widths = Array.from({ length: columns }, () => 3)
    names.forEach((name, index) => {
      const column = across ? index % columns : Math.floor(index / rows)
      widths[column] = Math.max(widths[column]!, name.width + (column === columns - 1 ? 0 : 2))
    })
    if (widths.reduce((sum, each) => sum + each, 0) >= width) continue
    best = { columns, rows, widths }
    break
  }
  let text = ''
  for (let row = 0; row < best.rows; row++) {
    let column = 0
    let end = 0
    for (
      let index = across ? row * best.columns : row, place = 0;
      index < names.length && place < best.columns;
      index += across ? 1 : best.rows, place++
    ) {
      while (column < end) {
        if (Math.floor(end / 8) > Math.floor((column + 1) / 8)) {
          text += '\t'
          column += 8 - (column % 8)
        } else {
          text += ' '
          column++
        }
      }
      text += names[index]!.text
      column += names[index]!.width
      end += best.widths[place]!
    }
    text += '\n'
  }
  return text
}

/** A stable inode number, derived from a hash of the path. */
export function inodeNumber(path: string): number {
  let hash = 17
  for (let index = 0; index < path.length; index++) hash = (Math.imul(hash, 31) + path.charCodeAt(index)) >>> 0
  return 100_000 + (hash % 900_000)
}
