import { decodeBytes } from '../../../kernel/byte-text.ts'
import { FileError } from '../../../node/file-error.ts'
import { directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import { writeWhole } from '../../../node/runtime/files/write-whole.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { formatDate } from '../../lib/date-text.ts'
import { fail, usageError } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { expandedBytesMax, limitError } from './gzip-problems.ts'
import { prefixRemover } from './name-prefixes.ts'
import { zipEntries, ZipError } from './zip.ts'
import { refusal } from '../../lib/option-scan.ts'
import { unzipOptions } from './options.ts'

const typeBits = 0o170000
const linkType = 0o120000

/** BusyBox unzip. */
export const unzip: Program = async (context) => {
  const words = context.argv.slice(1)
  const options = await readOptions(context, unzipOptions)
  const { flags, operands } = options
  if (operands[0] === undefined) return usageError(context, '')
  const { files } = context
  const path = [operands[0], `${operands[0]}.zip`].find((each) => files.exists(context.path(each)))
  if (path === undefined)
    return fail(
      context,
      `cannot find or open ${operands[0]}, ${operands[0]}.zip or ${operands[0]}.ZIP.`,
      `can't open '${operands[0]}'[.zip]`,
      9,
    )
  const afterX = words.includes('-x') ? words.slice(words.indexOf('-x')) : []
  const excluded = operands.slice(1).filter((each) => afterX.includes(each))
  const wanted = operands.slice(1).filter((each) => !excluded.includes(each))
  const say = async (text: string): Promise<void> =>
    void (flags.has('q') || flags.has('p') || (await context.stdout.write(text)))
  const base = context.path(options.values.get('d') ?? '.')
  const relative = prefixRemover(context)
  const mayReplace = replacePrompt(context, flags.has('o'))
  const links: [name: string, target: string][] = []
  let [name, total, count] = [path, 0, 0]
  try {
    const entries = zipEntries(files.read(context.path(path)))
    if (!entries)
      return await fail(context, 'End-of-central-directory signature not found.', 'no end of central directory', 9)
    await say(`Archive:  ${path}\n`)
    if (flags.has('l')) await say('  Length      Date    Time    Name\n---------  ---------- -----   ----\n')
    for (const entry of entries) {
      const { size, mtime, mode } = entry
      name = await relative(entry.name)
      const matches = (globs: readonly string[]): boolean => globs.some((glob) => matchGlob(glob, name))
      if (matches(excluded) || (wanted.length > 0 && !matches(wanted))) continue
      total += size
      count++
      if (flags.has('l')) {
        await context.stdout.write(`${String(size).padStart(9)}  ${formatDate('%Y-%m-%d %H:%M', mtime)}   ${name}\n`)
        continue
      }
      if (flags.has('j')) name = name.split('/').at(-1)!
      if (name === '') continue
      const target = joinPath(base, name)
      if (!flags.has('p')) {
        const existing = files.find(target, false)
        if (name.endsWith('/')) {
          files.makeDirectory(target, { parents: true })
          if (!existing) await say(`   creating: ${name}\n`)
          continue
        }
        if (existing && flags.has('n')) continue
        if (existing && existing.kind !== 'file') throw new ZipError(`'${name}' exists but is not a regular file`)
        if (existing && !(await mayReplace(name))) continue
      }
      if (total > expandedBytesMax) throw limitError()
      // The stated size is the limit, so an entry cannot expand past what was counted.
      const { bytes, problem } = entry.read(size)
      if (flags.has('p')) await context.stdout.write(bytes)
      else {
        files.makeDirectory(directoryName(target), { parents: true })
        if ((mode & typeBits) === linkType) links.push([name, decodeBytes(bytes)])
        else {
          writeWhole(files, target, bytes)
          files.change(target, { mtime, ...(mode & 0o777 ? { mode: mode & 0o777 } : {}) })
        }
        await say(`  inflating: ${name}\n`)
      }
      if (problem) throw new ZipError(problem)
      await context.work(0.02 + bytes.length / 200_000)
    }
    // Links come last, so that nothing is written through one.
    for (const [link, target] of links) {
      name = link
      files.symbolicLink(target, joinPath(base, link))
    }
  } catch (error) {
    if (error instanceof ZipError) return fail(context, error.message)
    if (!(error instanceof FileError)) throw error
    return fail(context, `can't open '${name}': ${error.message}`)
  }
  if (flags.has('l'))
    await context.stdout.write(
      `---------                     -------\n${String(total).padStart(9)}                     ${count} file${count === 1 ? '' : 's'}\n`,
    )
  return 0
}

/** Returns a function that asks whether to replace a file, until the answer is "All" or "None". */
function replacePrompt(context: ProcessContext, always: boolean): (name: string) => Promise<boolean> {
  let standing: boolean | undefined = always || undefined
  return async (name) => {
    while (standing === undefined) {
      await context.stdout.write(`replace ${name}? [y]es, [n]o, [A]ll, [N]one, [r]ename: `)
      const line = await readAnswer(context)
      if (line === '') throw new ZipError("can't read standard input")
      const answer = line[0]!
      if (answer === 'y' || answer === 'n') return answer === 'y'
      if (answer === 'r') throw refusal(context, 'with renaming')
      if (answer === 'A' || answer === 'N') standing = answer === 'A'
      else await context.stdout.write(`error: invalid response [${answer}]\n`)
    }
    return standing
  }
}

/** One line with its end, or '' at the end of the input. */
async function readAnswer({ stdin }: ProcessContext): Promise<string> {
  let line = ''
  for (let bytes; line.length < 80 && !line.endsWith('\n') && (bytes = await stdin.read(1));) line += decodeBytes(bytes)
  return line
}
