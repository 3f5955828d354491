<script setup lang="ts">
import { computed } from 'vue'
import { keyOf } from '../../../../main/explain/objects/object.ts'
import { workloadColour } from '../../../shared/design/workload-colour.ts'
import { amountOf } from '../../parts/sections/amounts.ts'
import type { QuotaLimit } from './quota-users.ts'

/** A limit with its usage, split by workload. Its three parts are cells of the parent's grid. */
const props = defineProps<{ limit: QuotaLimit }>()
const segmentsMax = 8
const total = computed(() => Math.max(amountOf(props.limit.hard), amountOf(props.limit.used)) || 1)
const segments = computed(() =>
  props.limit.shares.slice(0, segmentsMax).map(({ reference, amount }) => ({
    key: keyOf(reference),
    name: reference.name,
    title: `${reference.kind} ${reference.name}: ${amount}`,
    share: amountOf(amount) / total.value,
    colour: workloadColour(reference.namespace, reference.name),
  })),
)
/** The smaller users, and what the status still counts of objects that are gone. */
const rest = computed(() =>
  segments.value.reduce((left, { share }) => left - share, amountOf(props.limit.used) / total.value),
)
const label = computed(() => [props.limit.name, ...segments.value.map(({ title }) => title)].join(', '))
</script>

<template>
  <div class="quota-bar">
    <span class="fact clip" :title="`${limit.name} in ResourceQuota ${limit.quota.metadata.name}`">{{
      limit.name
    }}</span>
    <span class="bar" role="img" :aria-label="label">
      <span
        v-for="{ key, name, title, share, colour } in segments"
        :key="key"
        class="segment fact"
        :style="{ width: `${100 * share}%`, '--colour': colour }"
        :title="title"
        ><span class="clip">{{ name }}</span></span
      >
      <span v-if="rest > 0.001" class="segment" :style="{ width: `${100 * rest}%` }" title="Others" />
    </span>
    <span class="fact figures" :class="{ error: limit.fullness >= 1 }">{{ limit.used }}/{{ limit.hard }}</span>
  </div>
</template>

<style scoped>
.quota-bar {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
}
.bar {
  display: flex;
  height: var(--quota-bar-height, 14px);
  overflow: hidden;
  border-radius: 3px;
  background: var(--hairline);
}
.segment {
  --colour: var(--text-third);
  display: flex;
  align-items: center;
  container-type: inline-size;
  border-right: 1px solid var(--depth-1);
  border-bottom: 2px solid var(--colour);
  background: color-mix(in srgb, var(--colour) 34%, var(--depth-1));
}
.segment span {
  padding-left: 3px;
  line-height: 1.2;
}
@container (width < 22px) {
  .segment span {
    display: none;
  }
}
.figures {
  text-align: right;
  white-space: nowrap;
}
</style>
