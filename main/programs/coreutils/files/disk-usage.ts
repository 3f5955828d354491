import { deviceOf } from '../../../node/runtime/files/file-system.ts'
import { FileError } from '../../../node/file-error.ts'
import { joinPath } from '../../../node/runtime/files/path.ts'
import { each } from '../../lib/file-operands.ts'
import { humanSize, readOptions, sizeOf } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { printError } from '../../lib/text-input.ts'
import { refusal, checkValue } from '../../lib/option-scan.ts'
import { dfOptions, duOptions } from './options.ts'

/** Disk usage tools: du and df. */

export const du: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, duOptions)
  const { flags, values } = options
  const depthMax = flags.has('s') ? 0 : Number(values.get('d') ?? Infinity)
  const apparent = flags.has('b') || flags.has('apparent-size')
  const unit = flags.has('b')
    ? 1
    : flags.has('m')
      ? 1_048_576
      : flags.has('k') || !values.has('B')
        ? 1024
        : sizeOf(values.get('B')!.replace(/^(?=[A-Z])/i, '1')) || 1024
  const shown = (bytes: number): string => (flags.has('h') ? humanSize(bytes) : String(Math.ceil(bytes / unit)))
  let total = 0
  const code = await each(
    context,
    options.operands.length > 0 ? options.operands : ['.'],
    (operand, error) => (busybox ? `${operand}: ${error.message}` : `cannot access '${operand}': ${error.message}`),
    async (operand) => {
      const lines: string[] = []
      const measure = (path: string, name: string, depth: number): number => {
        const inode = context.files.get(path, false)
        let size =
          inode.kind === 'file'
            ? apparent
              ? inode.size
              : Math.ceil(inode.size / 4096) * 4096
            : inode.kind === 'directory'
              ? 4096
              : apparent && inode.kind === 'link'
                ? inode.target.length
                : 0
        if (inode.kind === 'directory' && !path.startsWith('/proc')) {
          for (const child of context.files.list(path))
            if (
              !(options.all.get('exclude') ?? []).some((glob) => matchGlob(glob, child)) &&
              !(flags.has('x') && context.files.mounts.has(joinPath(path, child)))
            )
              size += measure(joinPath(path, child), joinPath(name, child), depth + 1)
        }
        if (depth <= depthMax && (inode.kind === 'directory' || flags.has('a') || depth === 0))
          lines.push(`${shown(size)}\t${name}\n`)
        return size
      }
      total += measure(context.path(operand), operand, 0)
      await context.stdout.write(lines.join(''))
    },
  )
  if (flags.has('c')) await context.stdout.write(`${shown(total)}\ttotal\n`)
  return code
}

interface Column {
  readonly title: string
  readonly cells: readonly string[]
  readonly left: boolean
  /** The column's minimum width in GNU df. */
  readonly least: number
}

export const df: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, dfOptions)
  const { flags, values } = options
  const human = flags.has('h') || flags.has('H')
  const withUnit = (value: number): string =>
    flags.has('H') ? humanSize(value, 1000).replace('K', 'k') : humanSize(value)
  if (flags.has('a') && options.operands.length === 0) throw refusal(context, '-a')
  if (flags.has('output') && !values.has('output')) throw refusal(context, '--output without a list')
  for (const name of values.get('output')?.split(',') ?? [])
    await checkValue(context, '--output', name, {
      simulated: 'source fstype size used avail pcent target',
      notSimulated: 'itotal iused iavail ipcent file',
    })
  const root = context.files.mountable('/')!
  const rows = [['/', root] as const, ...context.files.mounts].flatMap(([path, { type, device, medium }]) => {
    if (type === 'proc' || type === 'sysfs' || type === 'cgroup2') return []
    if (options.all.get('t')?.includes(type) === false || options.all.get('x')?.includes(type)) return []
    // A mount without a backing medium, such as /dev, shows as empty and 64 MiB, the size that container runtimes use.
    const { capacityBytes, usedBytes } = (type === 'tmpfs' ? medium : (medium ?? root.medium)) ?? {
      capacityBytes: 64 * 1_048_576,
      usedBytes: 0,
    }
    return [
      { device: deviceOf({ type, ...(device ? { device } : {}) }), type, total: capacityBytes, used: usedBytes, path },
    ]
  })
  let code = 0
  const chosen = options.operands.length === 0 ? rows : []
  for (const operand of options.operands) {
    try {
      const path = context.files.realPath(context.path(operand))
      context.files.get(path)
      const row = rows
        .filter((each_) => path === each_.path || path.startsWith(each_.path === '/' ? '/' : `${each_.path}/`))
        .at(-1)
      if (row) chosen.push(row)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(context, busybox ? `${operand}: can't find mount point` : `${operand}: ${error.message}`)
      code = 1
    }
  }
  if (!busybox && chosen.length === 0 && code !== 0) return code
  const given = values.get('B')
  const unit =
    given !== undefined ? sizeOf(/^\d/.test(given) ? given : `1${given}`) || 1024 : flags.has('m') ? 1_048_576 : 1024
  const size = (bytes: number): string => (human ? withUnit(bytes) : String(Math.ceil(bytes / unit)))
  const percent = (used: number, total: number): string => (total === 0 ? '-' : `${Math.ceil((used / total) * 100)}%`)
  const unitName =
    unit === 1024
      ? flags.has('P')
        ? '1024'
        : '1K'
      : unit === 1_048_576
        ? flags.has('P')
          ? '1048576'
          : '1M'
        : unit === 1
          ? busybox
            ? '1'
            : '1B'
          : unit === 1024 ** 3
            ? '1G'
            : String(unit)
  // Inode counts are estimated from sizes. The total uses ext4's default of one inode per 16 KiB.
  const inodes = chosen.map((row) => ({
    ...row,
    total: Math.round(row.total / 16_384),
    used: Math.round(row.used / 65_536) + 1,
  }))
  const counted = flags.has('i') ? inodes : chosen
  const text = flags.has('i') ? (value: number): string => (human ? withUnit(value) : String(value)) : size
  if (busybox) {
    const type = flags.has('T')
    const title = flags.has('i')
      ? '    Inodes      Used Available Use%'
      : human
        ? '     Size      Used Available Use%'
        : flags.has('P')
          ? `${unitName}-blocks    Used Available Capacity`
          : `${`${unitName}-blocks`.padStart(type ? 9 : 9)}${unit === 1 ? '       Used' : '      Used'} Available Use%`
    await context.stdout.write(
      `${'Filesystem'.padEnd(20)} ${type ? `${'Type'.padEnd(10)} ` : ''}${flags.has('i') ? title.slice(1) : title} Mounted on\n`,
    )
    for (const row of counted) {
      await context.stdout.write(
        `${row.device.padEnd(20)}${row.device.length > 20 ? `\n${' '.repeat(20)}` : ''} ${type ? `${row.type.padEnd(10)} ` : ''}${text(row.total).padStart(9)} ${text(row.used).padStart(9)} ${text(row.total - row.used).padStart(9)} ${percent(row.used, row.total).padStart(3)} ${row.path}\n`,
      )
    }
    return code
  }
  const column = (title: string, cells: readonly string[], left = false, least = 0): Column => ({
    title,
    cells,
    left,
    least,
  })
  const all: Readonly<Record<string, Column>> = {
    source: column(
      'Filesystem',
      chosen.map((row) => row.device),
      true,
      14,
    ),
    fstype: column(
      'Type',
      chosen.map((row) => row.type),
      true,
      4,
    ),
    size: column(
      flags.has('i') ? 'Inodes' : human ? 'Size' : `${unitName}-blocks`,
      counted.map((row) => text(row.total)),
      false,
      5,
    ),
    used: column(
      flags.has('i') ? 'IUsed' : 'Used',
      counted.map((row) => text(row.used)),
      false,
      5,
    ),
    avail: column(
      flags.has('i') ? 'IFree' : human ? 'Avail' : 'Available',
      counted.map((row) => text(row.total - row.used)),
      false,
      5,
    ),
    pcent: column(
      flags.has('i') ? 'IUse%' : flags.has('P') ? 'Capacity' : 'Use%',
      counted.map((row) => percent(row.used, row.total)),
      false,
      4,
    ),
    target: column(
      'Mounted on',
      chosen.map((row) => row.path),
      true,
    ),
  }
  const names = values.get('output')?.split(',') ?? [
    'source',
    ...(flags.has('T') ? ['fstype'] : []),
    'size',
    'used',
    'avail',
    'pcent',
    'target',
  ]
  const columns = names.map((name) => all[name]).filter((each_) => each_ !== undefined)
  const widths = columns.map((each_) =>
    Math.max(each_.least, each_.title.length, ...each_.cells.map((cell) => cell.length)),
  )
  const line = (cells: readonly string[]): string =>
    `${cells.map((cell, index) => (index === cells.length - 1 && columns[index]!.left ? cell : columns[index]!.left ? cell.padEnd(widths[index]!) : cell.padStart(widths[index]!))).join(' ')}\n`
  await context.stdout.write(
    line(columns.map((each_) => each_.title)) +
      chosen.map((_, index) => line(columns.map((each_) => each_.cells[index]!))).join(''),
  )
  return code
}
