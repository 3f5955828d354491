<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { clockText, durationText } from '../../../main/text/time.ts'
import FlowDiagram from '../charts/FlowDiagram.vue'
import { callsOf, lifecycleSteps } from './pod-lifecycle.ts'

const props = defineProps<{ machine: string; pods: readonly ApiObject[] }>()
const lab = useLab()
const { value: runtime } = useTopic(() => lab.runtimeOf(props.machine)?.id, 'cri')
const chosen = ref('')
const pod = computed(
  () =>
    (props.pods.find((each) => keyOf(each) === chosen.value) ??
      props.pods.find((each) => !isSystemPod(keyOf(each))) ??
      props.pods[0]) as unknown as Pod | undefined,
)
const calls = computed(() => (pod.value && runtime.value ? callsOf(pod.value, runtime.value) : []))
const longest = computed(() => Math.max(1, ...calls.value.map(({ durationMs }) => durationMs)))
</script>

<template>
  <EmptyState v-if="!pod" title="No pods on this node" />
  <Panel v-else title="Pod lifecycle" note="Conditions, then the kubelet’s CRI calls to the runtime" class="lifecycle">
    <template #tools>
      <select
        class="field fact"
        aria-label="Pod"
        :value="keyOf(pod)"
        @change="chosen = ($event.target as HTMLSelectElement).value"
      >
        <option v-for="key in pods.map(keyOf)" :key="key">{{ key }}</option>
      </select>
    </template>
    <FlowDiagram label="Conditions" :steps="lifecycleSteps(pod)" />
    <ul v-if="calls.length > 0" aria-label="CRI calls" class="selectable">
      <li v-for="(call, index) in calls" :key="index" class="fact" :class="{ failed: call.error }">
        <span class="third">{{ clockText(call.time, 3) }}</span>
        <b>{{ call.method }}</b>
        <span>{{ call.error ?? call.about }}</span>
        <i :style="{ width: `${(call.durationMs / longest) * 100}%` }" />
        <span>{{ durationText(call.durationMs) }}</span>
      </li>
    </ul>
    <p v-else class="third">None of the runtime’s recent calls is about this pod.</p>
  </Panel>
</template>

<style scoped>
.lifecycle {
  flex: none;
}
select {
  max-width: 300px;
}
li,
p {
  padding: 4px var(--space-3);
  border-top: 1px solid var(--hairline);
}
li {
  display: grid;
  grid-template-columns: auto 130px minmax(0, 3fr) 1fr 60px;
  align-items: center;
  gap: var(--space-3);
  overflow-wrap: anywhere;
}
.failed {
  color: var(--danger);
}
i {
  min-width: 2px;
  height: 8px;
  border-radius: 2px;
  background: var(--traffic-node);
}
</style>
