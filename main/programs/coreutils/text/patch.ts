import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { openInput, readText } from '../../lib/text-input.ts'
import { patchOptions } from './options.ts'

interface Hunk {
  readonly from: number
  readonly before: readonly string[]
  readonly after: readonly string[]
}

interface FilePatch {
  readonly old: string
  readonly fresh: string
  readonly hunks: Hunk[]
}

function patchesOf(text: string, reverse: boolean): FilePatch[] {
  const lines = text.split('\n')
  const files: FilePatch[] = []
  const nameOf = (line: string): string => line.slice(4).split('\t')[0]!.trim()
  for (let at = 0; at < lines.length; at++) {
    if (lines[at]!.startsWith('--- ') && lines[at + 1]?.startsWith('+++ ')) {
      files.push({ old: nameOf(lines[at]!), fresh: nameOf(lines[at + 1]!), hunks: [] })
      at++
      continue
    }
    const head = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/.exec(lines[at]!)
    if (!head) continue
    let [removed, added] = [Number(head[2] ?? 1), Number(head[4] ?? 1)]
    const before: string[] = []
    const after: string[] = []
    while (removed > 0 || added > 0) {
      const line = lines[++at]
      if (line === undefined) break
      if (line.startsWith('\\')) continue
      // A following `\ No newline at end of file` marker means that this line has no newline.
      const body = line.slice(1) + (lines[at + 1]?.startsWith('\\') ? '' : '\n')
      if (!line.startsWith('+')) {
        before.push(body)
        removed--
      }
      if (!line.startsWith('-')) {
        after.push(body)
        added--
      }
    }
    files
      .at(-1)
      ?.hunks.push(
        reverse ? { from: Number(head[3]), before: after, after: before } : { from: Number(head[1]), before, after },
      )
  }
  return files
}

/** patch: applies unified diffs. If a hunk does not match at its line number, nearby lines are searched. */
export const patch: Program = async (context) => {
  const options = await readOptions(context, patchOptions)
  const { flags, values, operands } = options
  const dry = flags.has('dry-run')
  if (values.has('d')) context.cwd = context.path(values.get('d')!)
  const source = values.get('i') ?? operands[1] ?? '-'
  if (source !== '-' && !context.files.exists(context.path(source)))
    return fail(
      context,
      `**** Can't open patch file ${source} : No such file or directory`,
      `can't open '${source}': No such file or directory`,
      2,
    )
  const patches = patchesOf(await readText(openInput(context, source)), flags.has('R'))
  if (patches.length === 0)
    return fail(context, '**** Only garbage was found in the patch input.', 'nothing to patch', 2)
  const strip = (name: string): string =>
    values.has('p')
      ? name
          .split('/')
          .slice(Number(values.get('p')))
          .join('/')
      : name.split('/').at(-1)!
  let failures = 0
  for (const each of patches) {
    const creates = each.old === '/dev/null'
    const deletes = each.fresh === '/dev/null'
    const name = operands[0] ?? strip(deletes ? each.old : each.fresh)
    const path = context.path(name)
    const text = context.files.exists(path) ? context.files.readExact(path) : ''
    const lines = text === '' ? [] : text.split(/(?<=\n)/)
    if (!flags.has('s')) await context.stdout.write(`${dry && !creates ? 'checking' : 'patching'} file ${name}\n`)
    let shift = 0
    let failed = 0
    for (const [index, hunk] of each.hunks.entries()) {
      const expected = Math.max(0, hunk.from - (hunk.before.length === 0 ? 0 : 1)) + shift
      const fits = (at: number): boolean =>
        at >= 0 &&
        at + hunk.before.length <= lines.length &&
        hunk.before.every((line, offset) => lines[at + offset] === line)
      let place = -1
      for (let off = 0; off <= lines.length && place < 0; off++)
        place = fits(expected + off) ? expected + off : fits(expected - off) ? expected - off : -1
      if (place < 0) {
        failed++
        await context.stderr.write(`Hunk ${index + 1} FAILED ${index + 1}/${each.hunks.length}.\n`)
        continue
      }
      lines.splice(place, hunk.before.length, ...hunk.after)
      shift += hunk.after.length - hunk.before.length + (place - expected)
    }
    failures += failed
    if (dry || failed === each.hunks.length) continue
    if (flags.has('b')) context.files.write(`${path}.orig`, text)
    const output = values.get('o')
    if (output === '-') await context.stdout.write(lines.join(''))
    else if (output !== undefined)
      context.files.write(context.path(output), lines.join(''), { append: each !== patches[0] })
    else if (deletes && lines.length === 0) context.files.remove(path)
    else context.files.write(path, lines.join(''))
  }
  return failures > 0 ? 1 : 0
}
