import { encodeBytes } from '../../../kernel/byte-text.ts'
import { characterClasses } from '../../lib/regexp/nodes.ts'

/** The operands of tr. */

export class InvalidSetError extends Error {}

export interface SetPart {
  readonly kind: 'bytes' | 'equivalence' | 'fill' | 'class'
  /** A `fill`, written `[x*]`, has one byte, which repeats until the set is as long as the first. */
  readonly bytes: readonly number[]
  readonly name?: string
}

const escapes: Readonly<Record<string, number>> = { n: 10, t: 9, r: 13, f: 12, v: 11, a: 7, b: 8, '\\': 92 }
const repeatMax = 65_536
/** Marks an escaped byte, which is never an operator. */
const escapedBase = 0x100

const span = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, index) => from + index)
const byteOf = (character: string): number => character.charCodeAt(0) & 0xff

function shown(character: string): string {
  const byte = byteOf(character)
  return byte >= 32 && byte < 127 ? String.fromCharCode(byte) : `\\${byte.toString(8).padStart(3, '0')}`
}

function withEscapesMarked(text: string, busybox: boolean): string {
  const bytes = Array.from(encodeBytes(text), (byte) => String.fromCharCode(byte)).join('')
  const escape = busybox ? /\\([0-3]?[0-7]{1,2}|x[\da-fA-F]{1,2}|[ntrfvab\\])/g : /\\([0-3]?[0-7]{1,2}|.)/gs
  return bytes.replace(escape, (_, code: string) => {
    if (/^x./.test(code)) return String.fromCharCode(escapedBase + parseInt(code.slice(1), 16))
    return String.fromCharCode(
      escapedBase + (/^[0-7]/.test(code) ? parseInt(code, 8) : (escapes[code] ?? byteOf(code))),
    )
  })
}

/** Reads `[:name:]`, `[=c=]` or `[c*n]` from the start of the text. */
function bracketed(text: string, busybox: boolean): readonly [SetPart, number] | undefined {
  const named = /^\[([:=])(.*?)\1\]/s.exec(text)
  const repeat = busybox ? null : /^\[(.)\*([^\]\u0100-\u01ff]*)\]/s.exec(text)
  if (named) {
    const [{ length }, kind, name = ''] = named
    if (kind === '=' && name.length === 1) return [{ kind: 'equivalence', bytes: [byteOf(name)] }, length]
    if (kind === ':' && Object.hasOwn(characterClasses, name)) {
      const member = new RegExp(`[${characterClasses[name]}]`)
      const bytes = span(0, 127).filter((byte) => member.test(String.fromCharCode(byte)))
      return [{ kind: 'class', bytes, name }, length]
    }
    if (busybox) return undefined
    if (name === '')
      throw new InvalidSetError(
        kind === ':' ? "missing character class name '[::]'" : "missing equivalence class character '[==]'",
      )
    if (!repeat)
      throw new InvalidSetError(
        kind === ':'
          ? `invalid character class '${name}'`
          : `${name}: equivalence class operand must be a single character`,
      )
  }
  if (!repeat) return undefined
  const [{ length }, character = '', digits = ''] = repeat
  if (!/^(?:0[0-7]*|[1-9]\d*)?$/.test(digits))
    throw new InvalidSetError(`invalid repeat count '${digits}' in [c*n] construct`)
  const count = Math.min(repeatMax, parseInt(digits || '0', digits.startsWith('0') ? 8 : 10))
  return [
    { kind: count === 0 ? 'fill' : 'bytes', bytes: new Array<number>(count || 1).fill(byteOf(character)) },
    length,
  ]
}

/** Throws InvalidSetError. */
export function parseSet(text: string, busybox: boolean): SetPart[] {
  const parts: SetPart[] = []
  for (let rest = withEscapesMarked(text, busybox); rest !== '';) {
    const [low = '', sign, high] = rest
    const special = low === '[' ? bracketed(rest, busybox) : undefined
    const isRange = !special && sign === '-' && high !== undefined
    if (isRange && byteOf(high) < byteOf(low) && !busybox)
      throw new InvalidSetError(
        `range-endpoints of '${shown(low)}-${shown(high)}' are in reverse collating sequence order`,
      )
    const [part, length] = special ?? [
      { kind: 'bytes', bytes: span(byteOf(low), byteOf(isRange ? high : low)) },
      isRange ? 3 : 1,
    ]
    parts.push(part)
    rest = rest.slice(length)
  }
  return parts
}

/** The bytes of a set in order, with any `[x*]` filling it to `length`. */
export function bytesOf(parts: readonly SetPart[], length = 0): number[] {
  const fixed = parts.reduce((sum, { kind, bytes }) => sum + (kind === 'fill' ? 0 : bytes.length), 0)
  return parts.flatMap(({ kind, bytes }) =>
    kind === 'fill' ? new Array<number>(Math.max(0, length - fixed)).fill(bytes[0]!) : bytes,
  )
}

export function complementOf(bytes: readonly number[]): number[] {
  const members = new Set(bytes)
  return span(0, 255).filter((byte) => !members.has(byte))
}

const isCaseClass = ({ name }: SetPart): boolean => name === 'upper' || name === 'lower'

export interface SetUse {
  readonly translates: boolean
  readonly complements: boolean
  readonly truncates: boolean
}

/** GNU tr's complaint about a combination of sets, if it has one. `length` is that of the first, after complementing. */
export function setProblem(
  first: readonly SetPart[],
  second: readonly SetPart[],
  length: number,
  { translates, complements, truncates }: SetUse,
): string | undefined {
  const fills = second.filter(({ kind }) => kind === 'fill').length
  if (first.some(({ kind }) => kind === 'fill')) return 'the [c*] repeat construct may not appear in string1'
  if (fills > 1) return 'only one [c*] repeat construct may appear in string2'
  if (!translates) return fills > 0 ? 'the [c*] construct may appear in string2 only when translating' : undefined
  if (second.some(({ kind }) => kind === 'equivalence'))
    return '[=c=] expressions may not appear in string2 when translating'
  if (second.some((part) => part.kind === 'class' && !isCaseClass(part)))
    return "when translating, the only character classes that may appear in\nstring2 are 'upper' and 'lower'"
  const targets = bytesOf(second, length)
  const caseOffsets = (parts: readonly SetPart[]): number[] => {
    const fill = targets.length - bytesOf(second).length
    let offset = 0
    return parts.flatMap((part) => {
      const start = offset
      offset += part.kind === 'fill' ? fill : part.bytes.length
      return isCaseClass(part) && start <= length ? [start] : []
    })
  }
  const aligned = caseOffsets(first)
  if (!complements && caseOffsets(second).some((offset) => !aligned.includes(offset)))
    return 'misaligned [:upper:] and/or [:lower:] construct'
  if (length > targets.length && !truncates) {
    if (targets.length === 0) return 'when not truncating set1, string2 must be non-empty'
    if (second.at(-1)!.kind === 'class')
      return 'when translating with string1 longer than string2,\nthe latter string must not end with a character class'
  }
  const mapsToOne =
    new Set(targets).size === 1 && (targets.length === length || (targets.length < length && !truncates))
  if (complements && first.some(({ kind }) => kind === 'class') && !mapsToOne)
    return 'when translating with complemented character classes,\nstring2 must map all characters in the domain to one'
  return undefined
}
