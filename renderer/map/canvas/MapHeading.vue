<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, useTemplateRef, watch } from 'vue'
import type { StoryStep } from '../../../preload/contract/story.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { onResize } from '../../shared/design/on-resize.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import MapAgent from './MapAgent.vue'
import MapNodeName from './MapNodeName.vue'
import type { MachineInput } from './node-layout.ts'
import { endsOf } from './step-ends.ts'
import UnscheduledPods from './UnscheduledPods.vue'
import type { HeadingAgent } from './wiring.ts'

/** The map's first line: the control plane's machines or the way back out, and the pods that have no node. */
const props = defineProps<{
  /** Those that do not stand among the nodes. */
  controls: readonly MachineInput[]
  hasControlPlane: boolean
  /** Where the map has moved to, outermost first. */
  trail: readonly { readonly text: string; readonly path: readonly string[] }[]
  nodeByName: ReadonlyMap<string, ApiObject>
  podsOf: (machine: string) => readonly ApiObject[]
  step: StoryStep | undefined
  quiet: boolean
}>()
const emit = defineEmits<{ place: [agents: HeadingAgent[]] }>()
const lab = useLab()
const navigation = useNavigation()
/** While the lab starts, Kubernetes' own pods are all waiting. */
const waiting = computed(() => props.podsOf('').filter((pod) => !lab.isStarting || !isSystem(pod)))
const isOff = (machine: string): boolean => lab.machines.some(({ name, poweredOn }) => name === machine && !poweredOn)
const isDown = (machine: string, agent: string): boolean =>
  !lab.machines.some(({ name, processes }) => name === machine && processes.some((each) => each.name === agent))

/** These machines are nodes too. Their agents are drawn while they take part in a step, which counts them. */
const agents = computed(() => {
  const ends = props.step && props.trail.length === 0 ? endsOf(props.step) : []
  return props.controls.flatMap(({ name: machine, agents: names }) =>
    names
      .filter((name) => ends.some((end) => end.machine === machine && end.process === name))
      .map((name) => ({ name, machine })),
  )
})
const heading = useTemplateRef('heading')
/** CSS places the agents, so their wires need them measured. */
function measure(): void {
  const { offsetLeft: left, offsetTop: top } = heading.value!
  const slots = heading.value!.querySelectorAll<HTMLElement>('.slot')
  const placed = agents.value.map((agent, index): HeadingAgent => {
    const { offsetLeft, offsetTop, offsetWidth: width, offsetHeight: height } = slots[index]!
    return { ...agent, rect: { x: left + offsetLeft, y: top + offsetTop, width, height } }
  })
  emit('place', placed)
}
onResize(() => [heading.value], measure)
watch(agents, measure, { flush: 'post' })
</script>

<template>
  <div ref="heading" class="heading">
    <nav v-if="trail.length > 0" class="trail" aria-label="Breadcrumb">
      <template v-for="{ text, path } in [{ text: 'Cluster', path: [] }, ...trail.slice(0, -1)]" :key="text">
        <button
          class="out second"
          data-map-item
          tabindex="-1"
          title="Move out (Esc)"
          @click="navigation.go('map', ...path)"
        >
          {{ text }}
        </button>
        <ChevronRight class="third" :size="14" aria-hidden="true" />
      </template>
      <b class="clip">{{ trail.at(-1)!.text }}</b>
    </nav>
    <template v-else-if="hasControlPlane">
      <b>Control plane</b>
      <template v-for="{ name, absent, agents: all } in controls" :key="name">
        <MapNodeName
          class="second"
          :name="name"
          :node="nodeByName.get(name)"
          :pods="podsOf(name)"
          :off="isOff(name)"
          :absent="absent && all.length === 0 ? ['kubelet'] : absent"
          :quiet="quiet"
        />
        <div v-for="agent in agents.filter(({ machine }) => machine === name)" :key="agent.name" class="slot">
          <MapAgent v-bind="agent" :down="isDown(name, agent.name)" :narrow="false" />
        </div>
      </template>
    </template>
    <UnscheduledPods v-if="waiting.length > 0 && trail.length === 0" class="waiting" :pods="waiting" />
  </div>
</template>

<style scoped>
/* The switch has the left corner, and the map's tools the right one. */
.heading {
  position: absolute;
  z-index: 3;
  inset: 4px var(--tools-width, 0) auto var(--heading-left);
  display: flex;
  align-items: center;
  gap: var(--space-1);
  height: 28px;
  white-space: nowrap;
  pointer-events: none;
}
.heading > * {
  pointer-events: auto;
}
/* The API server stands on this line too. */
.trail {
  display: flex;
  align-items: center;
  gap: var(--space-1);
  max-width: calc(var(--hub-left) - var(--heading-left) - 24px);
}
.trail svg {
  flex: none;
}
b,
.out {
  font-size: var(--size-lead);
}
b {
  font-weight: 600;
}
.out {
  cursor: zoom-out;
}
.out:hover {
  color: var(--text);
  text-decoration: underline;
}
.slot {
  position: relative;
  flex: none;
  width: 90px;
  height: 24px;
}
.slot > * {
  inset: 0;
}
.waiting {
  margin-left: auto;
}
</style>
