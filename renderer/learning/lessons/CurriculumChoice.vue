<script setup lang="ts">
import { curricula, curriculumSummaries, type Curriculum } from '../../../preload/contract/study.ts'

const emit = defineEmits<{ choose: [curriculum: Curriculum] }>()
</script>

<template>
  <div class="choices">
    <button v-for="(summary, id) in curriculumSummaries" :key="id" @click="emit('choose', id)">
      <strong>{{ curricula[id] }}</strong> <span class="second">{{ summary }}</span>
    </button>
  </div>
</template>

<style scoped>
.choices {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
  gap: var(--space-2);
  width: 100%;
}
button {
  display: grid;
  align-content: start;
  gap: 2px;
  padding: var(--space-3);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-1);
}
button:hover {
  background: var(--depth-hover);
}
strong {
  color: var(--accent-text);
  font-size: var(--size-lead);
  font-weight: 600;
}
</style>
