<script setup lang="ts">
import { computed } from 'vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import type { KubeletLabel } from '../../../preload/contract/topics/node-work.ts'
import type { HeartbeatView, PodLane, PodStageName } from '../../../preload/contract/topics/pod-lanes.ts'
import { counted } from '../../../main/text/number.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { periodText } from '../now/counts.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import PodChip from '../picture/PodChip.vue'
import { useOutage } from '../picture/use-outage.ts'
import { fitting } from '../picture/use-size.ts'
import { actions, nodeWork, podWork, troubleIn, type Work } from './kubelet-figures.ts'
import { isSystemLane, laneKey, orderLanes, stagePurposes, stageTitles } from './lane-story.ts'
import LaneRow from './LaneRow.vue'
import OtherLanes from './OtherLanes.vue'
import WorkCounts from './WorkCounts.vue'

/** As many lanes as fit. `unseen` has the pods that are assigned to the node, but that its kubelet has not heard of. */
const props = defineProps<{
  machine: string
  lanes: readonly PodLane[]
  unseen: readonly string[]
  chosen: PodLane | undefined
  isLit: (lane: PodLane) => boolean
  /** The system's pods get lanes too, if all fit. */
  listsSystem: boolean
  step: number | undefined
  heartbeat: HeartbeatView | undefined
  /** The last minute's work, which only the present shows. */
  tally: TallyView<KubeletLabel> | undefined
  width: number
  height: number
}>()
defineEmits<{ choose: [lane: PodLane, stage?: PodStageName] }>()
const navigation = useNavigation()
const runtimeOutage = useOutage('runtime', () => props.machine)
const runtimeFault = computed(() => {
  if (props.heartbeat?.runtimeProblem) return 'The container runtime does not answer'
  return props.heartbeat?.networkProblem && 'The network plugin (CNI) is not ready'
})
const total = computed(() => props.tally && nodeWork(props.tally, props.machine))
const workOf = (lane: PodLane): Work | undefined => total.value && podWork(props.tally!, laneKey(lane))
/** The counts have columns of their own, or else a line under each lane. */
const hasColumns = computed(() => total.value !== undefined && props.width > 940)
const laneHeight = computed(() => (total.value && !hasColumns.value ? 50 : 27))
/** The width that would leave the stages as much room without the counts' columns. */
const trackWidth = computed(() => props.width - (hasColumns.value ? 310 : 0))
const hasPurposes = computed(() => trackWidth.value > 760 && props.height > 110)
const rooms = computed(() =>
  fitting(
    props.height - 42 - (hasPurposes.value ? 16 : 0) - (props.unseen.length > 0 ? 27 : 0) - (props.tally ? 24 : 0),
    laneHeight.value,
  ),
)
const shown = computed(() => {
  const troubled = new Set(
    props.lanes.filter((lane) => lane.outcome === 'stuck' || (total.value && troubleIn(workOf(lane)!))),
  )
  // The system's pods are folded beside the user's, unless one is the news.
  const isFolded = (lane: PodLane): boolean => isSystemLane(lane) && lane !== props.chosen && !troubled.has(lane)
  const hasOwn = !props.lanes.every(isSystemLane) || (props.chosen !== undefined && !isSystemLane(props.chosen))
  const listsAll = !hasOwn || (props.listsSystem && props.lanes.length <= rooms.value)
  const ordered = orderLanes(props.lanes).filter((lane) => listsAll || !isFolded(lane))
  const weight = (lane: PodLane): number =>
    lane === props.chosen ? 3 : Number(lane.outcome === 'stuck') + Number(troubled.has(lane))
  const kept = new Set([...ordered].sort((a, b) => weight(b) - weight(a)).slice(0, rooms.value))
  return ordered.filter((lane) => kept.has(lane))
})
const hidden = computed(() => props.lanes.filter((lane) => !shown.value.includes(lane)))
/** Short enough for the names' column. The menu has each pod's state. */
const rest = computed(() => {
  const { length } = hidden.value
  const stuck = hidden.value.filter(({ outcome }) => outcome === 'stuck').length
  if (stuck > 0) return `${length} more, ${stuck} not ready`
  return counted(length, hidden.value.every(isSystemLane) ? 'system pod' : 'more pod')
})
const firstRow = computed(() => (props.unseen.length > 0 ? 4 : 3))
</script>

<template>
  <div
    class="lanes"
    :class="{ counted: hasColumns }"
    data-part="lanes"
    :style="{ '--rows': Math.max(1, shown.length + firstRow - 3), '--lane': `${laneHeight}px` }"
  >
    <div class="runtime" :class="{ down: runtimeOutage || runtimeFault }">
      <DependencyFault v-if="runtimeOutage" component="runtime" :machine="machine" />
      <button
        v-else
        :class="runtimeFault ? 'error' : 'third'"
        @click="navigation.open({ view: 'runtime', path: [], on: machine })"
      >
        {{ runtimeFault || 'through the container runtime' }}
      </button>
    </div>
    <div class="corner">
      <span class="heading clip">Pods on this node</span>
      <OtherLanes :lanes="hidden" :text="`+ ${rest}`" @choose="$emit('choose', $event)" />
    </div>
    <span
      v-for="(titles, name, index) in stageTitles"
      :key="name"
      class="heading stage"
      :data-part="name"
      :style="{ gridColumn: index + 2 }"
      >{{ hasPurposes ? stagePurposes[name] : titles[0] }}
      <small v-if="hasPurposes">{{ titles[trackWidth > 1120 ? 1 : 0] }}</small></span
    >
    <span class="heading status">Status</span>
    <template v-if="hasColumns">
      <span class="period third">{{ capitalized(periodText(tally!)) }}</span>
      <span v-for="(action, index) in actions" :key="action" class="heading action" :style="{ gridColumn: index + 10 }"
        >{{ capitalized(action) }}s</span
      >
    </template>
    <div v-if="unseen.length > 0" class="unseen">
      <PodChip :pod="unseen[0]!" mark="pending" />
      <MoreItems :count="unseen.length - 1" label="Other pods that the kubelet has not seen">
        <PodChip v-for="pod in unseen.slice(1)" :key="pod" :pod="pod" mark="pending" />
      </MoreItems>
      <span class="error"
        >{{ unseen.length > 1 ? 'are' : 'is' }} assigned here, but the kubelet has not seen
        {{ unseen.length > 1 ? 'them' : 'it' }}</span
      >
    </div>
    <LaneRow
      v-for="(lane, index) in shown"
      :key="lane.uid"
      :style="{ gridRow: firstRow + index }"
      :lane="lane"
      :work="workOf(lane)"
      :has-columns="hasColumns"
      :is-tight="trackWidth <= 960"
      :lit="isLit(lane)"
      :muted="isSystemLane(lane) || lane.outcome === 'removed'"
      :step="lane === chosen ? step : undefined"
      @choose="(stage) => $emit('choose', lane, stage)"
    />
    <WorkCounts v-if="total" class="total" :work="total" :of="machine" none="no probe, restart or pull">
      <span class="second">All pods, {{ periodText(tally!) }}:</span>
    </WorkCounts>
    <span v-else-if="tally" class="total third">Probes, restarts and pulls were not counted in this minute</span>
  </div>
</template>

<style scoped>
.lanes {
  display: grid;
  grid-template-columns: minmax(130px, 2fr) repeat(7, minmax(0, 1fr)) 120px;
  grid-template-rows: 24px auto repeat(var(--rows), minmax(var(--lane), max(var(--lane), 46px))) 2px;
  align-content: center;
  min-height: 0;
}
.counted {
  grid-template-columns: minmax(130px, 3fr) repeat(7, minmax(60px, 1fr)) 120px repeat(3, minmax(66px, max-content));
}
/* A stage with a short title gives its room to the pods' names. */
@container picture (max-width: 760px) {
  .lanes {
    grid-template-columns: 164px 5fr 6.6fr 6.6fr 3.8fr 3.6fr 4.4fr 5.4fr 112px;
  }
  .stage {
    min-width: 0;
    justify-content: center;
  }
}
.period {
  grid-area: 1 / 10 / 2 / -1;
  place-self: end;
  white-space: nowrap;
}
.action {
  grid-row: 2;
  justify-self: end;
}
.total {
  grid-area: -1 / 1 / auto / -1;
  justify-self: end;
  line-height: 24px;
}
.runtime {
  display: flex;
  grid-area: 1 / 4 / -1 / 8;
  align-items: start;
  justify-content: center;
  border: 1px solid transparent;
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.runtime > button {
  min-height: 24px;
  margin-top: -1px;
}
.runtime .error {
  font-weight: 600;
}
.down {
  border: 1px dashed var(--danger);
}
.corner {
  display: grid;
  grid-area: 1 / 1 / 3;
  grid-template-columns: minmax(0, 1fr);
  align-content: end;
}
.corner :deep(.more-items > button) {
  max-width: 100%;
  overflow: hidden;
  text-overflow: ellipsis;
}
.lanes .stage small {
  margin: 0;
}
.stage {
  display: grid;
  grid-row: 2;
  justify-items: center;
  line-height: 16px;
  white-space: nowrap;
}
.status {
  grid-area: 2 / 9;
  padding-left: 5px;
}
.unseen {
  display: flex;
  grid-area: 3 / 1 / 4 / -1;
  align-items: center;
  gap: var(--space-2);
}
</style>
