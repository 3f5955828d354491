import type { LessonPage } from '../../../../preload/contract/lessons.ts'
import type { Step } from '../format/lesson.ts'
import type { PageState } from './place.ts'

type OpenedHints = Pick<PageState, 'hintsShown' | 'openedHints'>
type HintedPage = Pick<Step, 'hints' | 'hintsUntil'> & Pick<PageState, 'result'> & OpenedHints

const openedOn = ({ hintsShown = 0, openedHints }: HintedPage): readonly number[] =>
  openedHints ?? Array.from({ length: hintsShown }, (_, index) => index)

/** Lists the indexes of the hints whose advice the learner has not yet carried out. */
function standingHints({ hints = [], hintsUntil = {}, result }: HintedPage): number[] {
  const isDone = (index: number) => result?.checks.some(({ passed, text }) => passed && text === hintsUntil[index])
  return [...hints.keys()].filter((index) => !isDone(index))
}

/** Gives the hints that the panel offers now, with the opened ones first. */
export function hintState(page: HintedPage): Pick<LessonPage, 'hints' | 'hintsShown'> {
  const standing = standingHints(page)
  const opened = openedOn(page).filter((index) => standing.includes(index))
  const hints = [...new Set([...opened, ...standing])].map((index) => page.hints![index]!)
  return { hints, hintsShown: page.hintsShown && opened.length }
}

/** Opens the next hint. A withdrawn hint is passed over, and does not count as help. */
export function withNextHint(page: HintedPage): OpenedHints {
  const opened = openedOn(page)
  const next = standingHints(page).find((index) => !opened.includes(index))
  return next === undefined ? {} : { hintsShown: opened.length + 1, openedHints: [...opened, next] }
}
