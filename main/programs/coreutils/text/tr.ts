import { encodeBytes } from '../../../kernel/byte-text.ts'
import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { trOptions } from './options.ts'

const ascii = Array.from({ length: 128 }, (_, code) => code)
const classOf = (pattern: RegExp): readonly number[] => ascii.filter((code) => pattern.test(String.fromCharCode(code)))

/** Members of `[:name:]`, in order. */
const classes: Readonly<Record<string, readonly number[]>> = {
  alnum: classOf(/[0-9A-Za-z]/),
  alpha: classOf(/[A-Za-z]/),
  blank: classOf(/[ \t]/),
  cntrl: ascii.filter((code) => code < 32 || code === 127),
  digit: classOf(/\d/),
  graph: classOf(/[!-~]/),
  lower: classOf(/[a-z]/),
  print: classOf(/[ -~]/),
  punct: classOf(/[!-/:-@[-`{-~]/),
  space: classOf(/[\t-\r ]/),
  upper: classOf(/[A-Z]/),
  xdigit: classOf(/[0-9A-Fa-f]/),
}
const escapes: Readonly<Record<string, number>> = { n: 10, t: 9, r: 13, f: 12, v: 11, a: 7, b: 8, '\\': 92 }

class InvalidSetError extends Error {}

/** Expands a tr set into bytes. A `[x*]` repeat pads the set to `length`. Throws BadSet. */
function bytesOf(text: string, strict: boolean, length: number): number[] {
  const source = encodeBytes(text)
  const char = (at: number): string => String.fromCharCode(source[at] ?? 0)
  const result: number[] = []
  let at = 0
  const one = (): number => {
    if (char(at) !== '\\' || at + 1 >= source.length) return source[at++]!
    const octal = /^[0-7]{1,3}/.exec(char(at + 1) + char(at + 2) + char(at + 3))?.[0]
    if (octal !== undefined) {
      at += 1 + octal.length
      return parseInt(octal, 8) & 0xff
    }
    at += 2
    return escapes[char(at - 1)] ?? source[at - 1]!
  }
  while (at < source.length) {
    const rest = String.fromCharCode(...source.subarray(at))
    const named = /^\[:(\w*):\]/.exec(rest)
    if (named && (classes[named[1]!] || strict)) {
      const members = classes[named[1]!]
      if (!members) throw new InvalidSetError(`invalid character class '${named[1]}'`)
      result.push(...members)
      at += named[0].length
      continue
    }
    const repeated = strict ? /^\[(.)\*(\d*)\]/.exec(rest) : null
    if (repeated) {
      const count = repeated[2] === '' ? Math.max(0, length - result.length) : Number(repeated[2])
      for (let index = 0; index < count; index++) result.push(repeated[1]!.charCodeAt(0))
      at += repeated[0].length
      continue
    }
    const start = at
    const from = one()
    if (char(at) === '-' && at + 1 < source.length) {
      at++
      const to = one()
      if (to < from)
        throw new InvalidSetError(
          `range-endpoints of '${text.slice(start, at)}' are in reverse collating sequence order`,
        )
      for (let code = from; code <= to; code++) result.push(code)
    } else result.push(from)
  }
  return result
}

/** tr operates on bytes, as GNU and BusyBox tr do. */
export const tr: Program = async (context) => {
  const options = await readOptions(context, trOptions, { stop: true })
  const { flags, operands } = options
  const [one, two] = operands
  const deletes = flags.has('d')
  const squeezes = flags.has('s')
  const busybox = isBusybox(context)
  if (one === undefined) return usageError(context, 'missing operand')
  if (two === undefined && !busybox && !deletes && !squeezes)
    return usageError(context, `missing operand after '${one}'\nTwo strings must be given when translating.`)
  if (two === undefined && !busybox && deletes && squeezes)
    return usageError(
      context,
      `missing operand after '${one}'\nTwo strings must be given when both deleting and squeezing repeats.`,
    )
  if (operands.length > 2) return usageError(context, `extra operand '${operands[2]}'`)
  if (two !== undefined && deletes && !squeezes && !busybox)
    return usageError(
      context,
      `extra operand '${two}'\nOnly one string may be given when deleting without squeezing repeats.`,
    )
  let first: number[]
  let second: number[] | undefined
  try {
    first = bytesOf(one, !busybox, 0)
    if (flags.has('c') || flags.has('C')) {
      const members = new Set(first)
      first = Array.from({ length: 256 }, (_, code) => code).filter((code) => !members.has(code))
    }
    second = two === undefined ? undefined : bytesOf(two, !busybox, first.length)
  } catch (error) {
    if (!(error instanceof InvalidSetError)) throw error
    return fail(context, error.message)
  }
  if (second?.length === 0 && !deletes && !busybox)
    return fail(context, 'when not truncating set1, string2 must be non-empty')
  const deleted = new Uint8Array(256)
  const mapped = Uint8Array.from({ length: 256 }, (_, code) => code)
  const squeezed = new Uint8Array(256)
  if (deletes) for (const code of first) deleted[code] = 1
  else if (second && second.length > 0) {
    const into = second
    first.forEach((code, index) => {
      if (index < into.length || !flags.has('t')) mapped[code] = into[index] ?? into.at(-1)!
    })
  }
  if (squeezes) for (const code of second ?? first) squeezed[code] = 1
  if (!busybox) context.bufferOutput()
  let last = -1
  for (;;) {
    const bytes = await context.stdin.read()
    context.charge(0, (bytes?.length ?? 0) / 30_000)
    if (!bytes) return 0
    const result = new Uint8Array(bytes.length)
    let length = 0
    for (const byte of bytes) {
      if (deleted[byte]) continue
      const code = mapped[byte]!
      if (squeezed[code] && code === last) continue
      last = code
      result[length++] = code
    }
    if (length > 0) await context.stdout.write(result.subarray(0, length))
  }
}
