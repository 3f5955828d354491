import type { ProcessContext } from '../../../../node/runtime/processes/program.ts'
import { formatDate } from '../../../lib/date-text.ts'
import { unescapeAll } from '../../../shell/builtins/printf.ts'
import { accountName, inodeNumber, linksOf, modeText, sizeOfInode } from '../ls.ts'
import type { Candidate } from './search.ts'

const kindLetters = { file: 'f', directory: 'd', link: 'l', device: 'c', block: 'b', socket: 's' } as const

/** Formats a file for GNU find's `-printf`. */
export function formatFile(
  context: ProcessContext,
  format: string,
  { path, absolute, inode, depth, start }: Candidate,
): string {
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
