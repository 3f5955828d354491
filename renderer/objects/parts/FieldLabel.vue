<script setup lang="ts">
import { inject, ref } from 'vue'
import BreakableText from '../../shared/design/BreakableText.vue'
import { fieldHelpKey } from './context.ts'
import type { Label } from './section.ts'

/** A label that explains its field: as a tooltip, and in place when selected. */
const props = defineProps<{ of: Label; tabStop: boolean }>()
const open = defineModel<Label | undefined>()
const help = inject(fieldHelpKey, undefined)
const description = ref<string>()

async function load(): Promise<void> {
  description.value = await help!.describe(props.of.field!)
}
</script>

<template>
  <button
    v-if="help && of.field"
    :data-field="of.field"
    :tabindex="tabStop ? 0 : -1"
    :title="description"
    :aria-expanded="open?.label === of.label"
    @pointerenter="load"
    @click="open = open?.label === of.label ? undefined : of"
  >
    <BreakableText :text="of.label" />
  </button>
  <BreakableText v-else :text="of.label" />
</template>

<style scoped>
button {
  display: block;
  text-decoration: underline dotted var(--hairline-strong);
  text-underline-offset: 3px;
  cursor: help;
}
button:hover,
button[aria-expanded='true'] {
  color: var(--text);
  text-decoration-color: currentColor;
}
</style>
