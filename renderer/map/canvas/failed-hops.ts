import type { Chapter, Hop, StoryStep } from '../../../preload/contract/story.ts'

/** Finds the connections and lookups that failed. Any other message arrived, even if it reports a failure. */
export function failedHops(step: StoryStep | Chapter): Hop[] {
  const failed = ('steps' in step ? step.steps : [step]).flatMap(({ failed, hops }) => (failed ? hops : []))
  return step.hops.filter(
    ({ kind, from, to }) => kind === 'traffic' && failed.some((hop) => hop.from === from && hop.to === to),
  )
}
