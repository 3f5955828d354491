<script setup lang="ts">
import { countText } from '../../../main/text/number.ts'
import PopoverButton from './PopoverButton.vue'

/** "and N more", which opens the rest over the view, so that no layout needs room for it. The slot is a column. */
defineProps<{
  count: number
  /** Names the opened list, such as "Other watchers". */
  label: string
  /** Replaces "and N more". */
  text?: string | undefined
  /** The rest as plain lines, in place of the slot. */
  items?: readonly string[] | undefined
}>()
</script>

<template>
  <PopoverButton
    v-if="count > 0"
    v-slot="{ close }"
    class="more-items"
    :text="text ?? `and ${countText(count)} more`"
    :label="label"
  >
    <slot :close="close">
      <span v-for="(item, index) in items" :key="index" class="fact selectable">{{ item }}</span>
    </slot>
  </PopoverButton>
</template>
