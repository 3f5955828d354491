/** "Recently deleted" holds the work that an action deleted or replaced, so that the action can be undone. */
export const trashLimits = {
  days: 7,
  /** The oldest entries go first. The largest does not count, and the newest is kept whatever its size. */
  bytes: 2 * 1024 ** 3,
  /** The limit on a small disk, such as a browser's storage. */
  diskShare: 1 / 4,
}

export interface TrashEntry {
  readonly id: string
  /** Selects the way back: `lab`, `lab-state`, `checkpoint` and the others of `main/lab/trash-kinds.ts`. */
  readonly kind: string
  /** Such as `Lab "shop" before its reset`. */
  readonly title: string
  /** Wall time, in ms since the epoch. */
  readonly deletedAt: number
  readonly expiresAt: number
  readonly bytes: number
  /** Why it cannot be brought back. */
  readonly problem?: string
}

export interface TrashList {
  /** Newest first. */
  readonly entries: readonly TrashEntry[]
  /** The entries that were removed early to stay within `bytesMax`. Each is listed until it would have expired. */
  readonly dropped: readonly TrashEntry[]
  /** The size limit on this disk. */
  readonly bytesMax: number
}

export interface BroughtBack {
  /** Says what is back, and where. It starts in lower case, and has no full stop. */
  readonly message: string
  /** The lab that it is now, or that it is in. */
  readonly lab?: string
  /** The id of the entry that holds what it replaced. */
  readonly undo?: string | undefined
  /** The id of the lesson or exam that the window had to leave for this, and that it opens again. */
  readonly reopens?: { readonly lesson: string } | { readonly exam: string }
}

export interface TrashCalls {
  'trash.list': { readonly argument: null; readonly result: TrashList }
  /** A `lab-state` replaces its lab's present state, which becomes a new entry. A running lab restarts for that. */
  'trash.bringBack': { readonly argument: { readonly id: string }; readonly result: BroughtBack }
  /** Frees an entry's disk space. This cannot be undone. */
  'trash.erase': { readonly argument: { readonly id: string }; readonly result: null }
}
