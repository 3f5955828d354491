import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, watch, watchEffect } from 'vue'
import { idleClockPeriodMs, type TimeState } from '../../../preload/contract/time.ts'
import { flushUpdates, holdForTick } from '../bridge/tick.ts'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { clockAt } from '../bridge/past.ts'
import { usePageHidden } from '../bridge/page-hidden.ts'
import { useLab } from './lab.ts'
import { useLesson } from './lessons.ts'
import { useToasts } from './toasts.ts'

/** The speed presets; 0 is maximum speed. */
export const speeds: readonly number[] = [0.1, 0.25, 0.5, 1, 2, 5, 10, 60, 0]

export function speedText(speed: number): string {
  return speed === 0 ? 'max' : `${speed}×`
}

const tickMs = 200

/** The lab's clock, extrapolated between the lab's updates so that it advances smoothly. */
export const useTime = defineStore('time', () => {
  const lab = useLab()
  const lesson = useLesson()
  const toasts = useToasts()
  const { value: state } = useLatest('time.state', () => null)
  const now = ref(0)
  const speed = computed(() => state.value?.speed ?? 1)
  const paused = computed(() => state.value?.paused ?? false)
  const isIdle = computed(() => state.value?.isIdle === true)
  const shown = computed(() => clockAt.value ?? now.value)
  let receivedAt = 0
  let plainNow = 0
  watch(shown, (next) => (plainNow = next), { flush: 'sync' })

  watch(
    state,
    (next) => {
      if (!next) return
      receivedAt = performance.now()
      // An update within the displayed second needs no redraw, and a late update must not move the clock backwards.
      const secondsAhead = Math.floor(now.value / 1_000) - Math.floor(next.now / 1_000)
      const isShown = !next.paused && next.speed === 1 && (secondsAhead === 0 || secondsAhead === 1)
      if (!isShown) now.value = next.now
    },
    { flush: 'sync' },
  )
  const hidden = usePageHidden()
  const running = computed(() => state.value !== undefined && !paused.value && speed.value > 0 && !hidden.value)
  const estimate = (aheadMaxMs = 2_000 + (isIdle.value ? idleClockPeriodMs : 0)): number =>
    (state.value?.now ?? 0) + Math.min(performance.now() - receivedAt, aheadMaxMs) * speed.value
  /** Wall ms until the clock shows its next second, and at least `minMs`. */
  const untilNextSecond = (minMs: number): number => {
    const period = 1_000 / speed.value
    const wait = (1_000 - (estimate() % 1_000)) / speed.value + 2
    return wait + Math.max(0, Math.ceil((minMs - wait) / period)) * period
  }
  let timer: ReturnType<typeof setTimeout> | undefined
  const schedule = (): void => {
    clearTimeout(timer)
    if (!running.value) return
    timer = setTimeout(tick, untilNextSecond(tickMs))
  }
  const tick = (): void => {
    now.value = estimate()
    flushUpdates()
    schedule()
  }
  watch([running, speed], schedule)
  // Drawing every step of a start would slow it down.
  const isHolding = (): boolean =>
    lesson.isStarting || (running.value && speed.value === 1 && (isIdle.value || lab.state?.phase === 'starting'))
  watch(isHolding, holdForTick, { flush: 'sync' })
  // A lesson's setup runs at full speed, where the clock does not tick.
  watchEffect((onCleanup) => {
    if (!lesson.isStarting) return
    const ticker = setInterval(flushUpdates, 1_000)
    onCleanup(() => clearInterval(ticker))
  })
  // When the page becomes visible, changed objects are evaluated before the lab's next time update, so estimate the
  // time.
  watch(hidden, () => running.value && (now.value = estimate(Infinity)), { flush: 'sync' })
  onScopeDispose(() => {
    clearTimeout(timer)
    holdForTick(false)
  })

  const send = (what: Promise<TimeState>): Promise<void> =>
    what.then(
      () => {},
      (error: Error) => toasts.failure('The clock could not be changed', error),
    )

  return {
    state,
    /** Virtual ms. Updated each second, and when the lab reports the time. */
    present: now,
    /** The instant that the window shows: the present, or one on the timeline. */
    now: shown,
    /** Like `now`, rounded down, so that it changes only once a second. */
    second: computed(() => Math.floor(shown.value / 1_000) * 1_000),
    /** Like `now`, but not reactive. */
    moment: (): number => plainNow,
    /** Wall ms until the next once-a-second update. Aligned with the clock's tick, so that both share a frame. */
    untilTick: (): number => (running.value && speed.value === 1 ? untilNextSecond(500) : 1_000),
    epoch: computed(() => state.value?.epoch ?? 0),
    speed,
    paused,
    /** As the lab reports it: only heartbeats have happened for a while. */
    isIdle,
    known: computed(() => state.value !== undefined),
    isBehind: computed(() => (state.value?.behindMs ?? 0) > 1_000),
    toggle: () => send(paused.value ? call('time.resume', null) : call('time.pause', null)),
    /** Pauses the clock first if it is running. */
    step: async (by: { events: number } | { durationMs: number }) => {
      if (!paused.value) await send(call('time.pause', null))
      await send(call('time.step', by))
    },
    setSpeed: (next: number) => send(call('time.setSpeed', { speed: next })),
    /** Selects the next slower (-1) or faster (1) speed preset. */
    shift: (by: number) => {
      const index = speeds.indexOf(speed.value)
      const next = speeds[Math.min(speeds.length - 1, Math.max(0, (index < 0 ? speeds.indexOf(1) : index) + by))]
      return next === undefined ? Promise.resolve() : send(call('time.setSpeed', { speed: next }))
    },
  }
})
