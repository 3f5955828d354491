<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import type { QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import { unsetRequestNote } from '../../../main/api/machinery/decision-reason.ts'
import { counted } from '../../../main/text/number.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import HoldControls from '../debugger/HoldControls.vue'
import StepPanel from '../debugger/StepPanel.vue'
import { flowWidth, periodText } from '../now/counts.ts'
import { markedName } from '../picture/marked-name.ts'
import MarkedText from '../picture/MarkedText.vue'
import PictureCard from '../picture/PictureCard.vue'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import BindingReport from './BindingReport.vue'
import { decisionCaption, decisionNote, decisionSteps } from './decision-text.ts'
import { nodeRows, scoreSegments, sharedSegment, type NodeRow, type ScoreSegment } from './node-rows.ts'
import NodeVerdict from './NodeVerdict.vue'
import OtherNode from './OtherNode.vue'
import OtherVerdicts from './OtherVerdicts.vue'
import PodColumn from './PodColumn.vue'
import PodRequests from './PodRequests.vue'
import SchedulerOverview from './SchedulerOverview.vue'
import { outcomeMark } from './scheduler-views.ts'
import { fitsNowhere, standingSentence, waitingPods } from './standing.ts'
import type { ShownDecision } from './use-decision.ts'
import { useLastMinute } from './use-last-minute.ts'
import { draggedPodType, usePlacement } from './use-placement.ts'

const props = defineProps<{ shown: ShownDecision; queues: QueuesView | undefined; processId: string | undefined }>()
const cluster = useCluster()
const debug = useDebugger()
const parts = usePictureParts()
const placement = usePlacement(
  () => [...(props.queues?.backoff ?? []), ...(props.queues?.unschedulable ?? [])].map(({ pod }) => pod),
  () => props.shown.isChosen,
)
const manual = computed(() => placement.binding?.preview ?? placement.preview)
const decision = computed(() => manual.value ?? props.shown.decision)
const isPlacing = computed(() => manual.value !== undefined && !placement.binding)
const isHeld = computed(() => debug.holdOf('scheduler') !== undefined)
const waiting = computed(() => waitingPods((cluster.podsByNode.get('') ?? []) as Pod[]))
/** The waiting pod whose reason the present shows. */
const stuck = computed(() => (decision.value ? undefined : (waiting.value.find(fitsNowhere) ?? waiting.value[0])))
/** A beginner's lesson leaves the figures out. */
const hasFigures = computed(() => !decision.value && parts.shown === undefined && isOffered('observe.tally'))
const minute = useLastMinute(() => (hasFigures.value ? props.processId : undefined))
const queue = computed(() => ({
  pending: waiting.value.map(keyOf),
  queues: isHeld.value ? props.queues : undefined,
  placed: manual.value ? [] : props.shown.placed,
  placedCount: manual.value ? 0 : props.shown.placedCount,
  chosen: decision.value?.pod ?? (stuck.value && keyOf(stuck.value)),
  isLit: decision.value !== undefined,
  placement,
  held: isHeld.value,
}))
const sentence = computed(() => {
  if (manual.value) {
    const pod = markedName(manual.value.pod)
    return placement.binding
      ? prose`You bound pod ${pod} to ${code(placement.binding.node)}. The API server does not check that it fits.`
      : prose`Pod ${pod} waits for the held scheduler. Drag it onto a node, or press Step.`
  }
  if (decision.value) return decisionCaption(decision.value, props.shown.isChosen ? 0 : props.shown.placedCount)
  const { figures, view } = minute
  if (waiting.value.length > 0 || figures?.meanSeconds === undefined) return standingSentence(waiting.value)
  return prose`${standingSentence([])} It placed ${counted(figures.placed.count, 'pod')} ${periodText(view!)}.`
})
const mark = computed(() => {
  if (decision.value) return manual.value ? undefined : outcomeMark(decision.value.outcome)
  return stuck.value && fitsNowhere(stuck.value) ? 'failed' : undefined
})
const isLoading = computed(() => !decision.value && (props.shown.isLoading || cluster.state === 'loading'))
const note = computed(() => (decision.value && !manual.value ? decisionNote(decision.value) : undefined))
const playback = usePlayback(
  () => decision.value?.id,
  () => (decision.value && !manual.value ? decisionSteps(decision.value) : []),
)
const rowCount = (height: number): number => Math.min(12, Math.max(4, fitting(height - 74, 42)))
const rowsIn = (height: number): NodeRow[] => (decision.value ? nodeRows(decision.value, rowCount(height)) : [])
const segmentsIn = (height: number): ScoreSegment[] =>
  isPlacing.value ? [] : scoreSegments(rowsIn(height).flatMap(({ score }) => score ?? []))
/** The meters show plain requests, so they differ from what NodeResourcesFit counts. */
const needsFitNote = computed(() => {
  const { leads = [] } = decision.value?.ranking ?? {}
  return !isPlacing.value && leads.some(({ plugin }) => plugin === 'NodeResourcesFit')
})
const preFiltered = computed(() => {
  const { preFilter = [], evaluated = 0, nodeCount = 0 } = decision.value ?? {}
  const found = preFilter.find(({ status, nodes }) => nodes || (status !== 'success' && status !== 'skipped'))
  if (!found || evaluated >= nodeCount) return ''
  const reason = found.nodes ? `the pod can run only on ${found.nodes.join(', ')}` : found.status
  return `Ruled out beforehand, ${counted(nodeCount - evaluated, 'node')}: ${reason} (${found.plugin}).`
})
const wires = computed((): Wire[] => {
  if (!decision.value) {
    const placed = [...(minute.figures?.byNode?.values() ?? [])]
    const largest = Math.max(0, ...placed.map(({ count }) => count))
    return placed.map(({ key, count }) => ({
      from: 'tray',
      to: `node ${key}`,
      tone: 'flow',
      width: flowWidth(count, largest),
    }))
  }
  const { scored = [], rejected = [], node: chosen } = decision.value
  const to = (node: string): Wire => ({ from: 'pod', to: `node ${node}`, plain: true })
  if (manual.value)
    return [
      { from: 'source', to: 'pod', tone: 'accent' },
      ...[...rejected, ...scored].map(({ node }): Wire =>
        node === placement.binding?.node
          ? { ...to(node), tone: 'accent', plain: false }
          : { ...to(node), tone: 'missing' },
      ),
    ]
  const isBound = (node: string): boolean => node === chosen && playback.reached(3)
  return [
    { from: 'source', to: 'pod', tone: 'accent', travelling: playback.step === 0 },
    ...rejected.map(({ node }): Wire => ({ ...to(node), tone: playback.reached(1) ? 'missing' : 'quiet' })),
    ...scored
      .toReversed()
      .map(({ node }): Wire =>
        isBound(node) ? { ...to(node), tone: 'accent', plain: false, travelling: playback.step === 3 } : to(node),
      ),
  ]
})
</script>

<template>
  <PictureCard
    label="Scheduling decision"
    :mark="mark"
    :record="manual ? undefined : shown.record"
    :is-loading="isLoading"
    :is-last-known="cluster.state === 'stale'"
    :wires="wires"
    :playback="playback"
  >
    <template #caption><MarkedText v-if="!isLoading" :text="sentence" /></template>
    <template #default="{ width, height }">
      <SchedulerOverview
        v-if="!isLoading && !decision"
        v-slot="{ rows }"
        :minute="hasFigures ? minute : undefined"
        :waiting="waiting"
        :stuck="stuck"
        :width="width"
        :height="height"
      >
        <PodColumn v-bind="queue" :rows="rows" />
      </SchedulerOverview>
      <div v-else-if="decision" class="layout">
        <PodColumn v-bind="queue" :rows="width > 960 ? fitting(height - 66, 28) : 1" />
        <PodRequests
          class="lit"
          :pod="decision.pod"
          :uid="decision.uid"
          :milli-cpu="decision.requests.milliCpu"
          :memory="decision.requests.memory"
          :draggable="isPlacing"
          @dragstart="$event.dataTransfer!.setData(draggedPodType, decision.pod)"
        />
        <div class="nodes" data-part="nodes">
          <div class="headings">
            <h2 class="heading">Nodes</h2>
            <span class="heading clip" title="Allocatable resources, less the requests of the node’s pods"
              >CPU, memory <small>before</small></span
            >
            <span class="heading" data-part="filter"><i class="step">2</i>Filter</span>
            <span class="last"
              ><span class="heading" data-part="score"><i class="step">3</i>Score</span
              ><span class="heading"><i class="step">4</i>Bind</span></span
            >
          </div>
          <NodeVerdict
            v-for="row in rowsIn(height)"
            :key="row.node"
            :row="row"
            :decision="decision"
            :segments="segmentsIn(height)"
            :placing="isPlacing"
            :bound-to="manual && placement.binding?.node"
            @bind="placement.bind($event, row.node)"
            :playback="playback"
          />
          <p v-if="preFiltered" class="tile missing none">{{ preFiltered }}</p>
          <p class="legend second">
            <OtherNode
              v-if="isPlacing && decision.nodeCount > rowsIn(height).length"
              @bind="placement.bind(decision.pod, $event)"
            />
            <OtherVerdicts
              v-else-if="decision.nodeCount > rowsIn(height).length"
              class="rest"
              :decision="decision"
              :shown="rowsIn(height)"
            />
            <template v-if="segmentsIn(height).length > 0">
              <span><i :style="{ background: sharedSegment.colour }" />{{ sharedSegment.label }}</span>
              <span>Extra points for</span>
            </template>
            <span v-for="segment in segmentsIn(height)" :key="segment.plugin" :title="segment.plugin"
              ><i :style="{ background: segment.colour }" />{{ segment.label }}</span
            >
          </p>
          <p v-if="note" class="note selectable" data-part="reason"><MarkedText :text="note" /></p>
          <p v-else-if="needsFitNote" class="legend third" data-part="detail">
            The room left counts this pod, and {{ unsetRequestNote }}.
          </p>
        </div>
      </div>
    </template>
    <template #debugger><HoldControls target="scheduler" /></template>
    <template #footer>
      <StepPanel v-model:chosen="placement.chosenKey" target="scheduler">
        <BindingReport v-if="placement.binding" :binding="placement.binding" />
      </StepPanel>
    </template>
  </PictureCard>
</template>

<style scoped>
.layout {
  --columns: 126px 150px 50px minmax(0, 1fr);
  display: grid;
  grid-template-columns: 224px 150px minmax(0, 1fr);
  gap: 28px;
}
.note {
  overflow-wrap: anywhere;
}
.layout :deep([draggable='true']) {
  cursor: grab;
}
.nodes {
  display: flex;
  flex-direction: column;
  gap: 4px;
}
.headings {
  display: grid;
  grid-template-columns: var(--columns);
  gap: var(--space-3);
  padding: 0 9px;
}
.last {
  display: flex;
  justify-content: space-between;
  padding-right: 6px;
}
.legend {
  display: flex;
  flex-wrap: wrap;
  justify-content: flex-end;
  gap: 0 var(--space-3);
}
.legend i {
  display: inline-block;
  width: 9px;
  height: 9px;
  margin-right: 4px;
  border-radius: 2px;
}
.rest {
  margin-right: auto;
}
.none {
  display: grid;
  flex: 1;
  place-items: center;
}
@container picture (max-width: 960px) {
  .layout {
    --columns: 120px 112px 46px minmax(0, 1fr);
    grid-template-columns: 150px minmax(440px, 1fr);
    grid-template-rows: auto 1fr;
    gap: 12px 20px;
  }
  .nodes {
    grid-area: 1 / 2 / 3;
  }
  .layout :deep(small) {
    display: none;
  }
}
</style>
