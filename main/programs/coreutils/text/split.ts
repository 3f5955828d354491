import { FileError } from '../../../node/file-error.ts'
import { readOptions, sizeOf } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { openInput, readAll } from '../../lib/text-input.ts'
import { refusal } from '../../lib/option-scan.ts'
import { splitOptions } from './options.ts'

const letters = 'abcdefghijklmnopqrstuvwxyz'

export const split: Program = async (context) => {
  const options = await readOptions(context, splitOptions)
  const { values } = options
  if (values.has('d')) throw refusal(context, '--numeric-suffixes=FROM')
  if (values.get('n')?.includes('/')) throw refusal(context, `-n ${values.get('n')}`)
  const count = Number(values.get('l') ?? 1000)
  const bytesEach = sizeOf(values.get('b') ?? '0')
  if (!(count > 0) || Number.isNaN(bytesEach))
    return fail(
      context,
      `invalid number of ${values.has('b') ? 'bytes' : 'lines'}: '${values.get('b') ?? values.get('l')}'`,
      `invalid number '${values.get('b') ?? values.get('l')}'`,
    )
  const source = options.operands[0] ?? '-'
  const prefix = options.operands[1] ?? 'x'
  let bytes: Uint8Array
  try {
    bytes = await readAll(openInput(context, source))
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return fail(
      context,
      `cannot open '${source}' for reading: ${error.message}`,
      `can't open '${source}': ${error.message}`,
    )
  }
  const parts: Uint8Array[] = []
  const pieces = Number(values.get('n') ?? 0)
  const step = pieces > 0 ? Math.ceil(bytes.length / pieces) : bytesEach
  if (step > 0) for (let at = 0; at < bytes.length; at += step) parts.push(bytes.slice(at, at + step))
  else {
    let start = 0
    let lines = 0
    for (let at = 0; at < bytes.length; at++) {
      if (bytes[at] !== 10 || ++lines % count !== 0) continue
      parts.push(bytes.slice(start, at + 1))
      start = at + 1
    }
    if (start < bytes.length) parts.push(bytes.slice(start))
  }
  const length = Number(values.get('a') ?? 2)
  const alphabet = options.flags.has('d') ? '0123456789' : letters
  for (const [index, part] of parts.entries()) {
    let suffix = ''
    for (let rest = index, place = 0; place < length; place++, rest = Math.floor(rest / alphabet.length))
      suffix = alphabet[rest % alphabet.length]! + suffix
    context.files.write(context.path(prefix + suffix + (values.get('additional-suffix') ?? '')), part)
  }
  return 0
}
