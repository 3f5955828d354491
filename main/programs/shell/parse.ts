import { parse, type ParsedScript, type Statement } from 'unbash'

const cacheMax = 200
const longestCached = 4096
const cache = new Map<string, ParsedScript>()

/** Parses a script. Short scripts are cached, because probes and loops run the same text repeatedly. */
export function parseScript(text: string): ParsedScript {
  const known = cache.get(text)
  if (known) return known
  const script = parse(text)
  if (text.length <= longestCached) {
    if (cache.size >= cacheMax) cache.delete(cache.keys().next().value!)
    cache.set(text, script)
  }
  return script
}

/** Returns the statements on the lines before a syntax error, which a real shell runs before it reports the error. */
export function statementsBefore(text: string, script: ParsedScript, errorAt: number): readonly Statement[] {
  const starts = script.commands
    .map(({ pos }) => pos)
    .filter(
      (pos, index) => index > 0 && pos <= errorAt && text.slice(script.commands[index - 1]!.end, pos).includes('\n'),
    )
  // The parser's error recovery may have split one command into several statements, so try several cut points.
  for (const end of [text.lastIndexOf('\n', errorAt - 1) + 1, ...starts.slice(-16).reverse()]) {
    const head = parse(text.slice(0, end))
    if (!head.errors?.length) return head.commands
  }
  return []
}

/** Whether the input so far is an incomplete command that continues on the next line. */
export function isIncomplete(text: string, script: ParsedScript): boolean {
  if (/(?:^|[^\\])(?:\\\\)*\\$/.test(text.replace(/\n$/, ''))) return true
  const end = text.trimEnd().length
  if (
    script.errors?.some(
      (error) => error.message.startsWith('unterminated') || (error.pos >= end && error.message.startsWith('expected')),
    )
  )
    return true
  return text.includes('<<') && !hereDocumentsClosed(text)
}

/** Appends a `:` line as a probe: it parses as a separate command unless an open here-document consumes it. */
function hereDocumentsClosed(text: string): boolean {
  const { commands, errors } = parse(`${text}\n:`)
  return Boolean(errors?.length) || (commands.at(-1)?.pos ?? 0) > text.length
}
