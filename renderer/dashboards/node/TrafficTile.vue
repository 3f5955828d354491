<script setup lang="ts" generic="Label extends string">
import { countText } from '../../../main/text/number.ts'
import type { TallyRow } from '../../../preload/contract/tally.ts'
import CountButton from '../now/CountButton.vue'
import type { TrafficLine } from './traffic.ts'

/** A rule or a name with its counts. Its parent sets `--pitch`. The slot has the name, and then details that may not fit. */
defineProps<{
  line: TrafficLine<Label>
  /** Names what is counted, such as "Connections to web". */
  label: string
  /** Follows the number that failed, such as "refused". */
  failure: string
  /** Without it, nothing was counted. */
  isCounted: boolean
  describe: (row: TallyRow<Label>) => string
  onChoose?: (() => void) | undefined
}>()
</script>

<template>
  <div class="tile line" :class="{ broken: line.failed.count > 0 }" :data-anchor="`line ${line.key}`">
    <component :is="onChoose ? 'button' : 'span'" class="words" @click="onChoose?.()"
      ><span class="one-line"><slot /></span
    ></component>
    <span v-if="isCounted" class="counts" data-part="detail">
      <CountButton
        v-if="line.served.count > 0 || line.failed.count === 0"
        class="served"
        :group="line.served"
        :label="label"
        :describe="describe"
      />
      <CountButton
        v-if="line.failed.count > 0"
        class="error"
        :group="line.failed"
        :text="`${countText(line.failed.count)} ${failure}`"
        :label="`${label}: ${failure}`"
        :describe="describe"
      />
    </span>
  </div>
</template>

<style scoped>
.line {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  height: min(38px, var(--pitch) - 4px);
  margin-bottom: max(4px, var(--pitch) - 38px);
}
.line.tile {
  padding-block: 0;
}
.line:has(> button:hover) {
  border-color: var(--text-third);
}
.words {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 1fr);
  align-items: center;
  align-self: stretch;
  min-width: 0;
}
.counts {
  display: flex;
  flex: none;
  justify-content: end;
  gap: var(--space-2);
  min-width: 4ch;
}
</style>
