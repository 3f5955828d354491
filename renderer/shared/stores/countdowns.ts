import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import { countdownText } from '../../../main/text/time.ts'
import { skipMaxMs, type Countdown } from '../../../preload/contract/topics/countdown.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import { isAvailable } from '../bridge/availability.ts'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { useLab } from './lab.ts'
import { useTime } from './time.ts'
import { useToasts } from './toasts.ts'

/** A skip goes this far past the timer, so that its writes have landed. */
const afterMs = 1_000
const none: readonly Countdown[] = []

/** What the components' timers will do next. Only `remainingText` and `isInReach` depend on the clock. */
export const useCountdowns = defineStore('countdowns', () => {
  const lab = useLab()
  const time = useTime()
  const toasts = useToasts()
  const { value: latest } = useLatest('observe.countdowns', () => null)
  const isSkipping = ref(false)
  const all = computed(() => (latest.value?.length ? latest.value : none))
  const byObject = computed(() => {
    const map = new Map<ObjectKey, Countdown[]>()
    for (const each of all.value) map.set(each.object, [...(map.get(each.object) ?? []), each])
    return map
  })
  const canSkip = computed(() => lab.connected && isAvailable('observe.countdowns') && !isSkipping.value)

  return {
    /** Soonest first. Empty in the past and on a real cluster. */
    all,
    of: (object: ObjectKey): readonly Countdown[] => byObject.value.get(object) ?? none,
    /** `4:12` */
    remainingText: ({ at }: Countdown): string => countdownText(at - time.now),
    canSkip,
    /** One skip goes at most a day. */
    isInReach: ({ at }: Countdown): boolean => at + afterMs - time.now <= skipMaxMs,
    /** Runs the lab at full speed to just after the countdown's end, and leaves the clock running or paused. */
    async skipTo({ at }: Countdown): Promise<void> {
      if (!canSkip.value) return
      isSkipping.value = true
      await call('time.skipTo', { at: at + afterMs }).catch((error: Error) =>
        toasts.failure('The clock could not skip ahead', error),
      )
      isSkipping.value = false
    },
  }
})
