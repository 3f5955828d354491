import { createCipheriv, createHmac, randomBytes } from 'node:crypto'
import type { Entropy } from './random.ts'

const blockBytesMin = 64
const blockBytesMax = 4_096

/** A key from the host's entropy. It is all that a replay needs to draw the same values. */
export const newEntropyKey = (): string => randomBytes(32).toString('hex')

/** Expands a key with AES-CTR, so that no value reveals another. */
export function entropyOf(key: string): Entropy {
  return (name) => {
    let cipher: ReturnType<typeof createCipheriv> | undefined
    let block: Buffer | undefined
    let at = 0
    return () => {
      if (!block || at === block.length) {
        cipher ??= createCipheriv('aes-256-ctr', createHmac('sha256', key).update(name).digest(), Buffer.alloc(16))
        // A large lab has thousands of streams, and most of them draw little.
        block = cipher.update(Buffer.alloc(block ? Math.min(2 * block.length, blockBytesMax) : blockBytesMin))
        at = 0
      }
      at += 4
      return block.readInt32LE(at - 4)
    }
  }
}
