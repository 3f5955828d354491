/** Lays a storyboard out. No word is cut, covered or crossed: one that has no room is left to its tooltip. */
import type {
  BoardMark,
  BoardPoint,
  BoardRow,
  BoardState,
  Storyboard,
  Texts,
} from '../../../../preload/contract/storyboard.ts'
import { lengthText } from '../../../text/time.ts'
import { around, strokeBox } from './arrows.ts'
import { columnsOf, type Need } from './columns.ts'
import {
  boxOf,
  isLasting,
  markBox,
  markRadius,
  overlap,
  type Drawing,
  type DrawnArrow,
  type DrawnMark,
  type DrawnRow,
  type DrawnSpan,
  type DrawnState,
  type Label,
  type Point,
} from './drawing.ts'
import { fitting, textWidth } from './text-width.ts'

/** Something that a timer will do. */
export interface Upcoming {
  readonly row: string | undefined
  /** Its state afterwards: `evicted`. */
  readonly state: string
  /** `in 1:48` */
  readonly when: string
  /** Names the wait until then. */
  readonly wait?: string | undefined
  /** The number that its chapter will have. */
  readonly number?: number | undefined
}

export interface LayoutOptions {
  /** The room. A drawing that needs more is larger. */
  readonly width: number
  readonly height: number
  /** The key of the chapter whose arrows are lit. */
  readonly chosen?: string | undefined
  readonly upcoming?: Upcoming | undefined
  /** The axis' words for an instant. By default, the time since the start. */
  readonly timeText?: ((time: number) => string) | undefined
}

const margin = 8
const indent = 14
const labelsMax = 200
const headHeight = 26
const axisHeight = 26
/** The first that fits is used. A lane is above a row with a number, for its arrow and that arrow's words. */
const spacings = [
  { barHeight: 26, laneHeight: 30, gap: 10, childGap: 5 },
  { barHeight: 24, laneHeight: 26, gap: 7, childGap: 3 },
  { barHeight: 22, laneHeight: 23, gap: 4, childGap: 2 },
] as const
type Spacing = (typeof spacings)[number]
const padding = 7
const timesGap = 24
const longGapMs = 10_000
const longGapsMax = 3
const markPadding = markRadius + 5
/** As a time, the instant of what is still to come. */
const future = Number.MAX_SAFE_INTEGER
const present = future - 1

const widthsOf = (texts: Texts, extra: number): number[] => texts.map((text) => textWidth(text) + extra).reverse()

/** Adds where an object was gone, and what is still to come. */
export function withEnds(board: Storyboard, upcoming?: Upcoming): readonly BoardRow[] {
  return board.rows.map((row) => {
    const states = row.states.flatMap((state, index): BoardState[] => {
      const next = row.states[index + 1]
      if (state.until !== next?.from)
        return [state, { from: state.until, until: next?.from, texts: ['deleted'], tone: 'gone' }]
      if (next || row.key !== upcoming?.row) return [state]
      return [
        { ...state, until: future },
        { from: future, texts: [upcoming.state], tone: 'future' },
      ]
    })
    return { ...row, states }
  })
}

/** The wait that goes on ends with what is to come. */
function untilUpcoming(board: Storyboard, { wait }: Upcoming): Storyboard {
  const spans = board.spans.map((span) =>
    span.until === undefined ? { ...span, until: future, texts: wait ? [wait] : span.texts } : span,
  )
  return { ...board, spans }
}

/** The instants of a board, in order. The first and the last stand for its edges. */
function instantsOf({ marks, spans }: Storyboard, rows: readonly BoardRow[]): number[] {
  const stretches = [...rows.flatMap(({ states }) => states), ...spans]
  const points = marks.flatMap((mark) => [mark, ...mark.effects, ...(mark.cause ? [mark.cause] : [])])
  const times = [...stretches.flatMap(({ from, until }) => [from, until]), ...points.map(({ time }) => time)]
  if (times.includes(future)) times.push(present)
  return [-Infinity, ...[...new Set(times.flatMap((time) => time ?? []))].sort((a, b) => a - b), Infinity]
}

/** Pairs of instants between which nothing happened for long, the longest first. */
function longGaps(instants: readonly number[]): (readonly [number, number])[] {
  return instants
    .slice(2)
    .map((time, index) => [instants[index + 1]!, time] as const)
    .filter(([from, to]) => to < present && to - from >= longGapMs)
    .sort(([a, b], [c, d]) => d - c - (b - a))
    .slice(0, longGapsMax)
}

function needsOf(
  { marks, spans }: Storyboard,
  rows: readonly BoardRow[],
  instants: readonly number[],
  indexOf: (time: number) => number,
): Need[] {
  const need = (from: number, to: number, widths: readonly number[], rank: number): Need => ({
    from: indexOf(from),
    to: indexOf(to),
    widths,
    rank,
  })
  const inOrder = marks.toSorted((a, b) => a.time - b.time)
  const needs = inOrder.flatMap(({ row, time }, index) => {
    const before = inOrder.slice(0, index)
    const [previous, onRow] = [before.at(-1), before.findLast((each) => each.row === row)]
    return [
      need(previous?.time ?? -Infinity, time, previous ? [8, 2 * markRadius + 6] : [markPadding], 0.5),
      ...(onRow ? [need(onRow.time, time, [2 * markRadius + 3], 0)] : []),
      need(time, Infinity, [markPadding], 0),
    ]
  })
  // What comes much later must not stand beside what came before it.
  for (const [from, to] of longGaps(instants)) needs.push(need(from, to, [6, 30, 70], 0))
  const hasFuture = rows.some(({ states }) => states.at(-1)?.from === future)
  const repetitions = spans.filter(({ repeats }) => repeats)
  for (const { from = -Infinity, until = Infinity, texts, repeats } of spans) {
    const widths = widthsOf(texts, 2 * padding + (repeats ? 2 * markPadding : markRadius))
    // A pause's shortest text is only its length, so its name comes early too.
    const isPause = !repeats && Number.isFinite(until - from)
    needs.push(need(from, until, [repeats ? 2 * markPadding : 8, ...widths], isPause ? -1.9 : -1))
  }
  for (const { key, states } of rows) {
    const own = inOrder.filter(({ row }) => row === key).map(({ time }) => time)
    if (states.at(-1)?.from === future) own.push(future)
    for (const state of states) {
      const { from = -Infinity, texts, tone } = state
      // What holds now is written before the line that marks the present.
      const until = Math.min(state.until ?? Infinity, hasFuture && from < present ? present : Infinity)
      const begin = own.findLast((time) => time >= from && time < until) ?? from
      const extra = [begin, until].reduce((sum, time) => sum + (own.includes(time) ? markPadding : padding), 2)
      const isPassing = (tone === 'pending' || tone === 'ending') && !own.includes(from)
      // The first round shows how it goes, so it gets its words before the rounds that repeat it.
      const isRepeated = repetitions.some((span) => from >= span.from! && from < span.until!)
      const usual = isPassing ? (isRepeated ? 5 : 2) : own.includes(from) ? 1 : isRepeated ? 2.5 : 1.5
      const rank = isLasting(state) || tone === 'failed' || tone === 'gone' ? 0 : usual
      const widths = widthsOf(texts, extra)
      // A long failure gets its room where it lasted, and not under the repair in its last moments.
      const isLongFailure = tone === 'failed' && isLasting({ ...state, from: begin })
      const end = isLongFailure
        ? instants.find((time) => time > begin && !isLasting({ ...state, from: time, until }))
        : until
      needs.push(need(begin, end ?? until, [6, ...widths], rank))
      // Before anything else, such a failure, a numbered state that lasts and each row's last state get their shortest words.
      if (state === states.at(-1)) needs.push(need(begin, until, [6, widths[0]!], -2))
      else if (isLongFailure || (isLasting(state) && own.includes(from)))
        needs.push(need(begin, end ?? until, [6, widths[0]!], -1.5))
    }
  }
  return needs
}

/** The middle of each row. Rows spread out if there is room, and close up if there is none. */
function rowPlaces(rows: readonly BoardRow[], marks: readonly BoardMark[], height: number): [number[], Spacing] {
  const isLane = (row: BoardRow): boolean =>
    marks.some((mark) => mark.row === row.key && (mark.cause || mark.saw.length > 0))
  const gapsOf = ({ laneHeight, gap, childGap }: Spacing): number[] =>
    rows.map((row, index) => (isLane(row) ? laneHeight : index === 0 ? 0 : row.isChild ? childGap : gap))
  const leastOf = (spacing: Spacing): number =>
    gapsOf(spacing).reduce((sum, gap) => sum + gap + spacing.barHeight, headHeight + axisHeight + 2 * margin)
  // A frame that takes the drawing's own height offers a pixel less.
  const spacing = spacings.find((each) => height <= 0 || leastOf(each) <= height + 1) ?? spacings[2]
  const { barHeight } = spacing
  const extra = Math.max(0, Math.min(16, (height - leastOf(spacing)) / rows.length))
  let y = margin + headHeight - barHeight / 2
  const places = gapsOf(spacing).map((gap, index) =>
    Math.round((y += gap + barHeight + (rows[index]!.isChild ? extra / 2 : extra))),
  )
  return [places, spacing]
}

/** The longest text that fits between the obstacles, at the left of the first such place. */
function placed(
  texts: Texts,
  y: number,
  from: number,
  to: number,
  obstacles: readonly (readonly [number, number])[],
): Label | undefined {
  const free: [number, number][] = []
  let left = from
  for (const [begin, end] of obstacles.toSorted((a, b) => a[0] - b[0])) {
    free.push([left, Math.min(begin, to)])
    left = Math.max(left, end)
  }
  free.push([left, to])
  for (const text of texts) {
    const width = textWidth(text)
    const room = free.find(([begin, end]) => end - begin >= width)
    if (room) return { x: room[0], y, width, text }
  }
  return undefined
}

export function layOut(given: Storyboard, options: LayoutOptions): Drawing {
  const { chosen, upcoming, timeText = (time) => lengthText(time - given.start) } = options
  const rows = withEnds(given, upcoming)
  const futureRow = rows.find(({ states }) => states.at(-1)?.from === future)
  const board = futureRow ? untilUpcoming(given, upcoming!) : given
  const labelRoom = Math.min(labelsMax, Math.round(options.width * 0.23))
  const labels = rows.map(({ labels: texts, isChild }) => {
    const text = fitting(texts, labelRoom - (isChild ? indent : 0), !isChild) ?? texts.at(-1)!
    return { text, x: margin + (isChild ? indent : 0), width: textWidth(text, !isChild) }
  })
  const left = Math.max(100, ...labels.map(({ x, width }) => x + width)) + markPadding
  const instants = instantsOf(board, rows)
  const indexes = new Map(instants.map((time, index) => [time, index]))
  const indexOf = (time: number): number => indexes.get(time)!
  const needs = needsOf(board, rows, instants, indexOf)
  if (futureRow) {
    const at = indexOf(present)
    // The axis names both instants.
    const apart = (textWidth('now') + textWidth('in 00:00')) / 2 + timesGap + 2
    needs.push(
      { from: at - 1, to: at, widths: [markPadding, 80], rank: 0 },
      { from: at, to: at + 1, widths: [markPadding, apart], rank: -1 },
    )
  }
  const columns = columnsOf(instants.length, needs, options.width - left - margin)
  const xOf = (time: number): number => left + columns[indexOf(time)]!
  const right = xOf(Infinity)
  const [places, spacing] = rowPlaces(rows, board.marks, options.height)
  const { barHeight } = spacing
  const yOf = new Map(rows.map(({ key }, index) => [key, places[index]!]))
  const bottom = (places.at(-1) ?? 0) + barHeight / 2 + 8
  const pointOf = ({ row, time }: BoardPoint): Point => [xOf(time), yOf.get(row)!]

  // Two numbers at one instant of one row stand side by side.
  const marks: DrawnMark[] = []
  for (const { chapter, number, title, failed, ...point } of board.marks.toSorted((a, b) => a.time - b.time)) {
    const [x, y] = pointOf(point)
    const before = marks.findLast((each) => each.y === y)
    marks.push({ chapter, number, title, failed, x: Math.max(x, (before?.x ?? 0) + 2 * markRadius + 1), y })
  }
  const spans = board.spans.map(({ from = -Infinity, until = Infinity, texts, repeats }, index): DrawnSpan => {
    const [x, width, y] = [xOf(from), xOf(until) - xOf(from), margin + headHeight / 2]
    if (repeats) marks.push({ ...repeats, failed: false, x: x + markPadding, y })
    const begin = x + (repeats ? 2 * markPadding : padding)
    const label = placed(texts, y, begin, x + width - padding, [])
    const centred = label && !repeats ? { ...label, x: Math.round(x + (width - label.width) / 2) } : label
    return {
      key: repeats?.chapter ?? `wait ${index}`,
      x: x + 1,
      y: margin,
      width: Math.max(2, width - 2),
      height: bottom - margin,
      label: centred,
    }
  })

  const next =
    futureRow && upcoming?.number ? { number: upcoming.number, x: xOf(future), y: yOf.get(futureRow.key)! } : undefined
  const circles = [...marks, ...(next ? [next] : [])]

  const isMarked = ([x, y]: Point): boolean => marks.some((mark) => mark.y === y && Math.abs(mark.x - x) < markRadius)
  const edgeOf = (point: Point): number => (isMarked(point) ? markRadius + 1 : barHeight / 2)
  /** Along the lane above its target, unless it is a short way to a row without one. */
  function route(from: Point, to: Point, hasLane: boolean): Point[] {
    const [[fromX, fromY], [toX, toY]] = [from, to]
    const side = fromY > toY ? 1 : -1
    const lane = toY + side * (barHeight / 2 + (hasLane && side < 0 ? 10 : 3))
    const start: Point = [fromX, fromY + Math.sign(lane - fromY) * edgeOf(from)]
    const end: Point = [toX, toY + side * (isMarked(to) ? markRadius + 1 : barHeight / 2 - 7)]
    return fromX === toX ? [start, end] : [start, [fromX, lane], [toX, lane], end]
  }
  const ownPoint = (mark: BoardMark): Point => {
    const { x, y } = marks.find(({ chapter }) => chapter === mark.chapter)!
    return [x, y]
  }
  const causes = board.marks.flatMap((mark) => {
    const isLit = mark.chapter === chosen
    return mark.cause && (isLit || mark.cause.row !== mark.row)
      ? {
          key: mark.chapter,
          isLit,
          isAcross: mark.cause.row !== mark.row,
          points: route(pointOf(mark.cause), ownPoint(mark), true),
        }
      : []
  })

  const drawnRows = rows.map((row, index): DrawnRow => {
    const y = places[index]!
    const numbers = circles.filter((mark) => mark.y === y).map(({ x }) => [x - markPadding, x + markPadding] as const)
    const crossings = causes.flatMap(({ isAcross, points }) => {
      const [[x, from], [, to]] = points as [Point, Point]
      return isAcross && (from - y) * (to - y) < 0 ? [[x - 5, x + 5] as const] : []
    })
    if (futureRow) crossings.push([xOf(present) - 5, xOf(present) + 5])
    const states = row.states.map(({ from = -Infinity, until = Infinity, texts, tone }, place): DrawnState => {
      const [x, end] = [xOf(from), xOf(until)]
      const [clear, crossed] = [[...numbers, ...crossings], numbers].map((each) =>
        placed(texts, y, x + padding, end - padding - 2, each),
      )
      const label = crossed?.text === clear?.text ? clear : crossed
      const box = { x, y: y - barHeight / 2, width: Math.max(2, end - x - 2), height: barHeight }
      return { ...box, key: `${row.key} ${place}`, tone, title: texts[0]!, label }
    })
    return { row, y, label: { ...labels[index]!, y }, states }
  })

  const lit = board.marks.find(({ chapter }) => chapter === chosen)
  const saw = lit && sawLabel(lit.saw, lit.cause ? pointOf(lit.cause) : ownPoint(lit), ownPoint(lit), right, spacing)
  const effects = (lit?.effects ?? []).map((effect, index) => ({
    key: `${chosen} ${index}`,
    isLit: true,
    points: route(ownPoint(lit!), pointOf(effect), false),
  }))
  const words = [
    ...drawnRows.flatMap(({ states }) => states.flatMap(({ label }) => label ?? [])),
    ...(saw ? [saw] : []),
  ]
  const obstacles = [...words.map(boxOf), ...circles.map(markBox)]
  const arrows = [...causes, ...effects].flatMap(({ key, isLit, points }): DrawnArrow[] => {
    const strokes = points.slice(1).map((point, index) => strokeBox(points[index]!, point))
    const isInTheWay = !isLit && saw && strokes.some((box) => overlap(box, boxOf(saw)))
    const lines = isInTheWay ? [] : around(points, obstacles)
    return lines.length > 0 ? [{ key, isLit, lines }] : []
  })

  const moments = [
    ...(futureRow
      ? [
          { time: future, text: upcoming!.when },
          { time: present, text: 'now' },
        ]
      : []),
    ...[
      board.marks[0]?.time,
      ...longGaps(instants).map(([, to]) => to),
      ...board.spans.map(({ until }) => until),
      ...board.marks.map(({ time }) => time),
      ...instants.slice(1, -1).reverse(),
    ]
      .filter((time): time is number => time !== undefined && time < present)
      .map((time) => ({ time, text: timeText(time) })),
  ]
  const times: (Label & { at: number })[] = []
  for (const { time, text } of moments) {
    const [at, width] = [xOf(time), textWidth(text)]
    const label = { at, x: Math.min(at - width / 2, right - width), y: bottom + axisHeight / 2 + 3, width, text }
    const isApart = (other: Label): boolean =>
      other.text !== text && (other.x + other.width + timesGap < label.x || label.x + width + timesGap < other.x)
    if (times.every(isApart)) times.push(label)
  }
  return {
    width: right + margin,
    height: bottom + axisHeight,
    rows: drawnRows,
    marks: marks.sort((a, b) => a.number - b.number),
    spans,
    arrows,
    saw,
    next,
    now: futureRow
      ? around(
          [
            [xOf(present), margin + headHeight],
            [xOf(present), bottom],
          ],
          obstacles,
        )
      : [],
    times,
  }
}

/** In the lane above the number, beside its arrow. */
function sawLabel(
  texts: Texts,
  [fromX, fromY]: Point,
  [x, y]: Point,
  right: number,
  { barHeight, laneHeight }: Spacing,
): Label | undefined {
  const lane = y - barHeight / 2 - Math.min(12, laneHeight / 2)
  const [low, high] = fromY > y ? [x, x] : [Math.min(fromX, x), Math.max(fromX, x)]
  for (const text of texts) {
    const width = textWidth(text)
    if (high + 10 + width <= right) return { x: high + 10, y: lane, width, text }
    if (low - 10 - width >= margin) return { x: low - 10 - width, y: lane, width, text }
  }
  return undefined
}
