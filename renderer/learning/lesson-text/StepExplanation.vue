<script setup lang="ts">
import type { Explanation } from '../../../preload/contract/lessons.ts'
import LessonText from './LessonText.vue'

defineProps<{ explanation: Explanation }>()
</script>

<template>
  <details class="explanation">
    <summary>{{ explanation.title }}</summary>
    <LessonText :markdown="explanation.text" />
  </details>
</template>

<style scoped>
.explanation {
  padding-left: 10px;
  border-left: 2px solid var(--accent);
}
.explanation[open] {
  padding-bottom: var(--space-2);
}
summary {
  padding-block: 3px;
  font-weight: 600;
  cursor: pointer;
}
</style>
