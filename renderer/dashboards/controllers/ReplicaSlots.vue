<script setup lang="ts">
import { computed } from 'vue'
import type { Comparison } from '../../../preload/contract/topics/controllers.ts'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'
import { countText } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import MeterBar from '../picture/MeterBar.vue'
import './slots.css'
import { vDraws } from '../../shared/design/v-draws.ts'

/** What one reconcile compared: desired replicas as slots, above the actual ones. Large counts become bars. */
const props = defineProps<{ comparison: Comparison; namespace: string; slotsMax: number }>()
const navigation = useNavigation()
const total = computed(() => Math.max(props.comparison.desired, props.comparison.actual))
const gap = computed(() => props.comparison.desired - props.comparison.actual)
/** A Deployment's controller compares a ReplicaSet's size, whether or not its pods exist. */
const actualLabel = computed(() => (props.comparison.replicaSets ? 'ReplicaSet' : 'Actual'))
const colour = computed(() => {
  const pod = props.comparison.pods?.[0]
  return pod ? workloadColour(props.namespace, workloadOfPod(pod)) : 'var(--text-third)'
})
const open = (name: string): void =>
  navigation.selectObject({ group: '', kind: 'Pod', namespace: props.namespace, name })
</script>

<template>
  <div class="replica-slots" :style="{ '--colour': colour }">
    <span class="second">Desired</span><b class="fact">{{ countText(comparison.desired) }}</b>
    <MeterBar v-if="total > slotsMax" label="Desired" :used="comparison.desired" :total="total" />
    <span v-else class="row"><i v-for="n in comparison.desired" :key="n" class="slot" /></span>
    <span class="second">{{ actualLabel }}</span><b class="fact">{{ countText(comparison.actual) }}</b>
    <MeterBar v-if="total > slotsMax" :label="actualLabel" :used="comparison.actual" :total="total" />
    <span v-else class="row">
      <button
        v-for="pod in comparison.pods"
        :key="pod"
        v-draws="{ group: '', kind: 'Pod', namespace, name: pod }"
        class="slot filled"
        :aria-label="`Pod ${pod}`"
        :title="pod"
        @click="open(pod)"
      />
      <i
        v-for="n in comparison.actual - (comparison.pods?.length ?? 0)"
        :key="n"
        class="slot"
        :class="{ filled: !comparison.replicaSets }"
      />
      <i v-for="n in Math.max(0, gap)" :key="-n" class="slot lacking">+</i>
    </span>
    <b class="verdict"
      >{{ gap === 0 ? 'They matched' : `It found ${countText(Math.abs(gap))} too ${gap > 0 ? 'few' : 'many'}`
      }}{{ comparison.replicaSets?.outdated ? `, ${comparison.replicaSets.outdated} in older ones` : '' }}</b
    >
  </div>
</template>

<style scoped>
.replica-slots > .row > .filled {
  border: 0;
  background: var(--colour);
}
.replica-slots > .row > .lacking {
  border: 2px dashed var(--accent);
  color: var(--accent-text);
  font-weight: 700;
}
</style>
