/** The part of `node:zlib` that a lab uses, on the simulation's own bounded readers. */
import { inflate, readGzip, type GzipProblem } from '../../programs/coreutils/archives/gzip.ts'

export { crc32 } from '../../programs/coreutils/archives/gzip.ts'

interface Options {
  readonly maxOutputLength?: number
  /** `Z_SYNC_FLUSH` accepts truncated input. */
  readonly finishFlush?: number
  readonly info?: boolean
}

export const constants = { Z_SYNC_FLUSH: 2 } as const

const zlibHeaderBytes = 2
const zlibTrailerBytes = 4

function failure(problem: GzipProblem): Error {
  if (problem === 'too-large')
    return Object.assign(new RangeError('the output is too large'), { code: 'ERR_BUFFER_TOO_LARGE' })
  if (problem === 'truncated') return Object.assign(new Error('unexpected end of file'), { code: 'Z_BUF_ERROR' })
  return Object.assign(new Error('invalid compressed data'), { code: 'Z_DATA_ERROR' })
}

export function gunzipSync(packed: Uint8Array, { maxOutputLength = Infinity, finishFlush }: Options = {}): Buffer {
  const { bytes, problem } = readGzip(packed, maxOutputLength)
  if (problem && !(problem === 'truncated' && finishFlush === constants.Z_SYNC_FLUSH)) throw failure(problem)
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}

export function gunzip(
  packed: Uint8Array,
  options: Options,
  done: (error: Error | null, bytes?: Buffer) => void,
): void {
  Promise.resolve()
    .then(() => gunzipSync(packed, options))
    .then((bytes) => done(null, bytes), done)
}

/** Does not verify the Adler-32 checksum: its caller only measures a Git pack, which has a checksum of its own. */
export function inflateSync(
  packed: Uint8Array,
  { maxOutputLength = Infinity, info }: Options = {},
): Buffer | { buffer: Buffer; engine: { bytesWritten: number } } {
  const [method = 0, flags = 0] = packed
  if ((method & 0x0f) !== 8 || (method * 256 + flags) % 31 !== 0) throw failure('format')
  const { bytes, problem, consumed } = inflate(packed.subarray(zlibHeaderBytes), maxOutputLength)
  const bytesWritten = zlibHeaderBytes + consumed + zlibTrailerBytes
  if (problem || bytesWritten > packed.length) throw failure(problem ?? 'truncated')
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  return info ? { buffer, engine: { bytesWritten } } : buffer
}
