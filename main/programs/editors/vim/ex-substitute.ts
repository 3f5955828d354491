import { checkSize } from './buffer.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import type { ExCall, ExCommand } from './ex-call.ts'
import { isCancel } from './input.ts'
import { compilePattern, expandReplacement, spansLines, untilDelimiter } from './pattern.ts'
import { usePattern } from './search.ts'

const plural = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`

/** Parses `/pattern/replacement/flags`. Without them, reuses the last substitution. */
function parse({ editor, name, argument }: ExCall) {
  const previous = editor.lastSubstitution
  let { pattern, replacement } = previous ?? { pattern: '', replacement: '' }
  let tail: string | undefined = argument
  if (name !== '&' && /^[^\w\s"|&\\]/.test(argument)) {
    ;[pattern, tail = ''] = untilDelimiter(argument.slice(1), argument[0]!)
    ;[replacement, tail = ''] = untilDelimiter(tail, argument[0]!, false)
    if (replacement.startsWith('\\=')) notSimulated('An expression in :s')
    replacement = replacement.replace(/\\.|~/g, (piece) => (piece === '~' ? (previous?.replacement ?? '') : piece))
  } else if (!previous) fail('E35: No previous regular expression')
  const [, keep, own = '', count, next] =
    /^(&?)([cegiIn]*)\s*(\d*)\s*(?:\|(.*)|".*)?$/s.exec(tail) ?? fail(`E488: Trailing characters: ${tail}`)
  const flags = (keep ? (previous?.flags ?? '') : '') + own
  return { pattern, replacement, flags, count: Number(count), next }
}

/** Returns a function that decides whether to replace a match. With the `c` flag, it prompts the user. */
function confirmer(editor: Editor, replacement: string, asks: boolean) {
  let standing: boolean | undefined = asks ? undefined : true
  return async (row: number, column: number): Promise<boolean> => {
    while (standing === undefined) {
      editor.moveTo(editor.inside({ row, column }))
      editor.showMessage(`replace with ${replacement} (y/n/a/q/l)?`)
      const key = await editor.input.next()
      editor.showMessage('')
      if (key === 'y' || key === 'n') return key === 'y'
      if (isCancel(key) || /^[aql]$/.test(key)) standing = key === 'a'
      if (key === 'l') return true
    }
    return standing
  }
}

async function substitute(call: ExCall): Promise<string | undefined> {
  const { editor } = call
  const { buffer } = editor
  const { pattern: typed, replacement, flags, count, next } = parse(call)
  let pattern = usePattern(editor, typed)
  const source = editor.search.pattern
  if (/i/i.test(flags)) pattern = compilePattern(source, flags.lastIndexOf('i') > flags.lastIndexOf('I'))
  editor.lastSubstitution = { pattern: source, replacement, flags }
  const first = count ? call.last : call.first
  const last = count ? Math.min(buffer.lastRow, first + count - 1) : call.last
  const confirm = confirmer(editor, replacement, flags.includes('c'))
  const tally = { found: 0, replaced: 0, lines: 0, lastRow: -1 }
  // A pattern with `\n` is matched against the joined text from the current row to the end of the buffer.
  const spans = spansLines(source)
  const fromEnd = buffer.lastRow - last
  for (let row = first; row <= buffer.lastRow - fromEnd; row++) {
    const text = spans ? `${buffer.lines.slice(row).join('\n')}\n` : buffer.lines[row]!
    const limit = spans ? buffer.lines.slice(row, last + 1).join('\n').length : text.length
    let result = ''
    let copied = 0
    let lineEnd = -1
    const before = tally.replaced
    for (const match of text.matchAll(pattern)) {
      const { index } = match
      if (index > limit) break
      const sameLine = index <= lineEnd
      const trailing = match[0] === '' && (index === copied || (index === lineEnd && !source.endsWith('$')))
      if (sameLine && (!flags.includes('g') || trailing)) continue
      lineEnd = spans ? text.indexOf('\n', index) : text.length
      tally.found++
      if (!(await confirm(row, index))) continue
      tally.replaced++
      result += text.slice(copied, index) + expandReplacement(replacement, match)
      copied = index + match[0].length
      checkSize(result.length)
    }
    if (tally.replaced > before) {
      tally.lines++
      if (!flags.includes('n')) {
        if (tally.lastRow < 0) editor.moveTo({ row, column: 0 })
        const whole = result + text.slice(copied)
        const lines = (spans ? whole.replace(/\n$/, '') : whole).split('\n')
        buffer.replace(row, spans ? buffer.lines.length - row : 1, lines)
        row += result.split('\n').length - 1
        tally.lastRow = row
      }
    }
    if (spans) break
    await editor.context.work(0.001)
  }
  if (tally.found === 0 && !flags.includes('e') && !editor.inGlobal) fail(`E486: Pattern not found: ${source}`)
  if (tally.lastRow >= 0 && !flags.includes('c')) editor.moveTo(editor.startOfRow(tally.lastRow))
  const what = flags.includes('n') ? plural(tally.replaced, 'match', 'matches') : plural(tally.replaced, 'substitution')
  if (tally.replaced > 2 || flags.includes('n')) editor.showMessage(`${what} on ${plural(tally.lines, 'line')}`)
  return next
}

async function global({ editor, name, first, last, bang, argument }: ExCall): Promise<void> {
  const { buffer } = editor
  if (editor.inGlobal) fail('E147: Cannot do :global recursive')
  if (!/^[^\w\s\\"|]/.test(argument)) fail('E148: Regular expression missing from :global')
  const [typed, command] = untilDelimiter(argument.slice(1), argument[0]!)
  const pattern = usePattern(editor, typed)
  if (spansLines(editor.search.pattern)) notSimulated('Searching across lines')
  const inverted = bang || name === 'vglobal'
  for (let row = last; row >= first; row--)
    if (buffer.lines[row]!.search(pattern) < 0 === inverted) buffer.pendingRows.push(row)
  if (buffer.pendingRows.length === 0)
    return editor.showMessage(`Pattern ${inverted ? 'found in every line' : 'not found'}: ${editor.search.pattern}`)
  editor.inGlobal = true
  try {
    while (buffer.pendingRows.length > 0) {
      editor.moveTo({ row: buffer.pendingRows.pop()!, column: 0 })
      await editor.context.work(buffer.pendingRows.length / 200_000)
      await editor.ex(command || 'print')
    }
  } finally {
    editor.inGlobal = false
    buffer.pendingRows = []
  }
}

export const patternCommands: readonly ExCommand[] = [
  ...['s[ubstitute]', '&'].map((name): ExCommand => ({ name, range: 'line', takes: 'rest', run: substitute })),
  ...['g[lobal]', 'v[global]'].map((name): ExCommand => ({ name, range: 'all', takes: 'rest', run: global })),
  { name: 'noh[lsearch]', takes: 'none', run: ({ editor }) => void (editor.search.highlighted = false) },
]
