import { encodeBytes } from '../../../kernel/byte-text.ts'
import { isUtf8Locale } from '../../lib/locale.ts'
import { readOptions } from '../../lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { trOptions } from './options.ts'
import { printError } from '../../lib/text-input.ts'
import { bytesOf, complementOf, InvalidSetError, parseSet, setProblem } from './tr-sets.ts'

/** Outside a UTF-8 locale, GNU's messages show bytes that are not ASCII in octal. */
function quoted(context: ProcessContext, operand: string): string {
  const text = operand.replaceAll('\\', '\\\\')
  const octal = (part: string): string => [...encodeBytes(part)].map((byte) => `\\${byte.toString(8)}`).join('')
  return `'${isUtf8Locale(context) ? text : text.replace(/\P{ASCII}+/gu, octal)}'`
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
    return usageError(
      context,
      `missing operand after ${quoted(context, one)}\nTwo strings must be given when translating.`,
    )
  if (two === undefined && !busybox && deletes && squeezes)
    return usageError(
      context,
      `missing operand after ${quoted(context, one)}\nTwo strings must be given when both deleting and squeezing repeats.`,
    )
  if (operands.length > 2) return usageError(context, `extra operand ${quoted(context, operands[2]!)}`)
  if (two !== undefined && deletes && !squeezes && !busybox)
    return usageError(
      context,
      `extra operand ${quoted(context, two)}\nOnly one string may be given when deleting without squeezing repeats.`,
    )
  for (const text of busybox ? [] : operands)
    if (/(?<!\\)(?:\\\\)*\\$/.test(text))
      await printError(context, 'warning: an unescaped backslash at end of string is not portable')
  let first: number[]
  let second: number[] | undefined
  try {
    const [from, to] = operands.map((text) => parseSet(text, busybox))
    const complements = flags.has('c') || flags.has('C')
    first = complements ? complementOf(bytesOf(from!)) : bytesOf(from!)
    second = to && bytesOf(to, first.length)
    const use = { translates: to !== undefined && !deletes, complements, truncates: flags.has('t') }
    const problem = busybox ? undefined : setProblem(from!, to ?? [], first.length, use)
    if (problem !== undefined) throw new InvalidSetError(problem)
  } catch (error) {
    if (!(error instanceof InvalidSetError)) throw error
    return fail(context, error.message)
  }
  if (second?.length === 0 && busybox) return fail(context, 'STRING2 cannot be empty')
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
