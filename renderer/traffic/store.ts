import { defineStore } from 'pinia'
import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import type { TrafficRunState, TrafficState, TrafficTarget } from '../../preload/contract/traffic.ts'
import { useLab } from '../app/lab.ts'
import { usePageHidden } from '../app/page-hidden.ts'
import { call } from '../bridge/bridge.ts'
import { useEvents } from '../bridge/stream.ts'
import { isPast } from '../timeline/past.ts'
import { readPast } from '../timeline/read-past.ts'
import { flowsOf } from './flows.ts'

const none: readonly TrafficRunState[] = []

async function stateAt(at: number): Promise<TrafficState | undefined> {
  if (!isPast.value) return undefined
  const [totals, recents] = await Promise.all([
    call('traffic.results', { to: at }),
    call('traffic.results', { from: at - 3_000, to: at }),
  ])
  const runs = totals.flatMap(({ run: { stoppedAt, ...run }, summary, seconds }) => {
    const recent = recents.find((each) => each.run.id === run.id)?.summary
    if (!recent || run.startedAt > at) return []
    const stopped = stoppedAt !== undefined && stoppedAt <= at
    return [{ run: stopped ? { ...run, stoppedAt } : run, total: summary, recent, seconds: seconds.slice(-120) }]
  })
  return { now: at, runs }
}

/** The traffic runs at the instant that the window shows. Empty on a real cluster, and still while the page is hidden. */
export const useTraffic = defineStore('traffic', () => {
  const lab = useLab()
  const hidden = usePageHidden()
  const available = computed(() => lab.state !== undefined && lab.can('simulation'))
  const live = shallowRef<TrafficState>()
  const past = shallowRef<TrafficState>()

  useEvents(
    'traffic.state',
    () => (available.value && !hidden.value ? null : undefined),
    (state) => (live.value = state),
    { onEnd: () => (live.value = undefined) },
  )
  onScopeDispose(
    readPast(async (at) => (live.value?.runs.length ? stateAt(at) : undefined), {
      value: (state) => (past.value = state),
      error: () => (past.value = undefined),
    }),
  )

  const state = computed(() => (available.value ? (isPast.value && past.value) || live.value : undefined))
  const runs = computed(() => (state.value?.runs.length ? state.value.runs : none))
  const chosenId = ref<number>()

  return {
    runs,
    /** The instant that `runs` describes. */
    now: computed(() => state.value?.now ?? 0),
    /** Whether the lab has any run, also one that starts after the instant shown. */
    exists: computed(() => available.value && Boolean(live.value?.runs.length)),
    /** Where requests go, over all runs that are sending. Keeps its identity while there are none. */
    flows: computed(() => flowsOf(runs.value)),
    /** The run in the strip: the chosen one, or else the newest. */
    shown: computed(() => runs.value.find(({ run }) => run.id === chosenId.value) ?? runs.value.at(-1)),
    chosenId,
    /** The target of the open "Send traffic" dialog. */
    draft: shallowRef<TrafficTarget>(),
  }
})
