/** A call as a sequence diagram: a column for each party, and time running down. */
import type { Prose } from '../../main/text/marked-text.ts'
import type { ObjectId } from './api-object.ts'
import type { ShownFinding } from './finding.ts'

export interface CallParty {
  readonly type: 'client' | 'rule' | 'proxy' | 'server'
  readonly title: string
  readonly detail: string
  readonly object?: ObjectId | undefined
}

/** `from`, `to` and `party` are indexes of parties. */
export interface CallArrow {
  readonly type: 'request' | 'reply'
  readonly from: number
  readonly to: number
  readonly text: string
  readonly failed: boolean
  /** The key of the chapter whose decision sent it. */
  readonly chapter?: string | undefined
}

export interface CallBox {
  readonly type: 'box'
  readonly party: number
  readonly chapter: string
  readonly number: number
  /** What was decided, and then its details. */
  readonly lines: readonly string[]
  readonly failed: boolean
  /** It is the first that differs from a call that worked. Its last line says how. */
  readonly differs: boolean
}

export interface CallPicture {
  readonly parties: readonly CallParty[]
  readonly rows: readonly (CallArrow | CallBox)[]
  /** What the picture leaves out. */
  readonly notes: readonly string[]
}

/** The story of a call. */
export interface CallView {
  /** Absent while a lesson hides diagnoses. */
  readonly picture: CallPicture | undefined
  /** The key of the chapter that decided what the client got. */
  readonly deciding: string | undefined
  /** What the outcome says of the cause. Absent unless the diagnosis explains the call. */
  readonly finding?: ShownFinding | undefined
  /** Each different way that the command's calls took. */
  readonly ways: readonly { readonly title: string; readonly count: number; readonly failed: boolean }[]
  /** The index of the one that is told. */
  readonly way: number
}

/** What a call would do. Nothing was sent. */
export interface CallPreview {
  readonly title: string
  readonly sentence: Prose
  readonly finding?: ShownFinding | undefined
  readonly picture: CallPicture
}
