import { power, spendOnProduct } from '../../lib/metered-values.ts'
import { bigintBytes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'

/** An arbitrary-precision number for bc and dc, with `scale` digits after the decimal point. */
export interface Decimal {
  readonly value: bigint
  readonly scale: number
}

export const whole = (value: bigint | number): Decimal => ({ value: BigInt(value), scale: 0 })
const power10 = (count: number): bigint => power(10n, BigInt(Math.max(0, count)))

/** Truncates or zero-pads a number to `wanted` decimal places. */
export function toScale({ value, scale }: Decimal, wanted: number): Decimal {
  spendOnProduct(bigintBytes(value), 8)
  return { value: wanted >= scale ? value * power10(wanted - scale) : value / power10(scale - wanted), scale: wanted }
}

export function add(a: Decimal, b: Decimal): Decimal {
  const scale = Math.max(a.scale, b.scale)
  return { value: toScale(a, scale).value + toScale(b, scale).value, scale }
}
export const negative = (a: Decimal): Decimal => ({ value: -a.value, scale: a.scale })
export const isZero = (a: Decimal): boolean => a.value === 0n
export const compare = (a: Decimal, b: Decimal): number => {
  const difference = add(a, negative(b)).value
  return difference < 0n ? -1 : difference > 0n ? 1 : 0
}
export function multiply(a: Decimal, b: Decimal, scale: number): Decimal {
  spendOnProduct(bigintBytes(a.value), bigintBytes(b.value))
  return toScale(
    { value: a.value * b.value, scale: a.scale + b.scale },
    Math.min(a.scale + b.scale, Math.max(scale, a.scale, b.scale)),
  )
}
export function divide(a: Decimal, b: Decimal, scale: number): Decimal {
  spendOnProduct(bigintBytes(a.value), bigintBytes(b.value))
  const shift = scale + b.scale - a.scale
  return { value: shift >= 0 ? (a.value * power10(shift)) / b.value : a.value / (b.value * power10(-shift)), scale }
}
/** The remainder `a - (a / b) * b`, with the quotient computed to `scale` decimal places. */
export function remainder(a: Decimal, b: Decimal, scale: number): Decimal {
  const wanted = Math.max(a.scale, b.scale + scale)
  return toScale(add(a, negative(multiplyWhole(divide(a, b, scale), b))), wanted)
}
const multiplyWhole = (a: Decimal, b: Decimal): Decimal => ({ value: a.value * b.value, scale: a.scale + b.scale })

export function raise(a: Decimal, exponent: bigint, scale: number): Decimal {
  const size = exponent < 0n ? -exponent : exponent
  const exact: Decimal = { value: power(a.value, size), scale: a.scale * Number(size) }
  if (exponent < 0n) return divide(whole(1), exact, scale)
  return toScale(exact, Math.min(exact.scale, Math.max(scale, a.scale)))
}

export function squareRoot(a: Decimal, scale: number): Decimal {
  const wanted = Math.max(scale, a.scale)
  const target = toScale(a, wanted * 2).value
  if (target < 2n) return { value: target, scale: wanted }
  let guess = 1n << BigInt((target.toString(2).length + 1) >> 1)
  for (;;) {
    spendOnProduct(bigintBytes(guess))
    const better = (guess + target / guess) >> 1n
    if (better >= guess) return { value: guess, scale: wanted }
    guess = better
  }
}

/** Parses a number in the given input base. */
export function parseDecimal(text: string, base = 10): Decimal {
  const [front = '', behind = ''] = text.split('.')
  const digit = (char: string): number => (char >= 'A' ? char.charCodeAt(0) - 55 : Number(char))
  if (base === 10 && !/[A-F]/.test(text)) return { value: BigInt(front + behind || '0'), scale: behind.length }
  // A single digit keeps its value in any base. In longer numbers, digits are capped at `base - 1`.
  const most = text.length === 1 ? 15 : base - 1
  const read = (digits: string): bigint =>
    [...digits].reduce((sum, char) => sum * BigInt(base) + BigInt(Math.min(most, digit(char))), 0n)
  if (behind === '') return whole(read(front))
  return toScale(
    {
      value: (read(front + behind) * power10(behind.length)) / BigInt(base) ** BigInt(behind.length),
      scale: behind.length,
    },
    behind.length,
  )
}

/** Formats a number as bc and dc do: no zero before the decimal point, and long numbers wrap with a backslash. */
export function decimalText({ value, scale }: Decimal, base = 10): string {
  const size = value < 0n ? -value : value
  spendOnProduct(bigintBytes(size))
  if (base < 2) throw new RangeError('output base must be at least 2')
  const sign = value < 0n ? '-' : ''
  let text: string
  if (base === 10) {
    const digits = size.toString().padStart(scale + 1, '0')
    const front = digits.slice(0, digits.length - scale)
    text = scale === 0 ? front : `${front === '0' ? '' : front}.${digits.slice(digits.length - scale)}`
    if (value === 0n) text = '0'
  } else {
    const unit = power10(scale)
    const front = size / unit
    text = base <= 16 ? front.toString(base).toUpperCase() : grouped(front, base)
    if (scale > 0) {
      let rest = size % unit
      text = front === 0n ? '.' : `${text}.`
      for (let places = 1n; places < unit; places *= BigInt(base)) {
        spendOnProduct(scale, 8)
        rest *= BigInt(base)
        text += (rest / unit).toString(16).toUpperCase()
        rest %= unit
      }
    }
  }
  const line = sign + text
  return line.length <= 69 ? line : line.match(/.{1,69}/g)!.join('\\\n')
}

function grouped(value: bigint, base: number): string {
  spend(bigintBytes(value) ** 2 / 500_000)
  const digits: string[] = []
  for (let rest = value; rest > 0n; rest /= BigInt(base))
    digits.unshift(String(rest % BigInt(base)).padStart(String(base - 1).length, '0'))
  return digits.map((digit) => ` ${digit}`).join('') || ' 0'
}

/** The math library of `bc -l`, computed with extra guard digits. */
export function mathFunction(name: string, x: Decimal, scale: number): Decimal {
  const guard = scale + 10 + String(x.value).length
  const one = power10(guard)
  const scaled = toScale(x, guard).value
  const times = (a: bigint, b: bigint): bigint => {
    spendOnProduct(bigintBytes(a), bigintBytes(b))
    return (a * b) / one
  }
  const result = (value: bigint): Decimal => toScale({ value, scale: guard }, scale)
  const series = (first: bigint, next: (term: bigint, count: bigint) => bigint): bigint => {
    let sum = first
    for (let term = first, count = 1n; (term = next(term, count)) !== 0n; count++) sum += term
    return sum
  }
  const exponential = (value: bigint): bigint => {
    let halvings = 0
    while (value > one / 2n || value < -one / 2n) {
      spendOnProduct(guard, 8)
      value /= 2n
      halvings++
    }
    let sum = series(one, (term, count) => times(term, value) / count)
    for (; halvings > 0; halvings--) sum = times(sum, sum)
    return sum
  }
  const root = (value: bigint): bigint => squareRoot({ value, scale: guard }, guard).value
  const arctangent = (value: bigint): bigint => {
    if (value < 0n) return -arctangent(-value)
    let doublings = 1n
    while (value > one / 10n) {
      value = (value * one) / (one + root(one + times(value, value)))
      doublings *= 2n
    }
    const square = times(value, value)
    let sum = value
    for (let term = value, count = 3n; (term = -times(term, square)) !== 0n; count += 2n) sum += term / count
    return sum * doublings
  }
  switch (name) {
    case 'e':
      return result(exponential(scaled))
    case 'l': {
      if (scaled <= 0n) return { value: 1n - 10n ** BigInt(scale), scale: 0 }
      let value = scaled
      let doublings = 1n
      while (value > (one * 11n) / 10n || value < (one * 9n) / 10n) {
        value = root(value)
        doublings *= 2n
      }
      const ratio = ((value - one) * one) / (value + one)
      const square = times(ratio, ratio)
      let sum = ratio
      for (let term = ratio, count = 3n; (term = times(term, square)) !== 0n; count += 2n) sum += term / count
      return result(2n * sum * doublings)
    }
    case 'a':
      return result(arctangent(scaled))
    default: {
      const turn = 8n * arctangent(one)
      let value = (name === 'c' ? scaled + turn / 4n : scaled) % turn
      if (value > turn / 2n) value -= turn
      if (value < -turn / 2n) value += turn
      const square = times(value, value)
      return result(series(value, (term, count) => -times(term, square) / (2n * count * (2n * count + 1n))))
    }
  }
}
