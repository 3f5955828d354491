<script setup lang="ts" generic="Label extends string">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { TallyRow } from '../../../preload/contract/tally.ts'
import FittedName from '../../shared/design/FittedName.vue'
import CountButton from './CountButton.vue'
import { groupOf, type Group } from './counts.ts'
import { useSteadyOrder } from './steady-order.ts'

/** The largest groups as bars, and one count for the rest. The slot `name` replaces a group's key, and `note` follows its count. */
const props = defineProps<{
  groups: readonly Group<Label>[]
  /** How many lines fit. */
  limit: number
  /** What a group is, such as "kind". */
  noun: string
  /** Names what is counted, such as "Writes". */
  label: string
  describe: (row: TallyRow<Label>) => string
  /** Heartbeats are grey. */
  toneOf?: (group: Group<Label>) => 'routine' | 'failed' | undefined
}>()
defineSlots<{ name?(props: { group: Group<Label> }): unknown; note?(props: { group: Group<Label> }): unknown }>()
const ordered = useSteadyOrder(() => props.groups)
const shown = computed(() =>
  ordered.value.slice(0, ordered.value.length > props.limit ? Math.max(1, props.limit - 1) : undefined),
)
const others = computed(() => ordered.value.slice(shown.value.length))
const rest = computed(() => groupOf(others.value.flatMap(({ rows }) => rows)))
const largest = computed(() => Math.max(1, ...shown.value.map(({ count }) => count)))
</script>

<template>
  <ul class="count-bars" :aria-label="label">
    <li v-for="group in shown" :key="group.key" :class="toneOf?.(group)">
      <slot name="name" :group="group"><FittedName :name="group.key" /></slot>
      <span><span class="bar" :style="{ width: `${(100 * group.count) / largest}%` }" /></span>
      <CountButton :group="group" :label="`${label}: ${group.key}`" :describe="describe" />
      <span class="note second"><slot name="note" :group="group" /></span>
    </li>
    <li v-if="others.length > 0" class="second">
      <span class="others">{{ counted(others.length, `other ${noun}`) }}</span>
      <CountButton :group="rest" :label="`${label}: the others`" :describe="describe" />
    </li>
  </ul>
</template>

<style scoped>
.count-bars {
  display: grid;
  grid-template-columns: minmax(0, max-content) minmax(24px, 120px) minmax(3ch, max-content) minmax(0, 1fr);
  grid-auto-rows: 26px;
  column-gap: var(--space-2);
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
}
li > .count {
  justify-self: end;
}
.others {
  grid-column: span 2;
  white-space: nowrap;
}
.bar {
  display: block;
  min-width: 3px;
  height: 12px;
  border-radius: 3px;
  background: var(--traffic-user);
}
.routine .bar {
  background: var(--traffic-heartbeat);
}
.failed {
  color: var(--danger);
}
.failed .bar {
  background: var(--danger);
}
/* A note that does not fit whole wraps out of sight. */
.note {
  display: flex;
  flex-wrap: wrap;
  height: 1lh;
  overflow: clip;
  white-space: nowrap;
}
.note::before {
  content: '';
  height: 1lh;
}
</style>
