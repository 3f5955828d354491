/**
 * Estimates without a browser whether a story fits its panel at 1366×716, as it opens. The measures are those of
 * renderer/map/story, in pixels, and test/e2e/window/story-fit.slow.test.ts compares them with the window.
 */
import { linksOf } from '../../../main/explain/story/share/story-links.ts'
import type { Outcome, Story } from '../../../preload/contract/story.ts'
import { markedParts, unmarked } from '../../../main/text/marked-text.ts'

interface Type {
  readonly size: number
  readonly lineHeight: number
  readonly width: number
}

/** For the heading and what scrolls under it: the panel's 672, less Share's row and the buttons. */
export const panelRoom = 598
const heading: Type = { size: 19, lineHeight: 24, width: 282 }
const outcomeType: Type = { size: 13.5, lineHeight: 20, width: 302 }
const chapterType: Type = { ...outcomeType, width: 270 }
const letterSpacing = -0.25
const headingPadding = 14
const rowPadding = 8
const outcomeGap = 6
const advicePadding = 4
const linkHeight = 24
const secretsHeight = 32
const partialHeight = 73
/** The chosen chapter ends with a link to its steps. */
const stepsLinkWidth = 56
const fixLinkWidth = 152
const boldRatio = 1.035
/** A marked name is set in JetBrains Mono, whose advance is in ems, and is never smaller than the panel's text. */
const codeAdvance = 0.6
const codeRatio = 0.9
const codePadding = 3

const characters = [...Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index)), ...'’…“”×→•']
/** Inter's, in hundredths of an em. */
const advances = `28 29 47 63 64 98 64 30 36 36 50 66 29 46 29 36 63 41 61 62 65 59 62 57 62 62 29 30 66 66 66 51 97 69
  65 73 72 60 59 75 74 27 57 67 57 90 75 76 64 76 64 64 65 74 69 99 68 68 63 36 36 36 47 46 32 56 61 57
  61 58 37 61 59 24 24 55 24 88 59 60 61 61 38 53 33 59 56 82 55 56 55 43 33 43 66 26 86 44 44 66 100 56`.split(/\s+/)
const ems = new Map(characters.map((each, index) => [each, Number(advances[index]) / 100]))

/** The widths of the pieces between which a line may break. Each has its width without a final space too. */
function piecesOf(text: string, { size }: Type, isBold = false): (readonly [number, number])[] {
  const proseWidth = (character: string): number => (ems.get(character) ?? 1) * size * (isBold ? boldRatio : 1)
  const codeWidth = codeAdvance * Math.max(outcomeType.size, codeRatio * size)
  const widths = markedParts(text).flatMap((part) =>
    part.text.split('').map((character, index) => {
      if (!part.isCode) return proseWidth(character) + letterSpacing
      const paddings = Number(index === 0) + Number(index === part.text.length - 1)
      return codeWidth + letterSpacing + paddings * codePadding
    }),
  )
  const widthOf = (from: number, { length }: string): number =>
    widths.slice(from, from + length).reduce((sum, width) => sum + width, 0)
  const pieces: (readonly [number, number])[] = []
  let from = 0
  for (const piece of unmarked(text).split(/(?<= |[\w…]-)/)) {
    pieces.push([widthOf(from, piece), widthOf(from, piece.trimEnd())])
    from += piece.length
  }
  return pieces
}

function heightOf(pieces: readonly (readonly [number, number])[], { width, lineHeight }: Type): number {
  let [lines, used] = [1, 0]
  for (const [whole, bare] of pieces) {
    if (used > 0 && used + bare > width) [lines, used] = [lines + 1, 0]
    const breaks = Math.floor(bare / width)
    lines += breaks
    used += whole - breaks * width
  }
  return lines * lineHeight
}

const rowHeight = (text: string, type: Type): number => heightOf(piecesOf(text, type), type) + rowPadding

/** A reason that has ended starts on a new line, with its label in bold. */
function reasonsHeight({ sentence, ended }: Outcome): number {
  const labelled = ended && [
    ...piecesOf(`${ended.label}: `, outcomeType, true),
    ...piecesOf(ended.sentence, outcomeType),
  ]
  const blocks = [sentence && piecesOf(sentence, outcomeType), labelled].filter(Boolean)
  return blocks.length > 0 ? blocks.reduce((sum, each) => sum + heightOf(each, outcomeType), rowPadding) : 0
}

/** `upcoming` is the sentence of a countdown, which the panel shows after the last chapter. */
export function panelHeight(story: Story & { readonly hasSecrets?: boolean }, upcoming?: string): number {
  const { outcome, chapters, also } = story
  const advice = outcome.problem && [
    ...piecesOf(`${outcome.problem.advice}. `, outcomeType),
    [fixLinkWidth, fixLinkWidth] as const,
  ]
  const rows = chapters.map((chapter, index) => {
    const pieces = piecesOf(chapter.sentence, chapterType)
    if (index === 0) pieces.push([stepsLinkWidth, stepsLinkWidth])
    return heightOf(pieces, chapterType) + rowPadding
  })
  return [
    heightOf(piecesOf(outcome.title, heading, true), heading) + headingPadding,
    story.partial ? partialHeight : 0,
    reasonsHeight(outcome),
    advice ? heightOf(advice, outcomeType) + advicePadding : 0,
    outcomeGap,
    ...rows,
    upcoming ? rowHeight(upcoming, chapterType) : 0,
    also ? rowHeight(`Also: ${also.summary}`, chapterType) : 0,
    linksOf(outcome).length * linkHeight,
    story.hasSecrets ? secretsHeight : 0,
  ].reduce((sum, height) => sum + height)
}

export const fitsPanel = (story: Story, upcoming?: string): boolean => panelHeight(story, upcoming) <= panelRoom
