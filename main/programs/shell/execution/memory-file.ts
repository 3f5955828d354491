import { encodeBytes } from '../../../kernel/byte-text.ts'
import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'

/** A read-only in-memory file, used for here-documents. */
export function memoryFile(content: string | Uint8Array): OpenFile {
  let bytes: Uint8Array | undefined = typeof content === 'string' ? encodeBytes(content) : content
  return {
    read: (limit = Infinity) => {
      if (!bytes || bytes.length === 0) return undefined
      const chunk = bytes.subarray(0, limit)
      bytes = chunk.length < bytes.length ? bytes.subarray(chunk.length) : undefined
      return chunk
    },
    write: () => {},
    retain: () => {},
    release: () => {},
  }
}
