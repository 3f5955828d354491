/** Measures what is open at first in each recorded story. A whole run fails if too many do not fit the panel. */
import { reasonText } from '../../../main/explain/story/share/caption.ts'
import type { Story } from '../../../preload/contract/story.ts'
import { fitsPanel } from './panel-fit.ts'

const fittingShareMin = 0.9

export interface StorySize {
  readonly words: number
  readonly fits: boolean
}

/** Of this process, since they were last taken. */
export const measured: StorySize[] = []

export function measure(story: Story, upcoming: string | undefined): void {
  const { outcome, chapters, also } = story
  const texts = [outcome.title, reasonText(outcome), outcome.problem?.advice, upcoming, also && `Also: ${also.summary}`]
  const words = [...texts, ...chapters.map(({ sentence }) => sentence)].join(' ').trim().split(/\s+/).length
  measured.push({ words, fits: fitsPanel(story, upcoming) })
}

export function sizesVerdict(sizes: readonly StorySize[]): { readonly text: string; readonly holds: boolean } {
  const words = sizes.map((size) => size.words).sort((a, b) => a - b)
  const [median = 0, fitting] = [words[words.length >> 1], sizes.filter(({ fits }) => fits).length]
  return {
    text: `Stories: ${sizes.length}, with a median of ${median} words open and at most ${words.at(-1) ?? 0}. ${fitting} fit the panel.`,
    holds: fitting >= fittingShareMin * sizes.length,
  }
}
