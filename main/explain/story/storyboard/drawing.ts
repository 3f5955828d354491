/** The shapes of a storyboard, in pixels. */
import type { BoardRow, BoardState, Tone } from '../../../../preload/contract/storyboard.ts'

export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** `x` is its left edge, and `y` its middle. */
export interface Label {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly text: string
}

export type Point = readonly [x: number, y: number]

export interface DrawnState extends Box {
  readonly key: string
  readonly tone: Tone
  /** Its longest text, for a tooltip and a screen reader. */
  readonly title: string
  readonly label: Label | undefined
}

export interface DrawnRow {
  readonly row: BoardRow
  readonly y: number
  readonly label: Label
  readonly states: readonly DrawnState[]
}

export interface DrawnMark {
  readonly chapter: string
  readonly number: number
  readonly title: string
  readonly failed: boolean
  readonly x: number
  readonly y: number
}

export interface DrawnArrow {
  readonly key: string
  readonly isLit: boolean
  /** It is interrupted where it would cross a word or a number. The last line ends in its head. */
  readonly lines: readonly (readonly Point[])[]
}

export interface DrawnSpan extends Box {
  readonly key: string
  readonly label: Label | undefined
}

export interface Drawing {
  readonly width: number
  readonly height: number
  readonly rows: readonly DrawnRow[]
  readonly marks: readonly DrawnMark[]
  readonly spans: readonly DrawnSpan[]
  readonly arrows: readonly DrawnArrow[]
  /** What the chosen chapter's actor saw. */
  readonly saw: Label | undefined
  /** The number of what is still to come. */
  readonly next: Pick<DrawnMark, 'number' | 'x' | 'y'> | undefined
  /** The line between the past and that, interrupted at words. */
  readonly now: DrawnArrow['lines']
  /** Each has a tick at `at`. */
  readonly times: readonly (Label & { readonly at: number })[]
}

export const markRadius = 11
export const labelHeight = 16

export const boxOf = ({ x, y, width }: Label): Box => ({ x, y: y - labelHeight / 2, width, height: labelHeight })
export const markBox = ({ x, y }: Pick<DrawnMark, 'x' | 'y'>): Box => ({
  x: x - markRadius,
  y: y - markRadius,
  width: 2 * markRadius,
  height: 2 * markRadius,
})

export const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Whether a reader could have seen it. */
export const isLasting = ({ from = -Infinity, until = Infinity }: BoardState): boolean => until - from >= 2_000
