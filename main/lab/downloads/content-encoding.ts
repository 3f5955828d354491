import { promisify } from 'node:util'
import { brotliDecompress, gunzip, inflate, inflateRaw } from 'node:zlib'
import type { ContentCoding } from '../../kernel/downloads.ts'
import type { StoredResponse } from './cache.ts'
import { tooLargeRefusal } from './exchange.ts'
import { Refusal } from './refusal.ts'

type Decoder = (bytes: Uint8Array, options: { readonly maxOutputLength: number }) => Promise<Uint8Array>

const hasZlibHeader = ([method = 0, flags = 0]: Uint8Array): boolean =>
  (method & 0x0f) === 8 && (method * 256 + flags) % 31 === 0

const decoders = new Map<string, Decoder>([
  ['gzip', promisify(gunzip)],
  // Some servers omit the zlib wrapper, and clients accept that.
  ['deflate', (bytes, options) => promisify(hasZlibHeader(bytes) ? inflate : inflateRaw)(bytes, options)],
  ['br', promisify(brotliDecompress)],
])
const codingsMax = 5

/** The decoded body, or the body as sent if it has a coding that the client does not decode. Throws a Refusal. */
export async function decodedBody(
  { headers, body }: StoredResponse,
  decoded: readonly ContentCoding[],
  origin: string,
  bytesMax: number,
): Promise<Uint8Array> {
  const codings = (headers['content-encoding'] ?? '')
    .split(',')
    .map((coding) => coding.trim().toLowerCase().replace('x-gzip', 'gzip'))
    .filter((coding) => coding !== '' && coding !== 'identity')
  if (body.length === 0 || !codings.every((coding) => decoded.some((each) => each === coding))) return body
  if (codings.length > codingsMax)
    throw new Refusal('unsupported', origin, `${origin} compressed its response over ${codingsMax} times`)
  for (const coding of codings.reverse()) {
    const decode = decoders.get(coding)
    if (!decode) {
      const remedy = 'download it on this computer and put it in the workspace folder'
      throw new Refusal('unsupported', origin, `Content-Encoding: ${coding} is not simulated; ${remedy}`)
    }
    try {
      // A copy, because a small Buffer shares its memory with others.
      body = new Uint8Array(await decode(body, { maxOutputLength: Math.max(1, bytesMax) }))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') throw tooLargeRefusal(origin, bytesMax)
      throw new Refusal('truncated', origin, `${origin} sent damaged or incomplete ${coding} content; try again`)
    }
  }
  return body
}
