<script setup lang="ts">
/** A name that shortens in the middle, because generated names differ at the end. */
defineProps<{ name: string }>()
const tailLength = 5
</script>

<template>
  <span class="short-name fact">
    <span class="visually-hidden">{{ name }}</span>
    <span class="clip" aria-hidden="true" :data-text="name.slice(0, -tailLength)" />
    <span aria-hidden="true" :data-text="name.slice(-tailLength)" />
  </span>
</template>

<style scoped>
.short-name {
  position: relative;
  display: inline-flex;
  min-width: 0;
  max-width: 100%;
  white-space: pre;
}
[data-text]::before {
  content: attr(data-text);
  white-space: pre;
}
</style>
