import type { Program } from '../../../node/runtime/processes/program.ts'
import { readOptions } from '../../lib/options.ts'
import { asciiOptions } from './options.ts'

const names =
  'NUL SOH STX ETX EOT ENQ ACK BEL BS HT NL VT FF CR SO SI DLE DC1 DC2 DC3 DC4 NAK SYN ETB CAN EM SUB ESC FS GS RS US'.split(
    ' ',
  )

/** ascii: prints the ASCII table. */
export const ascii: Program = async (context) => {
  await readOptions(context, asciiOptions)
  let text = 'Dec Hex    Dec Hex    Dec Hex  Dec Hex  Dec Hex  Dec Hex   Dec Hex   Dec Hex\n'
  for (let row = 0; row < 16; row++) {
    for (let column = 0; column < 8; column++) {
      const code = column * 16 + row
      text += `${String(code).padStart(column < 6 ? 3 : 4)} ${code.toString(16).padStart(2, '0')} ${code < 32 ? names[code]!.padEnd(3) : code === 127 ? 'DEL' : String.fromCharCode(code)}${column === 7 ? '\n' : ' '}`
    }
  }
  await context.stdout.write(text)
  return 0
}
