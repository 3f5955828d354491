<script setup lang="ts">
import { markedParts, type Prose } from '../../../main/text/marked-text.ts'

/** A card's sentence. */
defineProps<{ text: Prose }>()
</script>

<template>
  <span class="selectable">
    <component :is="part.isCode ? 'code' : 'span'" v-for="(part, index) in markedParts(text)" :key="index">{{
      part.text
    }}</component>
  </span>
</template>

<style scoped>
code {
  padding: 0 3px;
  border-radius: 3px;
  background: var(--depth-hover);
  font-family: var(--face-facts);
  font-size: max(var(--size-text), 0.94em);
}
</style>
