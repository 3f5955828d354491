import { gzipSync } from 'fflate'

/** Compresses without a timestamp, so that equal content has an equal digest. */
export const gzip = (bytes: Uint8Array): Uint8Array => gzipSync(bytes, { mtime: 0, level: 1 })
