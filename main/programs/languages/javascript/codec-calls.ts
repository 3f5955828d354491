import { hmac } from '@noble/hashes/hmac.js'
import { md5, sha1 } from '@noble/hashes/legacy.js'
import { pbkdf2 } from '@noble/hashes/pbkdf2.js'
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex, type CHash } from '@noble/hashes/utils.js'
import { deflateSync, gzipSync, Inflate, Unzlib, zlibSync, type DeflateOptions } from 'fflate/browser'
import { joinBytes } from '../../../kernel/bytes.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { isGzip, readGzip } from '../../coreutils/archives/gzip.ts'

export type Format = 'gzip' | 'zlib' | 'raw'

const hashes = new Map<string, CHash>(Object.entries({ md5, sha1, sha224, sha256, sha384, sha512 }))
const expandedMax = 32 * 1_048_576
/** Deflate expands at most 1,032 times, so one piece cannot pass the limit by much. */
const pieceBytes = 1024

const failure = (message: string, fields: object): Error => Object.assign(new Error(message), fields)

function expand(format: Format, bytes: Uint8Array): Uint8Array | undefined {
  const truncated = (): Error => failure('unexpected end of file', { errno: -5, code: 'Z_BUF_ERROR' })
  const damaged = (message: string): Error => failure(message, { errno: -3, code: 'Z_DATA_ERROR' })
  if (bytes.length === 0) throw truncated()
  if (format === 'gzip') {
    const { bytes: expanded, problem } = readGzip(bytes, expandedMax)
    if (!problem || problem === 'trailing-garbage') return expanded
    if (problem === 'too-large') return undefined
    throw problem === 'truncated'
      ? truncated()
      : damaged(isGzip(bytes) ? 'incorrect data check' : 'incorrect header check')
  }
  const parts: Uint8Array[] = []
  let length = 0
  const reader = new (format === 'zlib' ? Unzlib : Inflate)((part) => {
    length += part.length
    parts.push(part)
  })
  try {
    for (let at = 0; at < bytes.length && length <= expandedMax; at += pieceBytes)
      reader.push(bytes.subarray(at, at + pieceBytes), at + pieceBytes >= bytes.length)
  } catch (error) {
    const { message } = error as Error
    throw message === 'unexpected EOF'
      ? truncated()
      : damaged(message.replace('invalid zlib data', 'incorrect header check'))
  }
  return length > expandedMax ? undefined : joinBytes(parts)
}

/** The host calls for `crypto` and `zlib`. Each charges the time that Node needs, and that which the host does. */
export function codecCalls(context: ProcessContext) {
  const charge = (nodeMs: number): void => context.charge(nodeMs, nodeMs * 5)
  const digest = (name: string, data: Uint8Array, key?: Uint8Array): Uint8Array => {
    charge(data.length / 500_000)
    return key ? hmac(hashes.get(name)!, key, data) : hashes.get(name)!(data)
  }
  return {
    hashNames: () => [...hashes.keys()],
    digest,
    /** Express hashes each response for its ETag, and the engine is slow to encode the result. */
    digestText: (encoding: 'hex' | 'base64', ...given: Parameters<typeof digest>) =>
      encoding === 'hex' ? bytesToHex(digest(...given)) : btoa(String.fromCharCode(...digest(...given))),
    pbkdf2: (name: string, password: Uint8Array, salt: Uint8Array, rounds: number, length: number) => {
      const hash = hashes.get(name)!
      charge((rounds * Math.ceil(length / hash.outputLen)) / 2_000)
      return pbkdf2(hash, password, salt, { c: rounds, dkLen: length })
    },
    randomBytes: (length: number) => {
      charge(length / 100_000)
      return new Uint8Array(length).map(() => context.random.float() * 256)
    },
    randomUuid: () => context.random.uuid(),
    compress: (format: Format, bytes: Uint8Array, level: number) => {
      charge(bytes.length / 50_000)
      const options = { level: level as DeflateOptions['level'], mtime: 0 }
      return { gzip: gzipSync, zlib: zlibSync, raw: deflateSync }[format](bytes, options)
    },
    /** Returns undefined past the limit. */
    expand: (format: Format, bytes: Uint8Array) => {
      const expanded = expand(format, bytes)
      charge((expanded?.length ?? expandedMax) / 200_000)
      return expanded
    },
  }
}
