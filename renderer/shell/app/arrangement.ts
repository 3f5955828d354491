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
/** A monospace character, as a share of its font size. The terminal may round it up to whole pixels. */
const characterWidth = 0.6
/** The terminal's padding and scrollbar. */
const marginPx = 48

/** The width at which the terminal has 80 columns. */
export const besideWidth = (fontSize: number): number => columns * Math.ceil(fontSize * characterWidth) + marginPx

/** The terminal stands beside the picture only while both fit. */
export function terminalPlace({ isShown, isMaximised, isBeside, width, room }: Wishes): TerminalPlace {
  if (!isShown) return 'away'
  if (isMaximised) return 'maximised'
  return isBeside && room - width >= pictureWidthMin ? 'beside' : 'below'
}
