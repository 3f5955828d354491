/** The colours of vim's YAML syntax, as SGR parameters. */
const colours = { comment: '34', key: '36', delimiter: '35', dash: '33', constant: '31', directive: '35' }

export interface Span {
  readonly from: number
  readonly to: number
  readonly style: string
}

const token = new RegExp(
  [
    String.raw`(?<comment>(?<!\S)#.*)`,
    String.raw`(?<directive>^(?:---|\.\.\.)(?!\S))`,
    String.raw`(?<dash>-(?!\S))`,
    String.raw`(?<quoted>"(?:\\.|[^"\\])*"?|'[^']*'?)`,
    String.raw`(?<delimiter>[[\]{},]|:(?!\S))`,
    String.raw`(?<anchor>[&*!]\S+)`,
    String.raw`(?<plain>\S)`,
  ].join('|'),
  'g',
)
const constant = /^(?:[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|0x[\da-f]+|true|false|null|~)$/i
/** Syntax highlighting stops at this column, like vim's `synmaxcol`. */
const lengthMax = 3_000

export function yamlSpans(whole: string): Span[] {
  const line = whole.slice(0, lengthMax)
  const spans: Span[] = []
  let depth = 0
  token.lastIndex = 0
  for (let found = token.exec(line); found; found = token.exec(line)) {
    const { comment, directive, dash, quoted, delimiter, plain } = found.groups!
    const from = found.index
    if (plain) token.lastIndex += line.slice(from + 1).search(depth > 0 ? /:(?!\S)|\s#|[[\]{},]|$/ : /:(?!\S)|\s#|$/)
    const to = token.lastIndex
    if (delimiter) depth += Number('[{'.includes(delimiter)) - Number(']}'.includes(delimiter))
    let style = comment ? colours.comment : dash ? colours.dash : directive ? colours.directive : colours.delimiter
    if (plain || quoted) {
      const isKey = /^\s*:(?!\S)/.test(line.slice(to))
      style = isKey ? colours.key : quoted || constant.test(line.slice(from, to).trim()) ? colours.constant : ''
    }
    if (style !== '') spans.push({ from, to, style })
  }
  return spans
}
