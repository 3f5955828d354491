import type { LayerEntry } from '../layers.ts'

export interface LayerLimits {
  readonly bytes: number
  readonly entries: number
}

export type ReadLayer =
  | { readonly entries: readonly LayerEntry[]; readonly unpackedBytes: number }
  | { readonly problem: 'digest' | 'too-large' | 'too-many-entries' }
  | { readonly problem: 'damaged'; readonly message: string }

/** Verifies and unpacks a tar or tar+gzip layer in memory. Never rejects. */
export type LayerReader = (blob: Uint8Array, digest: string, limits: LayerLimits) => Promise<ReadLayer>
