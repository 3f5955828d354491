import { ed25519 } from '@noble/curves/ed25519.js'
import { encodeBase64 } from '../../api/machinery/codec/base64.ts'
import { sha256Bytes } from '../../api/machinery/sha256.ts'
import { parsePrivateKey, type PrivateKey } from '../../api/machinery/x509/keys.ts'
import { bigEndian, bytesOf, inverse } from '../../api/machinery/x509/numbers.ts'
import { base64Bytes, pemBlocks } from '../../api/machinery/x509/pem.ts'
import { decodeBytes, encodeBytes } from '../../kernel/byte-text.ts'
import { joinBytes } from '../../kernel/bytes.ts'

export type SshKey = PrivateKey | { readonly type: 'ed25519'; readonly seed: Uint8Array }

export interface PublicKey {
  /** The public key in SSH wire encoding. */
  readonly blob: Uint8Array
  readonly comment: string
}

const magic = encodeBytes('openssh-key-v1\0')
const privateLabel = 'OPENSSH PRIVATE KEY'

const uint32 = (value: number): Uint8Array => bytesOf(BigInt(value), 4)

/** Encodes values as RFC 4251 strings and multiple-precision integers (mpint). */
function fields(...values: readonly (string | Uint8Array | bigint)[]): Uint8Array {
  return joinBytes(
    values.flatMap((value) => {
      if (typeof value === 'bigint') value = bytesOf(value, (value.toString(2).length >> 3) + 1)
      const bytes = typeof value === 'string' ? encodeBytes(value) : value
      return [uint32(bytes.length), bytes]
    }),
  )
}

/** Reads the complete length-prefixed fields in `bytes`. */
function readFields(bytes: Uint8Array): Uint8Array[] {
  const found: Uint8Array[] = []
  for (let at = 0; at + 4 <= bytes.length && found.length < 16;) {
    const end = at + 4 + Number(bigEndian(bytes.subarray(at, at + 4)))
    if (end > bytes.length) break
    found.push(bytes.subarray(at + 4, end))
    at = end
  }
  return found
}

export function publicBlob(key: SshKey): Uint8Array {
  if (key.type === 'ed25519') return fields('ssh-ed25519', ed25519.getPublicKey(key.seed))
  if (key.type === 'rsa') return fields('ssh-rsa', key.exponent, key.modulus)
  const { curve, point } = key
  const name = `nistp${curve.name.slice(2)}`
  return fields(
    `ecdsa-sha2-${name}`,
    name,
    joinBytes([Uint8Array.of(4), bytesOf(point.x, curve.bytes), bytesOf(point.y, curve.bytes)]),
  )
}

/** Encodes a private key in OpenSSH's format, unencrypted. */
export function privateKeyText(key: SshKey, comment: string, check: number): string {
  const blob = publicBlob(key)
  const secret =
    key.type === 'rsa'
      ? fields('ssh-rsa', key.modulus, key.exponent, key.secret, inverse(key.primes[1], key.primes[0]), ...key.primes)
      : joinBytes([blob, fields(key.type === 'ec' ? key.secret : joinBytes([key.seed, blob.subarray(-32)]))])
  const section = joinBytes([uint32(check), uint32(check), secret, fields(comment)])
  const padding = Uint8Array.from({ length: -section.length & 7 }, (_, at) => at + 1)
  const whole = joinBytes([magic, fields('none', 'none', ''), uint32(1), fields(blob, joinBytes([section, padding]))])
  const body = encodeBase64(whole).replace(/.{1,70}/g, '$&\n')
  return `-----BEGIN ${privateLabel}-----\n${body}-----END ${privateLabel}-----\n`
}

/** The public key of a private key file in OpenSSH's format or PEM. */
export function publicHalf(text: string): PublicKey | undefined {
  const bytes = pemBlocks(text).find(({ type }) => type === privateLabel)?.bytes
  if (!bytes) {
    const key = parsePrivateKey(text)
    return key && { blob: publicBlob(key), comment: '' }
  }
  const header = readFields(bytes.subarray(magic.length)).slice(0, 3)
  const [blob, section] = readFields(bytes.subarray(magic.length + fields(...header).length + 4))
  if (!blob || !section || !describe(blob)) return undefined
  const isPlain = decodeBytes(header[0]!) === 'none'
  const comment = readFields(section.subarray(8))[{ RSA: 7, ECDSA: 4, ED25519: 3 }[describe(blob)!.kind]]
  return { blob, comment: isPlain && comment ? decodeBytes(comment) : '' }
}

/** The keys in a .pub, authorized_keys or known_hosts file. */
export function publicKeys(text: string): PublicKey[] {
  return text.split(/[\r\n]/).flatMap((line) => {
    const [, before = '', data = '', after] = /^(?!#)(?:(\S+) )?(?:ssh-|ecdsa-)\S+ (\S+) ?(.*)/.exec(line.trim()) ?? []
    const blob = base64Bytes(data)
    return blob && describe(blob) ? { blob, comment: after || before } : []
  })
}

export const publicKeyLine = ({ blob, comment }: PublicKey): string =>
  `${decodeBytes(readFields(blob)[0]!)} ${encodeBase64(blob)}${comment && ` ${comment}`}\n`

export function describe(blob: Uint8Array): { kind: 'RSA' | 'ECDSA' | 'ED25519'; bits: number } | undefined {
  const [type = new Uint8Array(), , modulus] = readFields(blob)
  const name = decodeBytes(type)
  if (name === 'ssh-ed25519') return { kind: 'ED25519', bits: 256 }
  if (name === 'ssh-rsa' && modulus && modulus.length < 4_096)
    return { kind: 'RSA', bits: bigEndian(modulus).toString(2).length }
  return /^ecdsa-sha2-nistp\d{3}$/.test(name) ? { kind: 'ECDSA', bits: Number(name.slice(-3)) } : undefined
}

export const fingerprint = (blob: Uint8Array): string => `SHA256:${encodeBase64(sha256Bytes(blob)).replaceAll('=', '')}`

/** OpenSSH's randomart: a walk on a 17 by 9 grid, steered by the fingerprint's bit pairs. */
export function randomArt(blob: Uint8Array): string {
  const board = Array.from({ length: 9 }, () => new Array<number>(17).fill(0))
  let [x, y] = [8, 4]
  for (const byte of sha256Bytes(blob))
    for (let shift = 0; shift < 8; shift += 2) {
      x = Math.max(0, Math.min(16, x + ((byte >> shift) & 1 ? 1 : -1)))
      y = Math.max(0, Math.min(8, y + ((byte >> shift) & 2 ? 1 : -1)))
      board[y]![x] = Math.min(14, board[y]![x]! + 1)
    }
  board[4]![8] = 15
  board[y]![x] = 16
  const border = (title: string): string => `+${('-'.repeat((17 - title.length) >> 1) + title).padEnd(17, '-')}+\n`
  const rows = board.map((row) => `|${row.map((visits) => ' .o+=*BOX@%&#/^SE'[visits]).join('')}|\n`)
  const { kind, bits } = describe(blob)!
  return border(`[${kind} ${bits}]`) + rows.join('') + border('[SHA256]')
}
