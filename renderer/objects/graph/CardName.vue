<script setup lang="ts">
/** Shortens a name in the middle, because generated names differ at the end. */
defineProps<{ name: string }>()
</script>

<template>
  <span class="name fact"
    ><span class="clip">{{ name.slice(0, -5) }}</span
    >{{ name.slice(-5) }}</span
  >
</template>

<style scoped>
.name {
  display: flex;
  min-width: 0;
  font-size: var(--size-1);
  white-space: pre;
}
</style>
