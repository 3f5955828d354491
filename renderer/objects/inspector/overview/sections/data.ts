import { decodeBase64 } from '../../../../../main/api/machinery/codec/base64.ts'
import { bytesText } from '../../../../../main/text/number.ts'

/** Undefined unless the base64 holds UTF-8 text. */
export function decodeText(base64: string): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(decodeBase64(base64))
  } catch {
    return undefined
  }
}

export const decodedSize = (base64: string): string =>
  bytesText(Math.floor((base64.replaceAll('=', '').length * 3) / 4))
