/** Parses booleans and numbers like Go's strconv. */
import { quote } from './go-text.ts'

/** strconv.ParseBool. Returns undefined for an invalid value. */
export function parseBool(text: string): boolean | undefined {
  if (['1', 't', 'T', 'true', 'TRUE', 'True'].includes(text)) return true
  return ['0', 'f', 'F', 'false', 'FALSE', 'False'].includes(text) ? false : undefined
}

/** A Go integer literal: `0x1f`, `0b11`, `0o17`, `017` or `1_000`. Returns undefined for invalid syntax. */
export function parseIntegerLiteral(text: string): bigint | undefined {
  if (!/^[+-]?(0x[\da-f_]+|0b[01_]+|0o[0-7_]+|0[0-7_]*|[1-9][\d_]*)$/i.test(text) || /__|_$/.test(text))
    return undefined
  const size = BigInt(text.replace(/^[+-]|_/g, '').replace(/^0(?=\d)/, '0o'))
  return text.startsWith('-') ? -size : size
}

/** The message of a strconv.NumError. */
export function numberError(
  parser: 'ParseBool' | 'ParseInt' | 'ParseUint' | 'ParseFloat',
  text: string,
  reason: 'invalid syntax' | 'value out of range' = 'invalid syntax',
): string {
  return `strconv.${parser}: parsing ${quote(text)}: ${reason}`
}
