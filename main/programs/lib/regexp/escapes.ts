import { byteCharacter } from '../../../kernel/byte-text.ts'
import { controlEscapes } from './nodes.ts'

const awkEscape = /\\(?:x([\da-fA-F]{1,2})|([0-7]{1,3})|([abfnrtv]))/y

/** Reads the C escape at `at`, as awk does in strings and patterns. Returns the character and the escape's length. */
export function awkEscapeAt(text: string, at: number): readonly [string, number] | undefined {
  awkEscape.lastIndex = at
  const found = awkEscape.exec(text)
  if (!found) return undefined
  const [{ length }, hex, octal, letter] = found
  if (letter !== undefined) return [controlEscapes[letter] ?? '\b', length]
  return [byteCharacter((hex === undefined ? parseInt(octal!, 8) : parseInt(hex, 16)) & 0xff), length]
}

/** Decodes GNU sed's escapes, such as `\t`, `\xef` and `\cA`. Decoded characters in `special` keep a backslash. */
export function decodeSedEscapes(text: string, special: string): string {
  return text.replace(
    /\\(?:x([\da-fA-F]{1,2})|o([0-7]{1,3})|d(\d{1,3})|c([^\\])|(.))/gs,
    (whole, hex?: string, octal?: string, decimal?: string, control?: string, letter?: string) => {
      if (letter !== undefined) return controlEscapes[letter] ?? whole
      let code = control === undefined ? Number(decimal) : control.toUpperCase().charCodeAt(0) ^ 0x40
      if (hex !== undefined) code = parseInt(hex, 16)
      if (octal !== undefined) code = parseInt(octal, 8)
      const character = byteCharacter(code & 0xff)
      return special.includes(character) ? `\\${character}` : character
    },
  )
}
