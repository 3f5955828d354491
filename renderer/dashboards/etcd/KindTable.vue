<script setup lang="ts">
import { Database } from '@lucide/vue'
import { computed } from 'vue'
import { bytesText, counted, countText } from '../../../main/text/number.ts'
import type { KindUsage } from '../../../preload/contract/topics/etcd.ts'
import FittedName from '../../shared/design/FittedName.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CountButton from '../now/CountButton.vue'
import { groupOf } from '../now/counts.ts'
import { describeWrite, isHeartbeatKind, kindLines, storedKindName, type WriteGroup } from './write-counts.ts'

/** The database, by kind. `held` is not known for the past, and `written` is not known in a gap. */
const props = defineProps<{
  held: readonly KindUsage[] | undefined
  written: readonly WriteGroup[] | undefined
  rows: number
}>()
const navigation = useNavigation()
const lines = computed(() => kindLines(props.held ?? [], props.written ?? [], props.rows))
const largest = computed(() => Math.max(1, props.held?.[0]?.bytes ?? 0))
const sumOf = (field: 'keys' | 'bytes'): number => lines.value.others.reduce((sum, line) => sum + line[field], 0)
const usageText = ({ kind, keys, bytes }: KindUsage): string =>
  `${storedKindName(kind)}: ${counted(keys, 'key')}, ${bytesText(bytes)}`
const browse = (kind: string): void => navigation.adjust({ tab: 'keys', path: [kind ? `/registry/${kind}/` : '/'] })
</script>

<template>
  <div class="tile kinds" role="table" aria-label="Keys by kind" data-part="kinds">
    <div class="line heading" role="row">
      <span class="number" role="columnheader">Writes</span>
      <span class="title" role="columnheader"><Database :size="14" /> Kind</span>
      <template v-if="held">
        <span class="number" role="columnheader">Keys</span>
        <span class="size" role="columnheader">Size</span>
      </template>
    </div>
    <div
      v-for="{ kind, keys, bytes, writes } in lines.shown"
      :key="kind"
      class="line"
      :class="{ written: writes.count > 0 && !isHeartbeatKind(kind) }"
      role="row"
      :data-anchor="`kind ${kind}`"
    >
      <span class="number" role="cell">
        <CountButton
          v-if="writes.count > 0"
          :group="writes"
          :label="`Writes: ${storedKindName(kind)}`"
          :describe="describeWrite"
        />
        <span v-else-if="!written" class="third" title="Not counted">?</span>
      </span>
      <span class="title" role="rowheader"><FittedName :name="storedKindName(kind)" /></span>
      <template v-if="held">
        <span class="number" role="cell">
          <button class="keys" title="Browse these keys" @click="browse(kind)">{{ countText(keys) }}</button>
        </span>
        <span class="size second" role="cell">
          <span class="bytes">{{ bytesText(bytes) }}</span>
          <span class="scale"><span class="bar" :style="{ width: `${(100 * bytes) / largest}%` }" /></span>
        </span>
      </template>
    </div>
    <div v-if="lines.others.length > 0" class="line second" role="row">
      <span class="number" role="cell">
        <CountButton
          v-if="lines.others.some(({ writes }) => writes.count > 0)"
          :group="groupOf(lines.others.flatMap(({ writes }) => writes.rows))"
          label="Writes: the other kinds"
          :describe="describeWrite"
        />
      </span>
      <span role="rowheader">
        <MoreItems
          :count="lines.others.length"
          :text="counted(lines.others.length, 'other kind')"
          label="Other kinds"
          :items="lines.others.map((line) => (held ? usageText(line) : storedKindName(line.kind)))"
        />
      </span>
      <template v-if="held">
        <span class="number" role="cell">{{ countText(sumOf('keys')) }}</span>
        <span class="size" role="cell"
          ><span class="bytes">{{ bytesText(sumOf('bytes')) }}</span></span
        >
      </template>
    </div>
  </div>
</template>

<style scoped>
.picture .kinds {
  display: grid;
  grid-template-columns: max-content minmax(0, max-content) max-content minmax(64px, 1fr);
  grid-auto-rows: 26px;
  align-content: start;
  column-gap: var(--space-3);
  padding: 4px 0;
  border-radius: var(--radius-large);
  font-variant-numeric: tabular-nums;
}
.line {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  padding-inline: 10px;
}
.number {
  text-align: right;
}
.title,
.size {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}
.keys {
  min-width: 24px;
  min-height: 24px;
  text-align: right;
  text-decoration: underline dotted var(--text-third);
  text-underline-offset: 2px;
}
.keys:hover {
  color: var(--accent-text);
}
.bytes {
  flex: none;
  width: 54px;
  white-space: nowrap;
}
.scale {
  flex: 1;
}
.bar {
  display: block;
  min-width: 2px;
  height: 12px;
  border-radius: 3px;
  background: var(--traffic-heartbeat);
}
.written .bar {
  background: var(--traffic-user);
}
</style>
