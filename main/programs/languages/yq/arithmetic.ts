import { checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { matchesWildcard } from '../../lib/wildcard.ts'
import { deepEquals, integerOf, isNumber, nothing, numberOf, sequence, text, YqError, type YamlNode } from './node.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

export function equals(left: YamlNode | undefined, right: YamlNode | undefined): boolean {
  if (!left || !right || left.isNull) return (left?.isNull ?? true) && (right?.isNull ?? true)
  return left.kind === 'scalar' && right.kind === 'scalar' && matchesWildcard(left.value, right.value)
}

/** Sort order: null, booleans, then numbers and strings. */
export function order(left: YamlNode, right: YamlNode): number {
  spend(0.0002)
  const rank = (node: YamlNode): number => (node.isNull ? 0 : node.tag === '!!bool' ? 1 + Number(node.isTruthy) : 3)
  if (rank(left) < 3 || rank(right) < 3) return rank(left) - rank(right)
  if (isNumber(left) && isNumber(right)) return numberOf(left) - numberOf(right)
  return left.value < right.value ? -1 : Number(left.value > right.value)
}

export function compare(operator: string, left = nothing(), right = nothing()): boolean {
  if (left.kind !== 'scalar' || right.kind !== 'scalar')
    throw new YqError(
      `${left.kind === 'map' || right.kind === 'map' ? 'maps' : 'arrays'} not yet supported for comparison`,
    )
  if (left.isNull || right.isNull) return left.isNull && right.isNull && operator.endsWith('=')
  if (isNumber(left) !== isNumber(right)) throw new YqError(`${left.tag} not yet supported for comparison`)
  const difference = order(left, right)
  return difference === 0 ? operator.endsWith('=') : difference < 0 === operator.startsWith('<')
}

const scalar = (like: YamlNode, tag: string, value: string): YamlNode => {
  checkTextLength(value.length)
  spend(value.length / 1e6)
  return Object.assign(like.copy([]), { tag, value })
}

function calculate(operator: string, left: YamlNode, right: YamlNode): YamlNode {
  if (left.tag === '!!timestamp')
    throw new NotSimulatedError('date arithmetic in yq', 'the command fails', { manual: 'differences.md#yq-limits' })
  if (!isNumber(left) || !isNumber(right)) {
    const verb = { '+': 'added to', '-': 'subtracted from', '*': 'multiplied with', '/': 'a divisor of' }[operator]
    throw new YqError(
      `${right.tag} (${right.pathText}) cannot be ${verb ?? 'a modulus of'} a ${left.tag} (${left.pathText})`,
    )
  }
  if (left.tag === '!!int' && right.tag === '!!int' && operator !== '/') {
    const [a, b] = [integerOf(left), integerOf(right)]
    if (operator === '%' && b === 0n) throw new YqError('cannot modulo by 0')
    const result = BigInt.asIntN(
      64,
      operator === '+' ? a + b : operator === '-' ? a - b : operator === '*' ? a * b : a % b,
    )
    const prefix = /^0[xo]/.exec(left.value)?.[0] ?? ''
    return scalar(left, '!!int', prefix + result.toString({ '0x': 16, '0o': 8 }[prefix] ?? 10).toUpperCase())
  }
  const [a, b] = [numberOf(left), numberOf(right)]
  const result = { '+': a + b, '-': a - b, '*': a * b, '/': a / b }[operator] ?? a % b
  return scalar(
    left,
    '!!float',
    String(result)
      .replace(/^Infinity/, '+Inf')
      .replace('Infinity', 'Inf'),
  )
}

function add(left: YamlNode, right: YamlNode): YamlNode {
  if (left.isNull) return left.derive(right.copy())
  if (
    left.kind === 'scalar' &&
    right.kind === 'scalar' &&
    (left.tag === '!!str' || (right.tag === '!!str' && left.tag !== '!!timestamp'))
  )
    return scalar(left, '!!str', left.value + (right.isNull ? '' : right.value))
  if (left.kind !== 'seq' && (left.kind !== 'map' || right.kind !== 'map')) return calculate('+', left, right)
  const sum = left.copy()
  if (left.items.length === 0) sum.style = ''
  if (left.kind === 'map')
    for (const item of right.items) {
      const old = sum.get(item.key!.value)
      if (old) sum.items[sum.items.indexOf(old)] = old.derive(item.copy())
      else sum.add(item)
    }
  else if (right.kind === 'seq') for (const item of right.items) sum.add(item)
  else if (!right.isNull) sum.add(right).style = left.items[0]?.style ?? right.style
  return sum
}

/** Deep merge. `+` appends arrays, `d` merges them by index, `?` changes only existing keys and `n` only adds keys. */
function merge(into: YamlNode, from: YamlNode, flags: string): void {
  if (from.kind === 'seq' && flags.includes('+')) return into.assign(add(into, from))
  if (from.kind !== 'map' && !(from.kind === 'seq' && flags.includes('d'))) {
    if (into.isNull || !flags.includes('n')) into.assign(from)
    return
  }
  if (into.kind !== from.kind) {
    if (!into.isNull && flags.includes('n')) return
    Object.assign(into, { kind: from.kind, items: [], value: '' })
  }
  if (into.items.length === 0) into.style = ''
  if (into.isNull || !flags.includes('n')) into.assignAttributes(from)
  for (const item of from.items) {
    const old = into.get(item.key!.value)
    if (old) {
      old.key!.assignAttributes(item.key!)
      merge(old, item, flags)
    } else if (!flags.includes('?')) into.add(item)
  }
}

function multiply(left: YamlNode, right: YamlNode, flags: string): YamlNode {
  if (right.isNull) return left.copy()
  if (right.items.length > 0 || right.kind === 'map' || right.kind === 'seq') {
    if (left.kind !== right.kind && !left.isNull) throw new YqError(`cannot multiply ${left.tag} with ${right.tag}`)
    const merged = left.copy()
    merge(merged, right, flags)
    if (left.leading || left.headComment) merged.headComment = left.headComment
    else merged.leading = right.leading
    return merged
  }
  const [repeated, count] = left.tag === '!!str' ? [left, right] : [right, left]
  if (repeated.tag !== '!!str' || count.tag !== '!!int') return calculate('*', left, right)
  if (numberOf(count) < 0) throw new YqError(`cannot repeat string by a negative number (${count.value})`)
  checkTextLength(repeated.value.length * numberOf(count))
  return scalar(left, '!!str', repeated.value.repeat(numberOf(count)))
}

export function arithmetic(operator: string, flags: string, left: YamlNode, right: YamlNode): YamlNode {
  if (operator === '+') return add(left, right)
  if (operator === '*') return multiply(left, right, flags)
  if (operator === '-' && left.isNull) return left.derive(right.copy())
  if (operator === '-' && left.kind === 'seq' && right.kind === 'seq')
    return left.copy(left.items.filter((item) => !right.items.some((other) => deepEquals(item, other))))
  if (operator === '/' && left.tag === '!!str' && right.tag === '!!str')
    return left.derive(sequence(left.value.split(right.value).map(text)))
  return calculate(operator, left, right)
}
