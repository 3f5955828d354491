export type TerminalPlace = 'below' | 'beside' | 'maximised' | 'away'

export interface Wishes {
  readonly isShown: boolean
  readonly isMaximised: boolean
  readonly isBeside: boolean
  /** The terminal's width beside the picture. */
  readonly width: number
  /** What the picture and the terminal have to share. */
  readonly room: number
}

/** A narrower picture is no longer worth looking at. */
const pictureWidthMin = 480
const columns = 80
/** A monospace character, as a share of its font size, rounded up. */
const characterWidth = 0.61
/** The terminal's padding and scrollbar. */
const marginPx = 36

/** The width at which the terminal has 80 columns. */
export const besideWidth = (fontSize: number): number => Math.ceil(columns * fontSize * characterWidth) + marginPx

/** The terminal stands beside the picture only while both fit. */
export function terminalPlace({ isShown, isMaximised, isBeside, width, room }: Wishes): TerminalPlace {
  if (!isShown) return 'away'
  if (isMaximised) return 'maximised'
  return isBeside && room - width >= pictureWidthMin ? 'beside' : 'below'
}
