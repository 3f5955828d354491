import type { Inode } from '../../../node/runtime/files/inode.ts'
import { formatDate } from '../../lib/date-text.ts'
import { each } from '../../lib/file-operands.ts'
import { accountName, inodeNumber, linksOf, modeText, sizeOfInode } from './ls.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { unescapeAll } from '../../shell/builtins/printf.ts'
import { isBusybox, usageError } from '../../lib/distribution.ts'
import { refusal } from '../../lib/option-scan.ts'
import { statOptions } from './options.ts'

const typeBits = {
  file: 0o100000,
  directory: 0o040000,
  link: 0o120000,
  device: 0o020000,
  block: 0o060000,
  socket: 0o140000,
} as const

const blocksOf = (inode: Inode): number =>
  inode.kind === 'file' ? Math.ceil(inode.size / 4096) * 8 : inode.kind === 'directory' ? 8 : 0

function kindOf(inode: Inode): string {
  if (inode.kind === 'file') return inode.size === 0 ? 'regular empty file' : 'regular file'
  if (inode.kind === 'device' && inode.fifo) return 'fifo'
  return {
    directory: 'directory',
    link: 'symbolic link',
    device: 'character special file',
    block: 'block special file',
    socket: 'socket',
  }[inode.kind]
}

export const stat: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, statOptions)
  const { flags, values, operands } = options
  if (operands.length === 0) return usageError(context, 'missing operand')
  const printf = values.get('printf')
  const format = printf ?? values.get('c')
  const lacking = /%[-+ 0#]*\d*(?:\.\d*[WXYZ]|[CrR]|[HL][dr])/.exec(format?.replaceAll('%%', '') ?? '')
  if (lacking && !busybox) throw refusal(context, `with the format ${lacking[0]}`)
  if (flags.has('f') && flags.has('t')) throw refusal(context, '-f -t')
  const fill = async (pattern: string, fields: Readonly<Record<string, string | number>>): Promise<void> => {
    const text = pattern.replace(
      /%([-+ 0#]*)(\d*)(?:\.\d+)?([A-Za-z%])/g,
      (_, mark: string, width: string, letter: string) => {
        const value = letter === '%' ? '%' : String(fields[letter] ?? (busybox ? letter : '?'))
        return mark.includes('-')
          ? value.padEnd(Number(width))
          : value.padStart(Number(width), mark.includes('0') ? '0' : ' ')
      },
    )
    await context.stdout.write(printf === undefined ? `${text}\n` : unescapeAll(text).text)
  }
  return each(
    context,
    operands,
    (operand, error) =>
      busybox
        ? `can't stat '${operand}': ${error.message}`
        : `cannot ${flags.has('f') ? 'read file system information for' : 'statx'} '${operand}': ${error.message}`,
    async (operand) => {
      const path = context.path(operand)
      const inode = context.files.get(path, flags.has('L') || flags.has('f'))
      if (flags.has('f')) return fileSystem(context, path, operand, format, fill)
      const user = accountName(context, '/etc/passwd', inode.uid)
      const group = accountName(context, '/etc/group', inode.gid)
      const time = formatDate('%Y-%m-%d %H:%M:%S.%N %z', inode.mtime)
      const seconds = Math.floor(inode.mtime / 1000)
      const links = linksOf(inode)
      const name = inode.kind === 'link' ? `'${operand}' -> '${inode.target}'` : busybox ? `'${operand}'` : operand
      const fields = {
        n: operand,
        N: inode.kind === 'link' ? name : busybox ? operand : `'${operand}'`,
        s: sizeOfInode(inode),
        a: (inode.mode & 0o7777).toString(8),
        A: modeText(inode),
        u: inode.uid,
        g: inode.gid,
        U: user,
        G: group,
        F: kindOf(inode),
        i: inodeNumber(path),
        h: links,
        X: seconds,
        Y: seconds,
        Z: seconds,
        x: time,
        y: time,
        z: time,
        b: blocksOf(inode),
        B: 512,
        o: 4096,
        f: (typeBits[inode.kind] | inode.mode).toString(16),
        d: 52,
        D: '34',
        t: 0,
        T: 0,
        m: '/',
        ...(busybox ? {} : { W: seconds, w: time }),
      }
      if (format !== undefined) return fill(format, fields)
      if (flags.has('t')) {
        await context.stdout.write(
          `${[operand, fields.s, fields.b, fields.f, fields.u, fields.g, '34', fields.i, links, 0, 0, seconds, seconds, seconds, ...(busybox ? [] : [seconds]), 4096].join(' ')}\n`,
        )
        return
      }
      const shown =
        busybox && inode.kind !== 'link'
          ? operand
          : inode.kind === 'link' && !busybox
            ? `${operand} -> ${inode.target}`
            : name
      await context.stdout.write(
        `  File: ${shown}\n  Size: ${String(fields.s).padEnd(10)}\tBlocks: ${String(fields.b).padEnd(10)} IO Block: 4096   ${fields.F}\nDevice: ${busybox ? '34h/52d' : '0,52'}\tInode: ${String(fields.i).padEnd(11)} Links: ${links}\nAccess: (${(inode.mode & 0o7777).toString(8).padStart(4, '0')}/${fields.A})  Uid: (${String(inode.uid).padStart(5)}/${user.padStart(8)})   Gid: (${String(inode.gid).padStart(5)}/${group.padStart(8)})\nAccess: ${time}\nModify: ${time}\nChange: ${time}\n${busybox ? '' : ` Birth: ${time}\n`}`,
      )
    },
  )
}

/** The `stat -f` information for the file system that contains a path. */
async function fileSystem(
  context: ProcessContext,
  path: string,
  operand: string,
  format: string | undefined,
  fill: (pattern: string, fields: Readonly<Record<string, string | number>>) => Promise<void>,
): Promise<void> {
  const mount = context.files.mountable(path)!
  const { capacityBytes, usedBytes } = mount.medium ??
    context.files.mountable('/')!.medium ?? { capacityBytes: 64 * 1_048_576, usedBytes: 0 }
  const type = mount.type === 'overlay' ? 'overlayfs' : mount.type === 'ext4' ? 'ext2/ext3' : mount.type
  const blocks = Math.floor(capacityBytes / 4096)
  const free = Math.floor((capacityBytes - usedBytes) / 4096)
  const fields = {
    n: operand,
    T: type,
    s: 4096,
    S: 4096,
    b: blocks,
    f: free,
    a: free,
    c: Math.floor(blocks / 4),
    d: Math.floor(free / 4),
    i: '3400000034',
    l: 255,
    t: '794c7630',
  }
  if (format !== undefined) return fill(format, fields)
  await context.stdout.write(
    `  File: "${operand}"\n    ID: ${fields.i} Namelen: 255     Type: ${type}\nBlock size: 4096       Fundamental block size: 4096\nBlocks: Total: ${String(blocks).padEnd(10)} Free: ${String(free).padEnd(10)} Available: ${free}\nInodes: Total: ${String(fields.c).padEnd(10)} Free: ${fields.d}\n`,
  )
}
