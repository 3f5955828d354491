/** What one run of a container sees of its files. Only a running lab has this. */
import type { RecordedRefusal } from '../../../main/api/machinery/refusal.ts'
import type { PodInteriorQuery } from './pod-interior.ts'

export const fileLimits = { bytes: 65_536, lines: 2_000, entries: 100, changedDirectories: 30 } as const

/** `runtime` is what the container runtime mounts by itself, such as /proc and /etc/hosts. */
export type Layer = 'image' | 'written' | 'volume' | 'runtime'

/** The first few of a directory's names. */
export interface Names {
  readonly first: readonly string[]
  readonly count: number
}

export interface SeenMount {
  /** As the pod's spec has it. */
  readonly mountPath: string
  /** With the image's links resolved. */
  readonly path: string
  readonly isReadOnly: boolean
  /** Absent for a single file, and for a volume that the node no longer has. */
  readonly holds?: Names | undefined
  readonly isGone: boolean
  /** What the image has there. */
  readonly hides: Names
}

/** How a directory outside the volumes differs from the image's. */
export interface ChangedDirectory {
  readonly path: string
  readonly written: Names
  readonly removed: Names
  /** The latest time among `written`. */
  readonly at: number
}

export interface PlacedRefusal {
  readonly refusal: RecordedRefusal
  /** Where the file is that stood in the way. */
  readonly layer?: Layer | undefined
}

export interface ContainerFiles {
  /** Absent while it runs. */
  readonly exitCode?: number | undefined
  readonly hasPrevious: boolean
  readonly image: string
  /** Orrery lacks the image's own files. */
  readonly isPlaceholder: boolean
  readonly uid: number
  readonly isReadOnly: boolean
  /** The run has ended, and had written more than Orrery keeps. */
  readonly hasLostWrites: boolean
  readonly mounts: readonly SeenMount[]
  readonly changes: readonly ChangedDirectory[]
  readonly changesLeftOut: number
  /** The oldest is first. */
  readonly refusals: readonly PlacedRefusal[]
}

export interface FileEntry {
  readonly name: string
  /** Of a link, that of its target. */
  readonly type: 'directory' | 'file' | 'program' | 'generated' | 'special' | 'broken-link'
  readonly layer: Layer
  readonly target?: string | undefined
  readonly bytes?: number | undefined
  readonly mode: number
  readonly uid: number
  readonly gid: number
}

export interface FileText {
  /** Absent for a binary file. */
  readonly text?: string | undefined
  readonly isCut: boolean
  /** Absent for UTF-8 without a byte order mark. Bytes that are not UTF-8 are read as Windows-1252. */
  readonly encoding?: 'utf-8-bom' | 'utf-16' | 'windows-1252' | undefined
  /** Absent for LF. */
  readonly lineEnd?: 'CRLF' | 'CR' | undefined
  /** Whether or not they are masked in `text`. */
  readonly hasSecrets: boolean
}

export interface PathContents {
  readonly entry: FileEntry
  /** A page of the names that match. Absent for a directory that the kernel generates. */
  readonly listing?: { readonly entries: readonly FileEntry[]; readonly count: number } | undefined
  readonly content?: FileText | undefined
  /** A command that reads the same, or why none would work. */
  readonly command: { readonly line: string } | { readonly obstacle: 'ended' | 'kubelet' | 'permission' | 'tools' }
}

export interface RunQuery extends PodInteriorQuery {
  readonly container: string
  readonly isPrevious: boolean
}

export interface FilesQuery extends RunQuery {
  /** With `shown`, the lab still leaves them out if a lesson hides diagnoses. `requested` is Show diagnosis. */
  readonly refusals: 'shown' | 'requested' | 'hidden'
}

export interface PathQuery extends RunQuery {
  readonly path: string
  /** Lists a directory from this entry on. Without it, a directory only has its count. */
  readonly from?: number | undefined
  /** A part of the names to list. */
  readonly filter?: string | undefined
  readonly showsSecrets?: boolean | undefined
}

/** Both are sent again when they differ. Null means that the node has no such run, or the run no such path. */
export interface ContainerFileStreams {
  'observe.files': { readonly argument: FilesQuery; readonly event: ContainerFiles | null }
  'observe.path': { readonly argument: PathQuery; readonly event: PathContents | null }
}
