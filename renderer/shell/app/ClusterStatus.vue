<script setup lang="ts">
import { CircleDashed } from '@lucide/vue'
import { computed } from 'vue'
import StateMark from '../../shared/design/StateMark.vue'
import { apiOutage } from '../../shared/stores/api-server-health.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** How many nodes are Ready, or why that is not known. It is a button only while there is something to look into. */
const lab = useLab()
const cluster = useCluster()
const components = useComponents()
const navigation = useNavigation()

const outage = computed(
  () =>
    lab.connected &&
    lab.machines.length > 0 &&
    lab.state?.phase !== 'starting' &&
    apiOutage(lab.named('kube-apiserver')),
)
const health = computed(() => {
  const all = cluster.nodes.length
  if (!lab.connected) return { mark: 'unknown', text: '–', description: 'The lab cannot be reached' } as const
  if (all === 0) return { mark: 'pending', text: '0/0', description: 'No node has registered yet' } as const
  const ready = cluster.readyNodes
  const shortfall = ready === 0 && !lab.isStarting ? 'failed' : 'pending'
  return {
    mark: ready === all ? 'running' : shortfall,
    text: `${ready}/${all}`,
    description: `${ready} of ${all} nodes are Ready`,
  } as const
})
const isFine = computed(() => health.value.mark === 'running')
</script>

<template>
  <button v-if="components.awaitsApiServer" class="status-button health" @click="navigation.go('map')">
    <CircleDashed class="third" :size="13" aria-hidden="true" /><span class="second">No API server yet</span>
  </button>
  <button
    v-else-if="outage"
    class="status-button health"
    title="Node and pod status may be out of date"
    @click="navigation.go('problems')"
  >
    <StateMark mark="failed" />{{ outage }}
  </button>
  <component
    :is="isFine ? 'span' : 'button'"
    v-else-if="!lab.remote || (lab.remote.status === 'connected' && !cluster.nodesUnknown)"
    class="status-button health"
    :role="isFine ? 'img' : undefined"
    :aria-label="health.description"
    :title="health.description"
    @click="isFine || navigation.open({ view: 'nodes', path: [], tab: 'nodes' })"
  >
    <StateMark :mark="health.mark" /><span>{{ health.text }}</span
    ><span class="wide">nodes</span>
  </component>
</template>

<style scoped>
@media (max-width: 1300px) {
  .wide {
    display: none;
  }
}
</style>
