import type { Extent } from './claim.ts'

const rowsMin = 8
/** A table of 20 rows with its header, its command and the next prompt, and the usual screen of an editor. */
const rowsMax = 24
/** The padding above and below a screen's rows. */
const paddingPx = 6
/** A low window keeps this much for its top bar and the picture, even if the terminal then has fewer rows. */
const aboveMinPx = 344
export const heightMinPx = 96

export interface HeightInput {
  readonly windowHeight: number
  readonly rowPx: number
  /** The height of the terminal's bar. */
  readonly barPx: number
  /** 0 unless the user has dragged the edge. */
  readonly dragged: number
  /** The work of a lesson is typing. */
  readonly isTyping: boolean
  /** A tour's text discusses the picture too. */
  readonly isTour: boolean
  readonly isEditing: boolean
}

const heightOfRows = (rows: number, { rowPx, barPx }: HeightInput): number =>
  Math.ceil(rows * rowPx) + paddingPx + barPx

export const rowsIn = (height: number, { rowPx, barPx }: HeightInput): number =>
  Math.floor((height - paddingPx - barPx) / rowPx)

/** Gives the height of the bar and the screen, below the picture. Hints come on top of it. */
export function terminalHeight(input: HeightInput, claim: Extent): number {
  const { windowHeight, dragged, isTyping, isTour, isEditing } = input
  const [leastPx, share] = isTyping ? [228, 0.29] : [0, 0.195]
  const wanted = dragged || Math.max(heightOfRows(rowsMin, input), leastPx, Math.round(windowHeight * share))
  const usual = Math.max(heightMinPx, Math.min(wanted, windowHeight - aboveMinPx))
  const limit = Math.min(rowsMax, rowsIn(windowHeight * (isTour && !isEditing ? 0.4 : 0.61), input))
  const rows = isEditing ? limit : dragged ? 0 : Math.min(limit, claim.rows)
  return rows > rowsIn(usual, input) ? heightOfRows(rows, input) : usual
}

const columnsMin = 80
/** `kubectl get pods -o wide` needs about this many. */
const columnsWide = 130
/** A monospace character, as a share of its font size. The terminal may round it up to whole pixels. */
const characterWidth = 0.6
/** The terminal's padding and scrollbar. */
const marginPx = 44
/** The sidebar, and a picture of the width that pictures are drawn for. */
const besideUsualPx = 1_240
/** A window is wide if the terminal leaves this much for the sidebar and the picture. */
const besideMinPx = 1_140
/** A wide table leaves the picture this much. */
const pictureSqueezedPx = 600

export interface WidthInput {
  /** The window's width, without a lesson. The panel comes and goes, and must not move the terminal. */
  readonly windowWidth: number
  /** What the picture and the terminal have to share now. */
  readonly room: number
  readonly fontSize: number
  /** 0 unless the user has dragged the edge. */
  readonly dragged: number
}

const widthOfColumns = (columns: number, fontSize: number): number =>
  columns * Math.ceil(fontSize * characterWidth) + marginPx

export const isWide = ({ windowWidth, fontSize }: WidthInput): boolean =>
  windowWidth - widthOfColumns(columnsMin, fontSize) >= besideMinPx

/** Gives the terminal's width beside the picture. */
export function terminalWidth({ windowWidth, room, fontSize, dragged }: WidthInput, claim: Extent): number {
  if (dragged) return dragged
  return Math.max(
    widthOfColumns(columnsMin, fontSize),
    Math.min(widthOfColumns(columnsWide, fontSize), windowWidth - besideUsualPx),
    Math.min(widthOfColumns(claim.columns, fontSize), room - pictureSqueezedPx),
  )
}
