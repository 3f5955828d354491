<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import MapNodeName from './MapNodeName.vue'
import type { MachineInput } from './node-layout.ts'
import UnscheduledPods from './UnscheduledPods.vue'

/** The map's first line: the control plane's machines or the way back out, and the pods that have no node. */
const props = defineProps<{
  /** Those that do not stand among the nodes. */
  controls: readonly MachineInput[]
  hasControlPlane: boolean
  /** Where the map has moved to, outermost first. */
  trail: readonly { readonly text: string; readonly path: readonly string[] }[]
  nodeByName: ReadonlyMap<string, ApiObject>
  podsOf: (machine: string) => readonly ApiObject[]
  quiet: boolean
}>()
const lab = useLab()
const navigation = useNavigation()
/** While the lab starts, Kubernetes' own pods are all waiting. */
const waiting = computed(() => props.podsOf('').filter((pod) => !lab.isStarting || !isSystem(pod)))
const isOff = (machine: string): boolean => lab.machines.some(({ name, poweredOn }) => name === machine && !poweredOn)
</script>

<template>
  <div class="heading">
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
      <MapNodeName
        v-for="{ name, absent, agents } in controls"
        :key="name"
        class="second"
        :name="name"
        :node="nodeByName.get(name)"
        :pods="podsOf(name)"
        :off="isOff(name)"
        :absent="absent && agents.length === 0 ? ['kubelet'] : absent"
        :quiet="quiet"
      />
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
.waiting {
  margin-left: auto;
}
</style>
