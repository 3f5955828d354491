import type { Token } from './tokens.ts'

/** Functions whose result takes its decimal scale from their arguments. */
const choosing = new Set([
  'SUM',
  'MIN',
  'MAX',
  'ABS',
  'IFNULL',
  'COALESCE',
  'GREATEST',
  'LEAST',
  'IF',
  'NULLIF',
  'AVG',
  'ROUND',
  'TRUNCATE',
  'CAST',
  'CONVERT',
])

/**
 * Returns the number of decimal places that MySQL prints for an expression of integers and decimals, or undefined if it
 * is not a DECIMAL.
 */
export function scaleOf(
  expression: readonly Token[],
  typeOf: (column: string) => string | undefined,
): number | undefined {
  let scale = 0
  let isDecimal = false
  let isProduct = false
  for (const [at, { kind, text, upper }] of expression.entries()) {
    const next = expression[at + 1]
    let found: number | undefined
    if (kind === 'number') {
      if (/e/i.test(text)) return undefined
      if (text.includes('.')) found = text.length - text.indexOf('.') - 1
    } else if (kind === 'text' || kind === 'variable' || kind === 'parameter') return undefined
    else if (next?.text === '(' && next.kind === 'symbol') {
      if (upper === 'ROUND' || upper === 'TRUNCATE') {
        const digits = expression.at(-2)
        return at === 0 &&
          expression.some(({ text }) => text === '.' || text.includes('.') || /^decimal/.test(typeOf(text) ?? ''))
          ? expression.at(-3)?.text === ','
            ? Number(digits?.text)
            : 0
          : undefined
      }
      if (upper === 'CAST' || upper === 'CONVERT') {
        const type = expression.findIndex((each) => each.upper === 'DECIMAL')
        return at === 0 && type >= 0
          ? Number(expression[type + 4]?.kind === 'number' ? expression[type + 4]!.text : 0)
          : undefined
      }
      if (!choosing.has(upper)) return undefined
      if (upper === 'SUM' || upper === 'AVG') isDecimal = true
      if (upper === 'AVG') scale += 4
    } else if ((kind === 'word' || kind === 'name') && next?.text !== '.') {
      const type = typeOf(text)
      if (type === undefined ? !['DISTINCT', 'NULL'].includes(upper) : !/^(?:\w*int|decimal)/.test(type))
        return undefined
      if (type?.startsWith('decimal')) found = Number(/,(\d+)/.exec(type)?.[1] ?? 0)
    } else if (kind === 'symbol') {
      if (text === '/') {
        isDecimal = true
        scale += 4
      } else if (text === '*') isProduct = true
      else if (!['(', ')', ',', '+', '-', '.', '%'].includes(text)) return undefined
    }
    if (found !== undefined) {
      isDecimal = true
      scale = isProduct || scale >= 4 ? scale + found : Math.max(scale, found)
    }
  }
  return isDecimal ? scale : undefined
}
