import { decodeTextStrictly } from '../../kernel/text-file.ts'

/** From 0x80 on. */
const codePage437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0'

const isLatin = (name: string): boolean => /^[\0-\x7f\p{Script=Latin}]*$/u.test(name)

/** A name without the UTF-8 flag. The format says code page 437, as Windows writes it, but macOS writes UTF-8. */
export function decodeUnflaggedName(bytes: Buffer): string {
  try {
    return decodeTextStrictly(bytes)
  } catch {
    const latin1 = bytes.toString('latin1')
    const standard = latin1.replace(/[\x80-\xff]/g, (each) => codePage437[each.charCodeAt(0) - 0x80]!)
    // Old Unix tools write Latin-1, whose letters are box drawings and symbols in code page 437.
    return isLatin(latin1) && !isLatin(standard) ? latin1 : standard
  }
}

/** Windows PowerShell writes backslashes, and macOS decomposes accented letters. */
export const normalizedPath = (name: string): string =>
  name
    .normalize('NFC')
    .replaceAll('\\', '/')
    .replace(/(?<=^|\/)(\.\/)+|(?<=\/)\/+/g, '')
