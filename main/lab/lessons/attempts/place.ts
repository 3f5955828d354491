import type { LessonPage } from '../../../../preload/contract/lessons.ts'
import type { Page, Step } from '../format/lesson.ts'
import type { AttemptRecord } from '../progress/progress-file.ts'

/** The part of a session that belongs to its cluster, and so goes back with it. */
export interface Place {
  readonly pageIndex: number
  readonly pages: readonly Pick<LessonPage, 'setup' | 'result'>[]
}

/** What the learner has done on a page. */
export interface PageState {
  setup?: LessonPage['setup']
  result?: LessonPage['result']
  hintsShown?: number
  /** The indexes of those hints. Without it, they are the step's first hints. */
  openedHints?: readonly number[]
  solutionShown?: boolean
  /** The first choice in the page's prediction. */
  choice?: string
}

/** All that a session needs, beside its cluster, to be continued. */
export interface SessionSnapshot extends Place {
  readonly startedAt: number
  readonly seconds: number
  readonly failedChecks: number
  readonly pages: readonly PageState[]
  /** What the attempt had reached in an earlier cluster. Its record never falls below this. */
  readonly recorded?: Pick<AttemptRecord, 'passedSteps' | 'completed' | 'score'>
  /** An incident that the learner left, went back in or branched. */
  readonly unscored?: boolean
}

/** The session at `place`, with all its help, time and progress. */
export function atPlace(session: SessionSnapshot, { pageIndex, pages }: Place): SessionSnapshot {
  return {
    ...session,
    pageIndex,
    pages: session.pages.map((page, index) => ({ ...page, setup: pages[index]?.setup, result: pages[index]?.result })),
  }
}

/**
 * The place in a cluster that is at `own`, for a learner who comes from another cluster at `from`. They stay on their
 * page, with the steps before it that they have passed, unless this cluster lacks a setup that leads there.
 */
export function followedPlace(own: Place, from: Place, pages: readonly (Page & Partial<Step>)[]): Place {
  const { pageIndex } = from
  const lacksSetup = pages.some(
    ({ background, foreground, traffic }, index) =>
      index <= pageIndex && !own.pages[index]?.setup && (background || foreground || traffic),
  )
  if (lacksSetup) return own
  return {
    pageIndex,
    pages: own.pages.map((page, index) => {
      if (index > pageIndex) return page
      const passed = index < pageIndex && from.pages[index]?.result?.passed
      return { setup: page.setup ?? { output: '' }, result: passed ? from.pages[index]!.result : page.result }
    }),
  }
}
