import { computed, type ComputedRef } from 'vue'
import { nextEventOf } from '../../../main/explain/story/share/caption.ts'
import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import { useCountdowns } from './countdowns.ts'
import { useSubject } from './subject.ts'

/** The soonest countdown of the objects that the offered story waits for. */
export function useNextEvent(): ComputedRef<Countdown | undefined> {
  const countdowns = useCountdowns()
  const subject = useSubject()
  return computed(() => nextEventOf(subject.offered.story, countdowns.all))
}
