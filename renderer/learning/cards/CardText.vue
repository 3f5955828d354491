<script setup lang="ts">
/** Plain text, with code between backticks. */
defineProps<{ text: string }>()
</script>

<template>
  <span class="selectable">
    <component :is="index % 2 ? 'code' : 'span'" v-for="(part, index) in text.split('`')" :key="index">{{
      part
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
