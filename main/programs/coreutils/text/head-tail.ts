import { FileError } from '../../../node/file-error.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { printError, forEachInput, keptLinesOf, linesOf, readAll } from '../../lib/text-input.ts'
import { HeapMeter } from '../../../node/runtime/processes/budget/heap-meter.ts'
import { checkValue } from '../../lib/option-scan.ts'
import { headOptions, tailOptions } from './options.ts'

/** head and tail. */

/** Rewrites `-5` to `-n 5`, as head and tail accept. The argument after -n or -c is left alone. */
function countWords(words: readonly string[], plus = false): string[] {
  return words.flatMap((word, index) => {
    if (/^-[a-z]*[nc]$/.test(words[index - 1] ?? '')) return [word]
    if (plus && index === 0 && /^\+\d+$/.test(word)) return ['-n', word]
    const short = /^-(\d+)([a-z]*)$/.exec(word)
    return short ? ['-n', short[1]!, ...(short[2] ? [`-${short[2]}`] : [])] : [word]
  })
}

const units: Readonly<Record<string, number>> = {
  '': 1,
  b: 512,
  k: 1024,
  kB: 1000,
  K: 1024,
  KB: 1000,
  KiB: 1024,
  m: 1_048_576,
  M: 1_048_576,
  MB: 1_000_000,
  MiB: 1_048_576,
  G: 1024 ** 3,
  GB: 1e9,
}

/** Parses a head or tail count into its sign and value. Exits the program if it is invalid. */
async function countOf(
  context: ProcessContext,
  text: string,
  what: 'lines' | 'bytes',
): Promise<{ readonly sign: string; readonly count: number }> {
  const found = /^([-+]?)(\d+)([a-zA-Z]*)$/.exec(text)
  const unit = found ? units[found[3]!] : undefined
  const busybox = isBusybox(context)
  if (!found || unit === undefined || (busybox && /[A-Z]/.test(found[3]!)))
    return fail(context, `invalid number of ${what}: '${text}'`, `invalid number '${text}'`)
  return { sign: found[1]!, count: Number(found[2]) * unit }
}

export const head: Program = async (context) => {
  const options = await readOptions(context, headOptions, { words: countWords(context.argv.slice(1)) })
  const byBytes = options.values.get('c')
  const { sign, count } = await countOf(
    context,
    byBytes ?? options.values.get('n') ?? '10',
    byBytes === undefined ? 'lines' : 'bytes',
  )
  const titled = (options.operands.length > 1 && !options.flags.has('q')) || options.flags.has('v')
  const separator = options.flags.has('z') ? '\0' : '\n'
  let first = true
  context.bufferOutput()
  return forEachInput(context, options.operands, async (reader, path) => {
    if (titled) await context.stdout.write(`${first ? '' : '\n'}==> ${path === '-' ? 'standard input' : path} <==\n`)
    first = false
    if (byBytes !== undefined) {
      if (sign === '-') {
        const bytes = await readAll(reader)
        await context.stdout.write(bytes.subarray(0, Math.max(0, bytes.length - count)))
        return
      }
      for (let left = count; left > 0;) {
        const bytes = await reader.read(left)
        if (!bytes) return
        await context.stdout.write(bytes)
        left -= bytes.length
      }
      return
    }
    if (sign === '-') {
      const all: string[] = []
      for await (const line of keptLinesOf(reader, separator)) all.push(line.text + (line.ended ? separator : ''))
      await context.stdout.write(all.slice(0, Math.max(0, all.length - count)).join(''))
      return
    }
    for (let left = count; left > 0;) {
      const bytes = await reader.read()
      if (!bytes) return
      let end = 0
      for (; left > 0 && end < bytes.length; end++) if (bytes[end] === separator.charCodeAt(0)) left--
      context.charge(0, end / 200_000)
      await context.stdout.write(bytes.subarray(0, end))
      // If standard input is a file, seek back so that the next command reads the remaining bytes.
      if (path === '-' && !isBusybox(context)) context.descriptors[0]?.unread?.(bytes.length - end)
    }
  })
}

export const tail: Program = async (context) => {
  const options = await readOptions(context, tailOptions, { words: countWords(context.argv.slice(1), true) })
  const byBytes = options.values.get('c')
  const { sign, count } = await countOf(
    context,
    byBytes ?? options.values.get('n') ?? '10',
    byBytes === undefined ? 'lines' : 'bytes',
  )
  const fromStart = sign === '+'
  const separator = options.flags.has('z') ? '\0' : '\n'
  const follows = ['f', 'F', 'follow'].some((name) => options.flags.has(name))
  const retries = options.flags.has('F') || options.flags.has('retry')
  await checkValue(context, '--follow', options.values.get('follow') ?? 'name', { simulated: 'name descriptor' })
  const missing = new Set<string>()
  if (isBusybox(context))
    for (const path of options.operands)
      if (path !== '-' && !context.files.exists(context.path(path))) missing.add(path)
  const titled = (options.operands.length - missing.size > 1 && !options.flags.has('q')) || options.flags.has('v')
  let first = true
  const code = await forEachInput(context, options.operands, async (reader, path) => {
    if (titled) await context.stdout.write(`${first ? '' : '\n'}==> ${path === '-' ? 'standard input' : path} <==\n`)
    first = false
    if (byBytes !== undefined) {
      const bytes = await readAll(reader)
      // `+0` means the same as `+1`. The first attempt of `kubectl cp --retries` uses it.
      await context.stdout.write(
        fromStart ? bytes.subarray(Math.max(0, count - 1)) : bytes.subarray(Math.max(0, bytes.length - count)),
      )
      return
    }
    if (path !== '-' && context.files.find(context.path(path))?.kind === 'device') return
    if (fromStart) {
      let number = 0
      for await (const line of linesOf(reader, separator))
        if (++number >= count) await context.stdout.write(line.text + (line.ended ? separator : ''))
      return
    }
    const kept: string[] = []
    const heap = new HeapMeter(context, () => kept)
    for await (const line of linesOf(reader, separator)) {
      heap.allocate(line.text.length + 32)
      kept.push(line.text + (line.ended ? separator : ''))
      if (kept.length > 2 * count) kept.splice(0, kept.length - count)
    }
    if (count > 0) await context.stdout.write(kept.slice(-count).join(''))
  })
  if (!follows || options.operands.length === 0) return code
  const paths = options.operands.filter((path) => retries || context.files.exists(context.path(path)))
  if (paths.length === 0) {
    if (!isBusybox(context)) await printError(context, 'no files remaining')
    return 1
  }
  return follow(context, paths, retries, titled, Number(options.values.get('s') ?? 1))
}

/** `tail -f`: prints appended data forever. It polls once a second, as BusyBox and coreutils do without inotify. */
async function follow(
  context: ProcessContext,
  paths: readonly string[],
  byName: boolean,
  titled: boolean,
  seconds: number,
): Promise<number> {
  const size = (path: string): number => {
    try {
      const inode = context.files.find(context.path(path))
      return inode?.kind === 'file' ? inode.size : 0
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return 0
    }
  }
  // Devices such as /dev/null never grow, so wait forever without polling.
  if (paths.every((path) => context.files.find(context.path(path))?.kind === 'device')) return new Promise(() => {})
  const seen = new Map(paths.map((path) => [path, size(path)]))
  let shown = paths.at(-1)
  for (;;) {
    await context.sleep(Math.max(0.1, seconds) * 1000)
    for (const path of paths) {
      const before = seen.get(path)!
      const now = size(path)
      if (now < before && !isBusybox(context))
        await printError(
          context,
          byName ? `'${path}' has been replaced;  following new file` : `${path}: file truncated`,
        )
      const from = now < before ? 0 : before
      if (now > from) {
        if (titled && shown !== path) await context.stdout.write(`\n==> ${path} <==\n`)
        shown = path
        await context.stdout.write(context.files.read(context.path(path)).slice(from, now))
      }
      seen.set(path, now)
    }
  }
}
