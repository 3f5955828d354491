<script setup lang="ts">
/** One line for a document's name, state and buttons. The text has all the rest. */
defineProps<{ title: string; sentence: string }>()
</script>

<template>
  <div class="document">
    <header>
      <slot name="start" />
      <h1>{{ title }}</h1>
      <p class="second">{{ sentence }}</p>
      <div class="tools"><slot name="tools" /></div>
    </header>
    <slot />
  </div>
</template>

<style scoped>
.document {
  display: flex;
  flex-direction: column;
  min-height: 0;
  background: var(--depth-1);
  overflow: auto;
  overflow-wrap: anywhere;
}
header {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px var(--space-3);
  min-height: 35px;
  padding: 3px var(--space-2) 3px var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
h1 {
  font-size: var(--size-lead);
}
p {
  flex: 1 1 120px;
}
.tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
  margin-left: auto;
}
</style>
