import type { Inode } from '../../../../node/runtime/files/inode.ts'
import type { ProcessContext } from '../../../../node/runtime/processes/program.ts'

/** A file that the expression is evaluated against. */
export interface Candidate {
  readonly path: string
  readonly absolute: string
  readonly inode: Inode
  readonly depth: number
  readonly start: string
}

export type Predicate = (candidate: Candidate) => Promise<boolean> | boolean

/** The options and mutable state of one run of find. */
export interface Search {
  readonly context: ProcessContext
  readonly busybox: boolean
  /** The reference time of `-mtime` and similar tests. */
  readonly startedAt: number
  /** The `-exec … +` commands, with the paths collected for each. */
  readonly batches: { readonly command: readonly string[]; readonly paths: string[] }[]
  followsLinks: boolean
  /** `-H`: only starting points that are links are followed. */
  followsStart: boolean
  sameFileSystem: boolean
  regexType: string
  depthMin: number
  depthMax: number
  depthFirst: boolean
  /** An action in the expression disables the implicit `-print`. */
  hasAction: boolean
  /** Set by `-prune` to skip the contents of the current directory. */
  pruned: boolean
  exitCode: number
}

/** Thrown by `-quit` to stop the traversal. */
export class Quit extends Error {}
