import type { FileSummary } from '../../../preload/contract/files.ts'
import type { ReplayFile } from '../../../preload/contract/replay-file.ts'
import type { Backup } from '../lessons/backup/format.ts'

export type FileSource =
  | {
      /** Absolute. */
      readonly paths: readonly string[]
      /** Paths outside them that the user has allowed to be read. */
      readonly allowed?: readonly string[]
      /** A browser sent them, so a file has lost its folder. */
      readonly isUpload?: boolean
      /** The user has asked for a class's results, so the paths are nothing else. */
      readonly areResults?: boolean
      /** The path is the folder into which a zip archive was unpacked. */
      readonly isUnzipped?: boolean
      /** The namespace of a chart's release. */
      readonly namespace?: string
    }
  | { readonly text: string; readonly name: string }

export interface ReadRequest {
  readonly source: FileSource
  /** The cluster's, which a chart's templates can read. */
  readonly kubernetesVersion: string
}

export interface UnzippedFile {
  /** Separated by slashes. */
  readonly path: string
  readonly bytes: Uint8Array
}

/** What a file turned out to be. Only the summary is for the window. */
export type FileContents =
  | { readonly summary: FileSummary; readonly path?: string; readonly archive?: Uint8Array; readonly lessonId?: string }
  | { readonly summary: FileSummary; readonly backup: Backup }
  /** To be written to a folder, and read from there. */
  | { readonly unzipped: readonly UnzippedFile[] }
  | { readonly replay: ReplayFile }

export const refused = (...problems: readonly string[]): FileContents => ({ summary: { type: 'refused', problems } })
