/** Parses PEM like Go's encoding/pem, skipping any text around the blocks. */
import { decodeBase64, encodeBase64, isBase64 } from '../codec/base64.ts'

export interface PemBlock {
  /** `CERTIFICATE REQUEST` */
  readonly type: string
  readonly hasHeaders: boolean
  readonly bytes: Uint8Array
}

const pattern = /-----BEGIN ([^\n\r-]*)-----[ \t]*\r?\n([\s\S]*?)-----END \1-----/g

export function pemBlocks(text: string): PemBlock[] {
  const blocks: PemBlock[] = []
  for (const [, type = '', inner = ''] of text.matchAll(pattern)) {
    const lines = inner.split(/\r?\n/)
    const headers = lines.filter((line) => line.includes(':'))
    const body = lines
      .filter((line) => !line.includes(':'))
      .join('')
      .replace(/\s/g, '')
    const bytes = base64Bytes(body)
    if (bytes) blocks.push({ type, hasHeaders: headers.length > 0, bytes })
  }
  return blocks
}

/** The bytes of standard base64, or undefined. */
export function base64Bytes(text: string): Uint8Array | undefined {
  return isBase64(text) ? decodeBase64(text) : undefined
}

/** Encodes one PEM block, with 64-character lines. */
export function pemText(type: string, bytes: Uint8Array): string {
  const base64 = encodeBase64(bytes)
  return `-----BEGIN ${type}-----\n${(base64.match(/.{1,64}/g) ?? []).join('\n')}\n-----END ${type}-----\n`
}
