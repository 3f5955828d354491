import type { FileSummary } from '../../../preload/contract/files.ts'
import type { ReplayFile } from '../../../preload/contract/replay-file.ts'

export type FileSource =
  | {
      /** Absolute. */
      readonly paths: readonly string[]
      /** Paths outside them that the user has allowed to be read. */
      readonly allowed?: readonly string[]
      /** A browser sent them, so a file has lost its folder. */
      readonly isUpload?: boolean
    }
  | { readonly text: string; readonly name: string }

export interface ReadRequest {
  readonly source: FileSource
  /** The cluster's, which a chart's templates can read. */
  readonly kubernetesVersion: string
}

/** What a file turned out to be. `path` and `archive` are not for the window. */
export type FileContents =
  | { readonly summary: FileSummary; readonly path?: string; readonly archive?: Uint8Array }
  | { readonly replay: ReplayFile }

export const refused = (...problems: readonly string[]): FileContents => ({ summary: { type: 'refused', problems } })
