<script setup lang="ts">
import { counted } from '../../../main/text/number.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useImages } from '../../shared/stores/images.ts'

/** Offers to run every missing image as a placeholder. */
const props = defineProps<{ names: readonly string[] }>()
const emit = defineEmits<{ chosen: [] }>()
const images = useImages()

async function choose(): Promise<void> {
  await images.runAllAsPlaceholders(props.names)
  emit('chosen')
}
</script>

<template>
  <div class="missing-images">
    <p>
      This lab lacks
      <MoreItems :count="names.length" label="Images" :text="`${counted(names.length, 'image')}.`" :items="names" />
      A placeholder starts and answers requests, but runs no application.
    </p>
    <button class="button" @click="choose">Run all as placeholders</button>
  </div>
</template>

<style scoped>
.missing-images {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-3);
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius);
  background: color-mix(in srgb, var(--warning) 9%, var(--depth-2));
}
p {
  flex: 1;
}
</style>
