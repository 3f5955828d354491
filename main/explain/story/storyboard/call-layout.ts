/** Lays out a call's picture, in pixels. */
import type { CallArrow, CallBox, CallParty, CallPicture } from '../../../../preload/contract/call-picture.ts'
import { markRadius, type Box, type Label } from './drawing.ts'
import { fontSize, textWidth } from './text-width.ts'
import { wrap } from './wrap.ts'

/** `line` is the index of the text that it is part of. */
type Line = Label & { readonly line: number }

export interface CallDrawing {
  readonly width: number
  readonly height: number
  /** Where the parties' lines end. */
  readonly bottom: number
  readonly parties: readonly (Box & { readonly party: CallParty; readonly labels: readonly Line[] })[]
  readonly boxes: readonly (Box & { readonly box: CallBox; readonly labels: readonly Line[] })[]
  readonly arrows: readonly {
    readonly arrow: CallArrow
    readonly from: number
    readonly to: number
    readonly y: number
    readonly label: Label
  }[]
  readonly notes: readonly Label[]
}

const margin = 12
const column = { min: 132, max: 280, gap: 10 }
const lineHeight = 16
const padding = 5
const boxTextMax = 340
/** The part of the picture's width that a box's text leaves for the margins, the mark and the box's padding. */
const boxTextInset = 90
/** The width of a monospace character, as a share of the font size. */
const monoWidthEm = 0.61
const headWidthMax = 230
const gap = { min: 2, max: 16 }

const monoWidth = (text: string): number => Math.ceil([...text].length * fontSize * monoWidthEm)
const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))

/** A line may break after a space or a name's punctuation. */
const breaks = /(?<=[ /-]|[a-z]\.)/
const linesOf = (text: string, width: number, isBold = false): string[] =>
  wrap(text, width, (part) => textWidth(part, isBold), breaks)

/** Stacks lines of text below `top`. Unlike other labels, these have their centre at `x`. */
const stacked = (lines: readonly string[], x: number, top: number): Label[] =>
  lines.map((text, index) => ({ text, x, y: top + padding + (index + 0.5) * lineHeight, width: textWidth(text) }))

/** The picture's width, and the columns of its parties. */
interface Columns {
  readonly width: number
  /** The distance between two parties. */
  readonly pitch: number
  centreOf(party: number): number
}

function columnsOf(count: number, room: number): Columns {
  const pitch = clamp((room - 2 * margin) / count, column.min, column.max)
  const width = Math.max(room, Math.ceil(pitch * count) + 2 * margin)
  return { width, pitch, centreOf: (party) => Math.round(width / 2 + (party + 0.5 - count / 2) * pitch) }
}

/** Draws the parties' heads, all with the same height. */
function drawParties(parties: readonly CallParty[], { pitch, centreOf }: Columns): CallDrawing['parties'] {
  const width = Math.min(pitch - column.gap, headWidthMax)
  const heads = parties.map((party) => {
    const titles = linesOf(party.title, width - 8, true)
    return { party, titleCount: titles.length, lines: [...titles, ...linesOf(party.detail, width - 8)] }
  })
  const height = Math.max(...heads.map(({ lines }) => lines.length)) * lineHeight + 2 * padding
  return heads.map(({ party, titleCount, lines }, index) => {
    const top = (height - lines.length * lineHeight) / 2
    const labels = stacked(lines, centreOf(index), top).map((label, at) => ({
      ...label,
      line: at < titleCount ? 0 : 1,
    }))
    return { party, x: centreOf(index) - width / 2, y: padding, width, height, labels }
  })
}

function drawBox(box: CallBox, y: number, columns: Columns): CallDrawing['boxes'][number] {
  const textRoom = Math.min(boxTextMax, columns.width - boxTextInset)
  const lines = box.lines.flatMap((text, line) => linesOf(text, textRoom).map((part) => ({ part, line })))
  const parts = lines.map(({ part }) => part)
  const width = Math.max(...parts.map((part) => textWidth(part))) + 2 * markRadius + 12
  const x = clamp(columns.centreOf(box.party) - width / 2, margin + markRadius, columns.width - margin - width)
  const labels = stacked(parts, x + width / 2 + 2, y).map((label, at) => ({ ...label, line: lines[at]!.line }))
  return { box, x, y, width, height: lines.length * lineHeight + 2 * padding, labels }
}

/** Cuts the middle out of a text that is wider than the picture. */
function arrowText({ text }: CallArrow, { width }: Columns): string {
  const most = Math.floor((width - 2 * margin) / (fontSize * monoWidthEm))
  return text.length > most ? `${text.slice(0, most - 25)}…${text.slice(-24)}` : text
}

/** Tells whether two replies can share a line, because each text fits between its own two parties. */
function areSideBySide(previous: CallPicture['rows'][number] | undefined, arrow: CallArrow, columns: Columns): boolean {
  if (previous?.type !== 'reply' || arrow.type !== 'reply') return false
  return [previous, arrow].every((each) => monoWidth(arrowText(each, columns)) < columns.pitch - 8)
}

function drawArrow(arrow: CallArrow, y: number, columns: Columns): CallDrawing['arrows'][number] {
  const [from, to] = [columns.centreOf(arrow.from), columns.centreOf(arrow.to)]
  const text = arrowText(arrow, columns)
  const width = monoWidth(text)
  const x = clamp((from + to) / 2, margin + width / 2, columns.width - margin - width / 2)
  return { arrow, from, to, y, label: { text, x, y: y - 11, width } }
}

function draw(picture: CallPicture, room: number, rowGap: number): CallDrawing {
  const columns = columnsOf(picture.parties.length, room)
  const parties = drawParties(picture.parties, columns)
  const boxes: CallDrawing['boxes'][number][] = []
  const arrows: CallDrawing['arrows'][number][] = []
  let y = padding + Math.max(...parties.map(({ height }) => height))
  for (const [index, row] of picture.rows.entries()) {
    y += rowGap
    if (row.type === 'box') {
      const box = drawBox(row, y, columns)
      boxes.push(box)
      y += box.height
    } else {
      y += areSideBySide(picture.rows[index - 1], row, columns) ? 2 : lineHeight + 2
      arrows.push(drawArrow(row, y, columns))
      y += 4
    }
  }
  const { width } = columns
  const noteLines = picture.notes.flatMap((note) => linesOf(note, width - 2 * margin))
  const notes = stacked(noteLines, margin, y + 2)
  const height = y + notes.length * lineHeight + 2 * padding
  return { width, height, bottom: y + padding, parties, boxes, arrows, notes }
}

/** Lays out a call, and spreads its rows to fill the height. A picture that needs more room takes it. */
export function layOutCall(
  picture: CallPicture,
  room: { readonly width: number; readonly height: number },
): CallDrawing {
  const spare = (room.height - draw(picture, room.width, 0).height) / picture.rows.length
  return draw(picture, room.width, Math.floor(clamp(spare, gap.min, gap.max)))
}
