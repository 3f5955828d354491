<script setup lang="ts">
import { Zap } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import type { MachineView } from '../../../preload/contract/observe.ts'
import { nameKey, nodeReference, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { isCordoned, useCluster } from '../../shared/stores/cluster.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useFaults } from '../../shared/stores/faults.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useVersions } from '../../shared/stores/versions.ts'
import { countdownWidth } from './countdown-text.ts'
import { place } from './geometry.ts'
import type { Load } from './load.ts'
import MapAgent from './MapAgent.vue'
import MapCountdown from './MapCountdown.vue'
import MapNodeName from './MapNodeName.vue'
import MapPod from './MapPod.vue'
import MapPodGroup from './MapPodGroup.vue'
import { agentHeight, type MachineBox } from './node-layout.ts'
import NodeTags from './NodeTags.vue'
import type { PodCell } from './pod-layout.ts'
import type { RevisionOf } from './revisions.ts'
import { goCloser } from './use-node-health.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

const MapOpenPod = defineAsyncComponent(() => import('./MapOpenPod.vue'))
const NodeFooter = defineAsyncComponent(() => import('./NodeFooter.vue'))

/** A machine with its agents on its top edge, and its pods inside. */
const props = defineProps<{
  box: MachineBox
  node: ApiObject | undefined
  pods: readonly ApiObject[]
  claims: readonly ObjectReference[]
  cells: readonly PodCell[]
  machine: MachineView | undefined
  highlighted: ReadonlySet<ApiObject> | undefined
  /** It shows a story's step. */
  isStep: boolean
  /** Live figures and actions are hidden. */
  quiet: boolean
  isCloseUp: boolean
  revisionOf: RevisionOf
  load: Load | undefined
}>()
const cluster = useCluster()
const countdowns = useCountdowns()
const faults = useFaults()
const navigation = useNavigation()
const versions = useVersions()

const off = computed(() => props.machine?.poweredOn === false)
const started = computed(() => props.box.agents.filter(({ name }) => !props.box.absent?.includes(name)))
const vacant = computed(() => props.box.agents.filter((agent) => !started.value.includes(agent)))
const isEmpty = computed(() => props.box.absent !== undefined && started.value.length + props.pods.length === 0)
const isDown = (name: string): boolean => !props.machine?.processes.some((process) => process.name === name)
const fault = computed(() => faults.active.find(({ machine }) => machine === props.box.name))
const isFailing = computed(() => off.value || (props.node !== undefined && fault.value !== undefined))
const folded = computed(() => {
  const shown = new Set(props.cells.flatMap(({ pods }) => pods))
  const pods = props.pods.filter((pod) => !shown.has(pod))
  return { pods, count: pods.length, isPending: pods.some((pod) => cluster.health(pod).mark === 'pending') }
})
const countdown = computed(() =>
  props.node && !props.quiet ? countdowns.of(`Node//${props.node.metadata.name}`)[0] : undefined,
)
/** The px that the name, its mark and the button leave beside a whole countdown. */
const spare = computed(() =>
  countdown.value ? props.box.rect.width - props.box.name.length * 9 - 80 - countdownWidth(countdown.value) : Infinity,
)
const isLit = ({ pods }: PodCell): boolean => pods.some((pod) => props.highlighted?.has(pod))
</script>

<template>
  <div
    v-draws="node"
    class="machine"
    :class="{
      off,
      failing: isFailing,
      cordoned: isCordoned(node),
      chosen: !isCloseUp && navigation.isSelected(nodeReference(node?.metadata.name ?? box.name)),
      bare: box.agents.length === 0,
    }"
    :style="place(box.rect)"
  >
    <div class="top">
      <MapNodeName :name="box.name" :node="node" :pods="pods" :off="off" :absent="box.absent" :quiet="quiet" />
      <span v-if="isCloseUp" class="second address">{{ machine?.address }}</span>
      <span v-if="fault || countdown" class="fault">
        <span v-if="fault && spare >= (off ? 30 : 80)"
          >{{ off ? 'off' : 'partitioned' }}{{ countdown ? ' ·' : '' }}</span
        >
        <MapCountdown v-if="countdown" :countdown="countdown" :brief="spare < 0" />
      </span>
      <button
        v-else-if="folded.count > 0 && box.rect.width >= (versions.differ ? 340 : 230)"
        v-draws="folded.pods"
        class="folded second"
        data-map-item
        tabindex="-1"
        :aria-label="`${folded.count} system pods on ${box.name}`"
        title="Show Kubernetes’ own pods"
        @click="navigation.goCloser({ view: 'map', path: ['node', box.name] })"
      >
        <StateMark v-if="folded.isPending" mark="pending" :size="10" />{{ folded.count }} system
      </button>
      <button
        v-if="machine && !quiet && !isCloseUp"
        class="icon-button"
        data-map-item
        tabindex="-1"
        :aria-label="`Faults on ${box.name}`"
        title="Power off, partition or kill"
        @click="navigation.go('map', 'faults', box.name)"
      >
        <Zap :size="14" />
      </button>
    </div>
    <p v-if="isEmpty" class="empty third">Empty machine</p>
    <div v-else-if="!isCloseUp" class="floor" @click="goCloser({ name: box.name, node })" />
    <NodeTags :node="node" :claims="claims" :width="box.rect.width" />
    <NodeFooter
      v-if="isCloseUp && cells[0]?.style !== 'open'"
      :name="box.name"
      :node="node"
      :pods="pods"
      :machine="quiet ? undefined : machine"
    />
  </div>
  <template v-if="!isEmpty">
    <div v-for="{ name, rect } in vacant" :key="name" class="vacant" :style="place(rect)" />
  </template>
  <MapAgent
    v-for="{ name, rect } in started"
    :key="name"
    :name="name"
    :machine="box.name"
    :down="isDown(name)"
    :narrow="rect.width <= agentHeight"
    :style="place(rect)"
  />
  <template
    v-for="cell in cells"
    :key="`${cell.style === 'group' || cell.style === 'rest'} ${cell.pods[0].metadata.uid}`"
  >
    <MapOpenPod v-if="cell.style === 'open'" :pod="cell.pods[0]" :rect="cell.rect" :stale="off" />
    <MapPod
      v-else-if="cell.style === 'card' || cell.style === 'row'"
      :class="{ lit: isLit(cell) }"
      :pod="cell.pods[0]"
      :rect="cell.rect"
      :is-card="cell.style === 'card'"
      :revision="revisionOf(cell.pods[0])"
      :load="load?.pods.get(nameKey(cell.pods[0]))"
      :stale="off"
      :quiet="isStep"
    />
    <MapPodGroup
      v-else
      :class="{ lit: isLit(cell) }"
      :cell="cell"
      :node="box.name"
      :stale="off"
      :is-only="cells.length === 1"
    />
  </template>
</template>

<style scoped>
.machine {
  position: absolute;
  display: flex;
  flex-direction: column;
  padding: 15px 6px 0 8px;
  border: 1px solid var(--hairline-strong);
  border-radius: 16px;
  background: var(--depth-2);
}
.bare {
  padding-top: 5px;
}
.cordoned {
  border: 1px dashed var(--state-pending);
}
.chosen {
  border-color: var(--accent);
}
.failing {
  border: 1px dashed var(--danger);
}
.off {
  background: transparent;
}
.top {
  display: flex;
  flex: none;
  align-items: center;
  height: 26px;
}
.top :deep(.name) {
  font-size: var(--size-lead);
  font-weight: 600;
}
.top > :nth-child(2) {
  margin-left: auto;
}
.address {
  margin-right: var(--space-2);
  font-family: var(--face-facts);
}
.fault,
.folded {
  display: flex;
  flex: none;
  align-items: center;
  gap: 5px;
  height: 24px;
  padding: 0 6px;
  border-radius: var(--radius);
}
.fault {
  color: var(--danger);
}
.folded:hover {
  background: var(--depth-hover);
}
.icon-button {
  flex: none;
  width: 26px;
  height: 26px;
}
.floor {
  flex: 1;
  cursor: zoom-in;
}
.empty {
  margin: auto;
}
.vacant {
  position: absolute;
  border: 1px dashed var(--hairline-strong);
  border-radius: 13px;
  background: var(--depth-0);
}
</style>
