import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { forEachInput, readAll } from '../../lib/text-input.ts'
import { stringsOptions } from './options.ts'

/** strings: prints runs of printable characters. */
export const strings: Program = async (context) => {
  const words = context.argv.slice(1).map((word) => (/^-\d+$/.test(word) ? `-n${word.slice(1)}` : word))
  const options = await readOptions(context, stringsOptions, { words })
  const least = Number(options.values.get('n') ?? 4)
  const radix = { d: 10, o: 8, x: 16 }[options.values.get('t') ?? (options.flags.has('o') ? 'o' : '')]
  return forEachInput(context, options.operands, async (reader, path) => {
    const bytes = await readAll(reader, 'text')
    let start = 0
    let text = ''
    for (let at = 0; at <= bytes.length; at++) {
      const byte = bytes[at]
      if (byte !== undefined && (byte === 9 || (byte >= 32 && byte < 127))) {
        if (text === '') start = at
        text += String.fromCharCode(byte)
        continue
      }
      if (text.length >= least)
        await context.stdout.write(
          `${options.flags.has('f') ? `${path}: ` : ''}${radix ? `${start.toString(radix).padStart(7)} ` : ''}${text}\n`,
        )
      text = ''
    }
  })
}
