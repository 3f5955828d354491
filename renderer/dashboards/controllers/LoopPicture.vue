<script setup lang="ts">
import { computed } from 'vue'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { isAvailable, isOffered } from '../../shared/bridge/availability.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { Part } from '../../shared/stores/part.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { objectOf } from '../../shared/stores/story.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { useWork } from '../../shared/stores/work.ts'
import HoldControls from '../debugger/HoldControls.vue'
import { wakeTexts } from '../debugger/step-text.ts'
import StepPanel from '../debugger/StepPanel.vue'
import { wokenHolds } from '../debugger/woken-holds.ts'
import { flowWidth } from '../now/counts.ts'
import MarkedText from '../picture/MarkedText.vue'
import PictureCard from '../picture/PictureCard.vue'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import ControllerChoice from './ControllerChoice.vue'
import { goalOf } from './goals.ts'
import { mainWriter } from './loop-figures.ts'
import LoopStages from './LoopStages.vue'
import ManagerOverview from './ManagerOverview.vue'
import {
  clientText,
  decisiveCounts,
  mainWrites,
  otherCauseText,
  reconcileCaption,
  reconcileSteps,
  wokenLoops,
  writeText,
} from './reconcile-text.ts'
import { useLastMinute } from './use-last-minute.ts'
import type { ShownReconcile } from './use-reconcile.ts'
import { useWorkloads } from './use-workloads.ts'
import WokenLoops from './WokenLoops.vue'
import { standingSentence, workloadControllers } from './workloads.ts'

const props = defineProps<{
  part: Part<'reconcile'>
  shown: ShownReconcile
  processId: string
  running: readonly string[]
}>()
const cluster = useCluster()
const debug = useDebugger()
const navigation = useNavigation()
const parts = usePictureParts()
const work = useWork()
const { shown } = props
const name = computed(() => shown.name)
const reconcile = computed(() => shown.reconcile)
const hold = computed(() => shown.hold)
const names = computed(() => [...new Set([name.value, ...props.running])].sort())
const isDisabled = computed(
  () => isAvailable('observe.topic') && props.running.length > 0 && !props.running.includes(name.value),
)
const { value: published, state: viewState } = useTopic(
  () => props.processId,
  () => `controller/${name.value}` as const,
)
/** The item that the step panel shows, so that both name the same cause. */
const item = computed(() => shown.step?.item ?? hold.value?.items[0])
const wake = computed(() => item.value && wakeTexts(item.value)[0])
const changedKind = computed(() => (hold.value ? item.value?.wokenBy[0]?.object?.kind : reconcile.value?.trigger?.kind))
const woken = computed(() => (reconcile.value ? wokenLoops(reconcile.value, shown.object) : []))
const heldNext = computed(() => {
  const written = reconcile.value?.writes.flatMap(({ objects }) => objects) ?? []
  return wokenHolds(
    debug.state.holds,
    written.map((key) => ({ object: objectOf(key) })),
  )
    .filter(({ target }) => target.id !== name.value)
    .slice(0, 2)
})
const outage = useOutage('api-server')
const playback = usePlayback(
  () => reconcile.value?.spanId,
  () => (reconcile.value ? reconcileSteps(reconcile.value, shown.object, wake.value) : []),
)
/** Without work to show or a chosen controller, the picture is of all controllers and workloads. */
const isOverview = computed(() => !reconcile.value && !shown.isPinned)
/** A beginner's lesson leaves the figures out. */
const hasFigures = computed(
  () => !reconcile.value && !hold.value && parts.shown === undefined && isOffered('observe.tally'),
)
const minute = useLastMinute(() => (hasFigures.value ? props.processId : undefined))
const ownKind = computed(() =>
  Object.keys(workloadControllers).find((kind) => workloadControllers[kind] === name.value),
)
/** Workloads come from the API, and any other controller's present is its own queue. */
const drawsWorkloads = computed(() => isOverview.value || ownKind.value !== undefined)
const isLastKnown = computed(() =>
  drawsWorkloads.value ? cluster.state === 'stale' : viewState.value === 'last-known',
)
/** The queue of a process that has exited must not stand beside live workloads. */
const view = computed(() =>
  published.value && viewState.value === 'last-known' && drawsWorkloads.value
    ? { ...published.value, queue: { ...published.value.queue, depth: 0 }, queued: [] }
    : published.value,
)
/** A step and a playback stay at the moment of the reconcile. Otherwise the picture shows where the work ended. */
const showsEnd = computed(() => !shown.isStep && playback.step === undefined)
const workloads = useWorkloads(() => {
  if (isOverview.value) return props.part.isLoading ? [] : Object.keys(workloadControllers)
  return ownKind.value ? [ownKind.value] : []
})
const standing = computed(() =>
  workloads.all.filter(({ object, desired, pods }) => {
    if (object.kind !== 'ReplicaSet' || !object.metadata.ownerReferences?.length) return true
    // Its Deployment stands for it, and keeps it for a rollback when it is empty.
    return !isOverview.value && desired + pods.length > 0
  }),
)
const workload = computed(() => {
  const key = showsEnd.value && !work.isEarlier ? reconcile.value?.key : undefined
  return key === undefined ? undefined : workloads.all.find(({ object }) => keyOf(object) === key)
})
/** Without slots, the comparison itself states the goal. */
const hasSlots = computed(() => {
  if (!reconcile.value) return standing.value.length > 0
  return (workload.value ?? decisiveCounts(reconcile.value, mainWrites(reconcile.value, shown.object))) !== undefined
})
const isLoading = computed(() => !reconcile.value && !hold.value && (props.part.isLoading || workloads.isLoading))
const sentence = computed(() => {
  const actor = prose`The ${code(name.value)}`
  if (reconcile.value)
    return reconcileCaption(reconcile.value, {
      series: shown.series,
      object: shown.object,
      isPicked: work.picked !== undefined,
    })
  if (isOverview.value) {
    const writer = standing.value.some(({ gap, isSystem }) => gap && !isSystem) ? undefined : mainWriter(minute.loops)
    return prose`${standingSentence(standing.value)}${writer ? prose` Lately, the ${code(writer)} wrote most.` : ''}`
  }
  if (isDisabled.value) return prose`${actor} does not run in this controller manager.`
  if (hold.value) return prose`${actor} is held. It queues changes, and reconciles one each time you press Step.`
  if (ownKind.value) return standingSentence(standing.value, ownKind.value)
  if (!view.value) return prose`${actor} has no queue on record.`
  return prose`${actor} has ${view.value.queue.depth > 0 ? counted(view.value.queue.depth, 'key') : 'nothing'} in its queue.`
})

const wires = computed((): Wire[] => {
  if (isOverview.value) {
    const writers = minute.loops.filter(({ accepted }) => accepted.count > 0)
    const largest = Math.max(0, ...writers.map(({ accepted }) => accepted.count))
    return writers.map(({ key, accepted }) => {
      return { from: key, to: 'workloads', tone: 'flow', width: flowWidth(accepted.count, largest), straight: true }
    })
  }
  const [trigger, writeCount] = [changedKind.value, reconcile.value?.writes.length]
  const wire = (from: string, to: string, step: number, isUsed: unknown): Wire => ({
    from,
    to,
    tone: outage.value && [from, to].includes('api') ? 'failed' : isUsed && playback.reached(step) ? 'accent' : 'quiet',
    travelling: Boolean(isUsed) && playback.step === step,
    straight: true,
  })
  return [
    wire('cause', 'api', 0, trigger),
    wire('api', 'watch', 0, trigger),
    wire('watch', 'queue', 1, trigger),
    wire('queue', 'compare', 2, reconcile.value),
    wire('compare', 'write', 3, writeCount),
    wire('write', 'api', 3, writeCount),
    wire('api', 'next', 4, woken.value.length + heldNext.value.length),
  ]
})
</script>

<template>
  <PictureCard
    label="A controller’s loop"
    :mark="reconcile && (reconcile.error ? 'failed' : 'completed')"
    :record="shown.record"
    :is-loading="isLoading"
    :is-last-known="isLastKnown"
    :wires="wires"
    :playback="playback"
  >
    <template #caption><MarkedText v-if="!isLoading" :text="sentence" /></template>
    <template #default="{ width, height }">
      <ManagerOverview
        v-if="!isLoading && isOverview"
        :minute="hasFigures ? minute : undefined"
        :names="names"
        :running="running"
        :workloads="standing"
        :width="width"
        :height="height"
      />
      <div v-else-if="!isLoading" class="layout" :class="{ stepping: hold, present: !reconcile && !hold }">
        <div v-if="reconcile || hold" class="side cause" data-anchor="cause" data-part="cause">
          <h2 class="heading">Woken by</h2>
          <span v-if="wake" class="tile">{{ wake }}</span>
          <button
            v-else-if="reconcile?.trigger"
            class="tile"
            @click="navigation.open({ view: 'api-server', path: [String(reconcile.trigger.spanId)], tab: 'overview' })"
          >
            <b>{{ clientText(reconcile.trigger) }}</b><br /><span class="second">{{
              writeText(reconcile.trigger)
            }}</span>
          </button>
          <span v-else class="tile missing">{{ reconcile ? otherCauseText(reconcile) : 'Nothing' }}</span>
        </div>
        <section class="loop" :aria-label="name">
          <ControllerChoice :names="names" :chosen="name" :offers-all="!reconcile">
            <b v-if="isDisabled" class="error">Not running</b>
            <span v-else-if="goalOf(name) && hasSlots" class="second">Goal: {{ goalOf(name) }}</span>
          </ControllerChoice>
          <LoopStages
            :controller="name"
            :all-writes="showsEnd ? shown.series?.writes : undefined"
            :workload="workload"
            :ending="showsEnd ? shown.ending : undefined"
            :workloads="standing"
            :view="view"
            :minute="hasFigures ? minute : undefined"
            :hold="hold"
            :reconcile="reconcile"
            :object="shown.object"
            :changed-kind="changedKind"
            :playback="playback"
            :rows="Math.min(6, fitting(height - (hold ? 140 : 165) - (width > 960 || hold ? 0 : 42), 27))"
            :slots-max="fitting((width > 960 ? width - 420 : width - 90) * 0.44 - 145, 27)"
          />
        </section>
        <div
          v-if="reconcile || hold"
          class="side next"
          :class="{ later: !playback.reached(4) }"
          data-anchor="next"
          data-part="next"
        >
          <h2 class="heading">Wakes next</h2>
          <WokenLoops :woken="woken" :held="heldNext" :max="width > 960 ? 3 : 1" />
        </div>
        <button
          class="tile api"
          :class="{ broken: outage }"
          data-anchor="api"
          data-part="api"
          @click="navigation.go('api-server')"
        >
          <b>API server</b>&ensp;<span v-if="outage">{{ outage.summary }}: no loop can write</span
          ><span v-else class="second">Loops never call each other. They write here, and watch here.</span>
        </button>
      </div>
    </template>
    <template v-if="!isDisabled || hold" #debugger
      ><HoldControls :target="name" @hold="navigation.adjust({ path: [name] })"
    /></template>
    <template #footer><StepPanel :target="name" /></template>
  </PictureCard>
</template>

<style scoped>
.layout {
  display: grid;
  grid-template: 'cause loop next' 1fr 'api api api' auto / 140px minmax(0, 1fr) 130px;
  column-gap: var(--space-4);
}
.layout.present {
  grid-template: 'loop' 1fr 'api' auto / minmax(0, 1fr);
}
.side {
  display: flex;
  flex-direction: column;
  align-self: center;
  gap: 3px;
  overflow-wrap: anywhere;
}
.side button {
  min-height: 24px;
}
.cause {
  grid-area: cause;
}
.next {
  grid-area: next;
}
.loop {
  display: flex;
  flex-direction: column;
  grid-area: loop;
  gap: 5px;
  margin-bottom: 16px;
  padding: 5px var(--space-3) 6px;
  border: 1px solid var(--hairline-strong);
  border-radius: 14px;
}
.api {
  grid-area: api;
  align-self: center;
  min-height: 26px;
  text-align: center;
}
@container picture (max-width: 960px) {
  .layout {
    grid-template: 'loop loop' 1fr 'api api' auto 'cause next' auto / 1fr 1fr;
  }
  .side {
    flex-direction: row;
    align-items: center;
    gap: 6px;
    margin-top: 14px;
  }
  .cause {
    justify-self: start;
  }
  .next {
    justify-self: end;
  }
  .stepping .side,
  .side button :is(br, span) {
    display: none;
  }
}
</style>
