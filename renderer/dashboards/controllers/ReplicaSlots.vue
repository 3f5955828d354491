<script setup lang="ts">
import { computed } from 'vue'
import type { Comparison } from '../../../preload/contract/topics/controllers.ts'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'
import { countText } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import MeterBar from '../picture/MeterBar.vue'

/** Desired replicas as slots, above the actual ones. Large counts become bars. */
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
  <div class="slots" :style="{ '--colour': colour }">
    <span class="second">Desired</span><b class="fact">{{ countText(comparison.desired) }}</b>
    <MeterBar v-if="total > slotsMax" label="Desired" :used="comparison.desired" :total="total" />
    <span v-else class="row"><i v-for="n in comparison.desired" :key="n" class="slot" /></span>
    <span class="second">{{ actualLabel }}</span><b class="fact">{{ countText(comparison.actual) }}</b>
    <MeterBar v-if="total > slotsMax" :label="actualLabel" :used="comparison.actual" :total="total" />
    <span v-else class="row">
      <button
        v-for="pod in comparison.pods"
        :key="pod"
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
    <b class="gap"
      >{{ gap === 0 ? 'They match' : `${countText(Math.abs(gap))} too ${gap > 0 ? 'few' : 'many'}`
      }}{{ comparison.replicaSets?.outdated ? `, ${comparison.replicaSets.outdated} in older ones` : '' }}</b
    >
  </div>
</template>

<style scoped>
.slots {
  --slot: clamp(24px, 15cqh, 56px);
  display: grid;
  grid-template-columns: auto auto minmax(0, 1fr);
  align-items: center;
  gap: clamp(3px, 2.5cqh, 10px) 10px;
  font-size: var(--size-lead);
}
.fact {
  font-size: calc(var(--slot) * 0.72);
  line-height: 1;
  text-align: right;
}
.row {
  display: flex;
  align-items: center;
  gap: 3px;
  height: var(--slot);
}
.slot {
  display: grid;
  flex: 0 1 var(--slot);
  place-items: center;
  min-width: 24px;
  aspect-ratio: 1;
  border: 2px solid var(--text-third);
  border-radius: 50%;
  font-style: normal;
}
.filled {
  border: 0;
  background: var(--colour);
}
.lacking {
  border: 2px dashed var(--accent);
  color: var(--accent-text);
  font-weight: 700;
}
.gap {
  grid-column: 3;
  color: var(--accent-text);
}
@container picture (max-height: 200px) {
  .gap {
    display: none;
  }
}
</style>
