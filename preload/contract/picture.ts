/** What a lab keeps of its Application picture. */

/** A lab refuses further corrections. */
export const correctionsMax = 500
export const arrangementsMax = 3

/** The ids of two cards. */
export interface CallEnds {
  readonly from: string
  readonly to: string
}

/**
 * A call has at most one correction.
 * - `added`: drawn, and allowed by a policy draft.
 * - `left-out`: drawn, and not allowed.
 * - `hidden`: neither drawn nor allowed.
 */
export interface Correction extends CallEnds {
  readonly type: 'added' | 'left-out' | 'hidden'
  /** Of an added call. Without it, the call keeps its known ports, or else has those of the server's Services. */
  readonly port?: number | undefined
  readonly protocol?: 'TCP' | 'UDP' | undefined
}

export interface Size {
  readonly width: number
  readonly height: number
}

export interface Point {
  readonly x: number
  readonly y: number
}

/** The measures that all cards share. */
export interface Grid extends Size {
  /** By how much the picture is enlarged. Everything else is in px before that. */
  readonly scale: number
  readonly pitchX: number
  readonly pitchY: number
}

/** A namespace's cells. `x` and `y` are the corner of its first card. */
export interface Block extends Point {
  readonly namespace: string
  readonly columns: number
  readonly rows: number
}

/** The ids of what an arrangement was made for. */
export interface Basis {
  readonly cards: readonly string[]
  readonly lines: readonly string[]
  /** How many of the cards were not folded away. */
  readonly drawn: number
}

export interface StoredArrangement {
  /** In the window's px. */
  readonly room: Size
  readonly grid: Grid
  readonly blocks: readonly Block[]
  /** Also of cards that have gone, which may return. */
  readonly places: readonly (readonly [id: string, place: Point])[]
  readonly outside: Point
  readonly folded: readonly string[]
  readonly basis: Basis
  /** The user has chosen a card or a line in it. */
  readonly isTouched: boolean
}

export interface PictureLook {
  /** For different sizes of the window, the latest first. */
  readonly arrangements: readonly StoredArrangement[]
  readonly colours: readonly (readonly [workload: string, hue: number])[]
}

export interface PictureState {
  readonly corrections: readonly Correction[]
  readonly look?: PictureLook | undefined
}

export interface PictureCalls {
  /** Replaces the call's earlier correction. */
  'picture.correct': { readonly argument: Correction; readonly result: null }
  'picture.takeBack': { readonly argument: CallEnds; readonly result: null }
  /** Ignored unless the lab of this `LabState.generation` is still shown. */
  'picture.keepLook': {
    readonly argument: { readonly generation: number; readonly look: PictureLook }
    readonly result: null
  }
}

export interface PictureStreams {
  'picture.state': { readonly argument: null; readonly event: PictureState }
}

export const withoutCorrection = (all: readonly Correction[], { from, to }: CallEnds): Correction[] =>
  all.filter((each) => each.from !== from || each.to !== to)
