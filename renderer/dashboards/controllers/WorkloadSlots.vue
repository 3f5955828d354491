<script setup lang="ts">
import { computed } from 'vue'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import MeterBar from '../picture/MeterBar.vue'
import type { Workload } from './workloads.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

/** A slot for each desired pod: full if its pod is ready, half full if not, and dashed without a pod. */
const props = defineProps<{
  workload: Workload
  /** More slots than this become a bar. */
  max: number
  /** The names of the pods that the drawn work created. */
  created?: readonly string[]
}>()
const navigation = useNavigation()
const namespace = computed(() => props.workload.object.metadata.namespace ?? '')
const total = computed(() => Math.max(props.workload.desired, props.workload.pods.length))
/** A Job's successes whose pods have been deleted. */
const remembered = computed(() =>
  Math.max(0, props.workload.done - props.workload.pods.filter((pod) => pod.isDone).length),
)
const lacking = computed(() => Math.max(0, total.value - props.workload.pods.length - remembered.value))
const colour = computed(() => {
  const { isSystem, pods } = props.workload
  return isSystem || !pods[0] ? 'var(--text-third)' : workloadColour(namespace.value, workloadOfPod(pods[0].name))
})
const open = (name: string): void =>
  navigation.selectObject({ group: '', kind: 'Pod', namespace: namespace.value, name })
</script>

<template>
  <MeterBar
    v-if="total > max"
    :style="{ '--meter-colour': colour }"
    :label="`Pods ${workload.doneWord}`"
    :used="workload.done"
    :total="total"
  />
  <span v-else class="pod-slots" :style="{ '--colour': colour }">
    <i v-for="n in remembered" :key="n" class="slot done" />
    <button
      v-for="{ name, isDone } in workload.pods"
      :key="name"
      v-draws="{ group: '', kind: 'Pod', namespace, name }"
      class="slot"
      :class="{ done: isDone, created: created?.includes(name) }"
      :aria-label="`Pod ${name}`"
      :title="`${name}, ${isDone ? '' : 'not '}${workload.doneWord}`"
      @click="open(name)"
    />
    <i v-for="n in lacking" :key="-n" class="slot lacking" />
  </span>
</template>

<style scoped>
.pod-slots {
  display: flex;
  align-items: center;
  gap: 3px;
  min-height: var(--slot, 24px);
}
.slot {
  flex: 0 1 var(--slot, 24px);
  min-width: 24px;
  aspect-ratio: 1;
  border: 2px solid var(--colour);
  border-radius: 50%;
  background: linear-gradient(90deg, transparent 50%, var(--colour) 50%);
}
.done {
  background: var(--colour);
}
.created {
  border: 3px solid var(--accent);
  box-shadow: inset 0 0 0 2px var(--depth-2);
}
.lacking {
  border: 2px dashed var(--text-third);
  background: none;
}
</style>
