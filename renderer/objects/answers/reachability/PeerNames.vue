<script setup lang="ts">
import { computed } from 'vue'
import { workloadColour } from '../../../shared/design/workload-colour.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import FirstFew from '../frame/FirstFew.vue'
import type { PeerClass } from './peers.ts'

/** A class's workloads. Those outside the namespace `home` show theirs. */
const props = defineProps<{ peer: PeerClass; home: string }>()
const navigation = useNavigation()
const namespace = computed(() => props.peer.pod?.metadata.namespace ?? '')
</script>

<template>
  <FirstFew v-slot="{ shown }" :items="[...peer.workloads]" :count="4">
    <button
      v-for="[workload, { metadata }] in shown"
      :key="workload"
      class="workload fact"
      :style="{ '--colour': workloadColour(namespace, workload) }"
      :title="`Pod ${namespace}/${metadata.name}`"
      @click="navigation.selectObject({ group: '', kind: 'Pod', namespace, name: metadata.name })"
    >
      <span v-if="namespace !== home" class="second">{{ namespace }}/</span>{{ workload }}
    </button>
  </FirstFew>
</template>

<style scoped>
.workload {
  padding: 0 6px;
  border-left: 3px solid var(--colour);
  border-radius: 3px;
  background: color-mix(in srgb, var(--colour) 14%, var(--depth-2));
}
.workload:hover {
  text-decoration: underline;
}
</style>
