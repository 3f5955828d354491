import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { systemDialect } from '../../lib/regexp/dialects.ts'
import { PatternError } from '../../lib/regexp/nodes.ts'
import { posixPattern } from '../../lib/regexp/posix.ts'
import { isUtf8Locale, localeView } from '../../lib/locale.ts'

/** expr, which evaluates the expression in its arguments. */

const operators = [['|'], ['&'], ['<', '<=', '=', '==', '!=', '>=', '>'], ['+', '-'], ['*', '/', '%'], [':']]
const isNumber = (text: string): boolean => /^-?\d+$/.test(text)

class ExprError extends Error {
  readonly busybox: string
  constructor(gnu: string, busybox: string) {
    super(gnu)
    this.busybox = busybox
  }
}

export const expr: Program = async (context) => {
  const words = context.argv.slice(context.argv[1] === '--' ? 2 : 1)
  if (words.length === 0)
    return isBusybox(context) ? fail(context, '', 'too few arguments', 2, 2) : usageError(context, 'missing operand', 2)
  let at = 0
  const next = (): string => {
    const word = words[at++]
    if (word === undefined)
      throw new ExprError(`syntax error: missing argument after '${words.at(-1)}'`, 'syntax error')
    return word
  }
  const binary = (level: number): string => {
    if (level === operators.length) return primary()
    let left = binary(level + 1)
    while (at < words.length && operators[level]!.includes(words[at]!)) {
      const operator = words[at++]!
      const right = binary(level + 1)
      left = operator === ':' ? match(context, left, right) : apply(left, operator, right)
    }
    return left
  }
  const primary = (): string => {
    const word = next()
    if (word === '(') {
      const value = binary(0)
      if (words[at++] !== ')')
        throw new ExprError(`syntax error: expecting ')' after '${words.at(-1)}'`, 'syntax error')
      return value
    }
    if (at >= words.length) return word
    if (word === 'length') return String([...next()].length)
    if (word === 'match') return match(context, next(), next())
    if (word === 'index') {
      const [text, chars] = [next(), next()]
      return String([...text].findIndex((char) => chars.includes(char)) + 1)
    }
    if (word === 'substr') {
      const [text, from, count] = [next(), Number(next()), Number(next())]
      return from > 0 && count > 0 ? text.slice(from - 1, from - 1 + count) : ''
    }
    return word
  }
  try {
    const result = binary(0)
    if (at < words.length) throw new ExprError(`syntax error: unexpected argument '${words[at]}'`, 'syntax error')
    await context.stdout.write(`${result}\n`)
    return result === '' || /^-?0+$/.test(result) ? 1 : 0
  } catch (error) {
    if (!(error instanceof ExprError)) throw error
    return fail(context, error.message, error.busybox, 2, 2)
  }
}

function match(context: ProcessContext, text: string, source: string): string {
  const view = localeView(context)
  const dialect = { ...systemDialect(context, false), ...(!isBusybox(context) && { lenient: true, emptyRanges: true }) }
  try {
    const pattern = posixPattern(view(source), dialect, { anchored: true, utf8: isUtf8Locale(context) })
    const found = pattern.exec(view(text))
    return pattern.groups > 0 ? (found?.[1] ?? '') : String([...(found?.[0] ?? '')].length)
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
    throw new ExprError(error.message, `bad regex '${source}': ${error.message}`)
  }
}

function apply(a: string, operator: string, b: string): string {
  const given = (text: string): boolean => text !== '' && !/^-?0+$/.test(text)
  if (operator === '|') return given(a) ? a : given(b) ? b : '0'
  if (operator === '&') return given(a) && given(b) ? a : '0'
  const numeric = isNumber(a) && isNumber(b)
  if ('<=>!'.includes(operator[0]!)) {
    const order = numeric ? (BigInt(a) < BigInt(b) ? -1 : BigInt(a) > BigInt(b) ? 1 : 0) : a < b ? -1 : a > b ? 1 : 0
    return {
      '<': order < 0,
      '<=': order <= 0,
      '=': order === 0,
      '==': order === 0,
      '!=': order !== 0,
      '>=': order >= 0,
      '>': order > 0,
    }[operator]
      ? '1'
      : '0'
  }
  if (!numeric) throw new ExprError('non-integer argument', 'non-numeric argument')
  const [x, y] = [BigInt(a), BigInt(b)]
  if ((operator === '/' || operator === '%') && y === 0n) throw new ExprError('division by zero', 'division by zero')
  return String(
    operator === '+' ? x + y : operator === '-' ? x - y : operator === '*' ? x * y : operator === '/' ? x / y : x % y,
  )
}
