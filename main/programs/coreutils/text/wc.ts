import { FileError } from '../../../node/file-error.ts'
import { readOptions } from '../../lib/options.ts'
import type { ByteReader, Program } from '../../../node/runtime/processes/program.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { printError, openInput } from '../../lib/text-input.ts'
import { wcOptions } from './options.ts'

interface Counts {
  lines: number
  words: number
  chars: number
  bytes: number
  longest: number
}

async function count(reader: ByteReader): Promise<Counts> {
  const counts: Counts = { lines: 0, words: 0, chars: 0, bytes: 0, longest: 0 }
  let inWord = false
  let column = 0
  for (;;) {
    const bytes = await reader.read()
    reader.owner?.charge(0, (bytes?.length ?? 0) / 100_000)
    if (!bytes) break
    counts.bytes += bytes.length
    for (const byte of bytes) {
      const blank = byte === 32 || (byte >= 9 && byte <= 13)
      if (byte === 10) {
        counts.lines++
        column = 0
      } else if (byte === 9) column += 8 - (column % 8)
      else if ((byte & 0xc0) !== 0x80) column++
      if ((byte & 0xc0) !== 0x80) counts.chars++
      if (column > counts.longest) counts.longest = column
      if (!blank && !inWord) counts.words++
      inWord = !blank
    }
  }
  return counts
}

export const wc: Program = async (context) => {
  const options = await readOptions(context, wcOptions)
  const { flags, operands } = options
  const busybox = isBusybox(context)
  const order = [
    ['l', 'lines'],
    ['w', 'words'],
    ['m', 'chars'],
    ['c', 'bytes'],
    ['L', 'longest'],
  ] as const
  const shown =
    flags.size === 0
      ? (['lines', 'words', 'bytes'] as const)
      : order.filter(([letter]) => flags.has(letter)).map(([, name]) => name)
  const total: Counts = { lines: 0, words: 0, chars: 0, bytes: 0, longest: 0 }
  // GNU wc sizes its columns to fit the total size of the files, or to seven digits if a size is unknown.
  let sizes = 0
  let unsized = false
  for (const path of operands.length > 0 ? operands : ['-']) {
    const inode = path === '-' || path === '' ? undefined : context.files.find(context.path(path))
    if (inode?.kind === 'file') sizes += inode.size
    else if (path === '-' ? !context.descriptors[0]?.seekable : inode) unsized = true
  }
  let width = busybox
    ? shown.length > 1 || operands.length > 1
      ? 9
      : 0
    : shown.length === 1 && operands.length <= 1
      ? 1
      : unsized
        ? 7
        : String(sizes).length
  const show = async (counts: Counts, name: string): Promise<void> => {
    await context.stdout.write(
      `${shown.map((each) => String(counts[each]).padStart(width)).join(' ')}${name === '' ? '' : ` ${name}`}\n`,
    )
  }
  let code = 0
  for (const path of operands.length > 0 ? operands : ['-']) {
    let counts: Counts = { lines: 0, words: 0, chars: 0, bytes: 0, longest: 0 }
    const name = operands.length === 0 ? '' : path
    try {
      counts = await count(openInput(context, path))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await printError(context, `${path === '' ? "''" : path}: ${error.message}`)
      code = 1
      if (error.code !== 'EISDIR') continue
    }
    for (const [, each] of order)
      total[each] = each === 'longest' ? Math.max(total[each], counts[each]) : total[each] + counts[each]
    if (operands.length === 0 && !busybox && context.descriptors[0]?.seekable && shown.length > 1)
      width = String(counts.bytes).length
    await show(counts, name)
  }
  if (operands.length > 1) await show(total, 'total')
  return code
}
