/** The orderings of sort. Each character of the texts is one byte. */

export type Order = (a: string, b: string) => number

const months = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC']

const compare = <T>(a: T, b: T): number => Number(a > b) - Number(a < b)

export const byText: Order = compare

/** Compares digits as text, so that numbers of any length are exact. */
const byDigits: Order = (a, b) => a.length - b.length || compare(a, b)

function decimalOf(text: string): { sign: number; whole: string; fraction: string; suffix: string } {
  const [, minus, whole = '', digits = '', suffix = ''] = /^[ \t\n]*(-?)0*(\d*)(?:\.(\d*))?(.?)/.exec(text)!
  const fraction = digits.replace(/(?<!0)0+$/, '')
  const sign = minus === '' ? 1 : -1
  return { sign: whole === '' && fraction === '' ? 0 : sign, whole, fraction, suffix }
}

const byNumber: Order = (a, b) => {
  const [one, other] = [decimalOf(a), decimalOf(b)]
  return one.sign - other.sign || one.sign * (byDigits(one.whole, other.whole) || compare(one.fraction, other.fraction))
}

/** The suffix decides before the number does, so 2000M is less than 1G. */
const bySize: Order = (a, b) => {
  const magnitude = (text: string): number => {
    const { sign, suffix } = decimalOf(text)
    return suffix === '' ? 0 : sign * ('KMGTPEZY'.indexOf(suffix === 'k' ? 'K' : suffix) + 1)
  }
  return magnitude(a) - magnitude(b) || byNumber(a, b)
}

/** As C's strtod reads it. Returns its rank (no number, NaN, a number), its value and the text after it. */
function floatOf(text: string): readonly [number, number, string] {
  const found = /^[\t-\r ]*([-+]?)(0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|inf|nan)/i.exec(text)
  if (!found) return [0, 0, '']
  const value = (found[1] === '-' ? -1 : 1) * (/^i/i.test(found[2]!) ? Infinity : Number(found[2]))
  return Number.isNaN(value) ? [1, 0, ''] : [2, value, text.slice(found[0].length)]
}

const byFloat: Order = (a, b) => {
  const [one, other] = [floatOf(a), floatOf(b)]
  return one[0] - other[0] || compare(one[1], other[1])
}

const monthOf = (text: string): number => months.indexOf(text.slice(0, 3).toUpperCase())
const byMonth: Order = (a, b) => monthOf(a.replace(/^[ \t\n]+/, '')) - monthOf(b.replace(/^[ \t\n]+/, ''))

/** Debian's version order: a tilde sorts before the end, the end before letters, and letters before the rest. */
const byVersionParts: Order = (a, b) => {
  const weight = (character: string | undefined): number => {
    if (character === undefined) return 0
    if (character === '~') return -1
    return character.charCodeAt(0) + (/[a-zA-Z]/.test(character) ? 0 : 256)
  }
  const [left, right] = [a.split(/(\d+)/), b.split(/(\d+)/)]
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const [one, other] = [left[index] ?? '', right[index] ?? '']
    if (one === other) continue
    let at = 0
    while (one[at] === other[at]) at++
    const order =
      index % 2 === 1 ? byDigits(one.replace(/^0+/, ''), other.replace(/^0+/, '')) : weight(one[at]) - weight(other[at])
    if (order !== 0) return order
  }
  return 0
}

function withoutExtensions(name: string): string {
  const parts = name.split('.')
  while (parts.length > 1 && /^[a-zA-Z~][a-zA-Z\d~]*$/.test(parts.at(-1)!)) parts.pop()
  return parts.join('.')
}

/** GNU's order of file names: hidden files come first, and extensions only break ties. */
const byVersion: Order = (a, b) => {
  const rank = (name: string): number => {
    const special = ['', '.', '..'].indexOf(name)
    return special < 0 ? 4 - Number(name.startsWith('.')) : special
  }
  return rank(a) - rank(b) || byVersionParts(withoutExtensions(a), withoutExtensions(b)) || byVersionParts(a, b)
}

/** C's strverscmp, in which digits with leading zeros are a fraction. */
const byLibraryVersion: Order = (a, b) => {
  if (a === b) return 0
  let at = 0
  while (a[at] === b[at]) at++
  let start = at
  while (start > 0 && /\d/.test(a[start - 1]!)) start--
  const [one, other] = [/^\d*/.exec(a.slice(start))![0], /^\d*/.exec(b.slice(start))![0]]
  if (/^[1-9]/.test(one) && /^[1-9]/.test(other)) return one.length - other.length || compare(a, b)
  const [oneGoesOn, otherGoesOn] = [one.length > at - start, other.length > at - start]
  return /^0+$/.test(a.slice(start, at)) && oneGoesOn !== otherGoesOn
    ? Number(otherGoesOn) - Number(oneGoesOn)
    : compare(a, b)
}

const byBusyboxSize: Order = (a, b) => {
  const [one, other] = [floatOf(a), floatOf(b)]
  const scale = (rest: string): number => (/^[kKMGTPEZY]/.test(rest) ? 'KMGTPEZY'.indexOf(rest[0]!.toUpperCase()) : -1)
  return one[0] - other[0] || scale(one[2]) - scale(other[2]) || compare(one[1], other[1])
}

export const gnuOrders: Readonly<Record<string, Order>> = {
  n: byNumber,
  g: byFloat,
  h: bySize,
  M: byMonth,
  V: byVersion,
}

export const busyboxOrders: Readonly<Record<string, Order>> = {
  ...gnuOrders,
  n: (a, b) => compare(floatOf(a)[1], floatOf(b)[1]),
  h: byBusyboxSize,
  M: (a, b) => monthOf(a) - monthOf(b),
  V: byLibraryVersion,
}
