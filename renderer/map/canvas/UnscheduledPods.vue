<script setup lang="ts">
import PodChip from '../../dashboards/picture/PodChip.vue'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { counted } from '../../../main/text/number.ts'
import { podColour } from './pod-colour.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

/** Unscheduled pods, drawn outside the machines. */
defineProps<{ pods: readonly ApiObject[] }>()
const cluster = useCluster()
const navigation = useNavigation()
const shownMax = 4
</script>

<template>
  <div class="unscheduled">
    <span class="second">{{ counted(pods.length, 'pod') }} without a node</span>
    <button
      v-for="pod in pods.slice(0, shownMax)"
      :key="pod.metadata.uid"
      v-draws="pod"
      :aria-label="`Pod ${pod.metadata.namespace}/${pod.metadata.name}: ${cluster.health(pod).sentence}`"
      :style="{ background: `color-mix(in srgb, ${podColour(pod)} 25%, transparent)` }"
      :title="`${pod.metadata.name}: ${cluster.health(pod).sentence}`"
      @click="navigation.selectObject(referenceTo(pod))"
    >
      <StateMark :mark="cluster.health(pod).mark" :size="12" />
    </button>
    <MoreItems :count="pods.length - shownMax" label="Other pods without a node">
      <PodChip
        v-for="pod in pods.slice(shownMax)"
        :key="pod.metadata.uid"
        :pod="`${pod.metadata.namespace}/${pod.metadata.name}`"
      />
    </MoreItems>
  </div>
</template>

<style scoped>
.unscheduled {
  display: flex;
  align-items: center;
  gap: 2px;
  white-space: nowrap;
  padding: 3px 8px;
  border: 1px dashed var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-0);
}
.unscheduled > span {
  margin-right: 6px;
}
button {
  display: flex;
  gap: 5px;
  align-items: center;
  padding: 3px;
  border-radius: 4px;
}
button:hover {
  box-shadow: inset 0 0 0 1px var(--text-third);
}
</style>
