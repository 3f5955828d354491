<script setup lang="ts">
/** Renders a sentence, with backticked names and values as code. */
defineProps<{ text: string }>()
</script>

<template>
  <span class="sentence"
    ><component
      :is="index % 2 ? 'bdi' : 'span'"
      v-for="(part, index) in text.split('`')"
      :key="index"
      :class="{ fact: index % 2 }"
      >{{ part }}</component
    ></span
  >
</template>

<style scoped>
.sentence {
  overflow-wrap: anywhere;
}
.fact {
  padding: 0 3px;
  border-radius: 3px;
  background: color-mix(in srgb, var(--text) 9%, transparent);
  font-size: max(var(--size-text), 0.9em);
  font-weight: 400;
}
</style>
