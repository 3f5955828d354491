/** The object, file or new manifest that a draft edits. */
export interface DraftSource {
  /** A `file` is in the workspace, and a `node-file` on the first node, unless it is named `machine[ (temporary)]:path`. */
  readonly type: 'object' | 'file' | 'node-file' | 'new'
  /** '' for a new manifest, which belongs to no lab. */
  readonly lab: string
  readonly name: string
}

export interface Draft extends DraftSource {
  /** The text that the edit started from. */
  readonly base: string
  readonly text: string
}

export interface KeptDraft extends Draft {
  /** It may hold a secret of a real cluster. So it is not on disk, and lasts only until Orrery quits. */
  readonly isInMemory?: boolean
}

/** A draft travels in one frame, and a browser's connection is closed for a frame above 4 MiB. */
const draftBytesMax = 4_000_000

export const isTooLarge = (draft: Draft): boolean =>
  new TextEncoder().encode(JSON.stringify(draft)).length > draftBytesMax

export const draftKey = ({ type, lab, name }: DraftSource): string => `${type}:${lab}:${name}`

export interface DraftCalls {
  'drafts.write': { readonly argument: Draft; readonly result: null }
  /** Moves a draft to Recently deleted, unless it is only in memory. */
  'drafts.discard': { readonly argument: DraftSource; readonly result: null }
  /** For a draft that was applied or saved. */
  'drafts.remove': { readonly argument: DraftSource; readonly result: null }
}

export type DraftEvent =
  | { readonly type: 'all'; readonly drafts: readonly KeptDraft[] }
  | { readonly type: 'written'; readonly draft: KeptDraft }
  | { readonly type: 'removed'; readonly source: DraftSource }

export interface DraftStreams {
  /** Emits the drafts of all labs immediately, then each change, before the call that made it resolves. */
  'drafts.changes': { readonly argument: null; readonly event: DraftEvent }
}
