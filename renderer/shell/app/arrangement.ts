export type TerminalPlace = 'below' | 'beside' | 'maximised' | 'away'

export interface Wishes {
  readonly isShown: boolean
  readonly isMaximised: boolean
  readonly isBeside: boolean
  /** The inspector or an object's picture has the picture's place. */
  readonly isFilled: boolean
  /** The terminal's width beside the picture. */
  readonly width: number
  /** What the picture and the terminal have to share. */
  readonly room: number
}

/** A narrower picture is no longer worth looking at. */
const pictureWidthMin = 480
/** An object's picture has its YAML beside it. */
const filledWidthMin = 900

/** The terminal stands beside the picture only while both fit. */
export function terminalPlace({ isShown, isMaximised, isBeside, isFilled, width, room }: Wishes): TerminalPlace {
  if (!isShown) return 'away'
  if (isMaximised) return 'maximised'
  return isBeside && room - width >= (isFilled ? filledWidthMin : pictureWidthMin) ? 'beside' : 'below'
}
