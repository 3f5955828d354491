import { startsContainer } from '../../../preload/contract/story-moment.ts'
import type { Chapter, StoryStep } from '../../../preload/contract/story.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'

const isRecovery = (step: StoryStep): boolean =>
  startsContainer(step) || (!step.failed && step.type === 'phase' && step.variant !== 'not ready')

/**
 * Says whether the story has told of an exit in a pod as trouble, and of no recovery since. An exit is trouble,
 * whatever its code, if the container should have kept running. `inner` is a step of `chapters[index]`.
 */
export function awaitsRestart(pod: ObjectKey, chapters: readonly Chapter[], index: number, inner?: StoryStep): boolean {
  if (!chapters[index]) return false
  let isDown = false
  for (const chapter of chapters.slice(0, index + 1))
    for (const step of chapter.steps) {
      if (step.about.includes(pod)) {
        if (step.type === 'exited') isDown = chapter.failed || step.failed
        else if (step.type === 'deleted' || isRecovery(step)) isDown = false
      }
      if (step === inner) return isDown
    }
  return isDown
}
