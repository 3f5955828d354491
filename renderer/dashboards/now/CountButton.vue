<script setup lang="ts" generic="Label extends string">
import { countText } from '../../../main/text/number.ts'
import type { TallyRow } from '../../../preload/contract/tally.ts'
import PopoverButton from '../../shared/design/PopoverButton.vue'
import CountRecords from './CountRecords.vue'
import type { Group } from './counts.ts'

/** A figure of the last minute, which opens the records behind it. It is a button, so it cannot stand inside one. */
defineProps<{
  group: Group<Label>
  /** Names what is counted, such as "Requests of the scheduler". */
  label: string
  /** Rows with the same words are one line of the list. */
  describe: (row: TallyRow<Label>) => string
  /** Without it, the count stands alone. */
  text?: string | undefined
}>()
</script>

<template>
  <PopoverButton
    v-if="group.count > 0"
    v-slot="{ close }"
    class="count"
    :text="text ?? countText(group.count)"
    :label="label"
  >
    <CountRecords :rows="group.rows" :label="label" :describe="describe" @leave="close" />
  </PopoverButton>
  <span v-else class="count second">{{ text ?? 'none' }}</span>
</template>

<style scoped>
.count {
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}
.count > :deep(button) {
  color: inherit;
  text-decoration-color: var(--text-third);
}
</style>
