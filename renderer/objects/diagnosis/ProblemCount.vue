<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import { useProblems } from './use-problems.ts'

const store = useProblems()
const all = computed(() => {
  const { others = [], problems = [], isOfChapter } = store.check ?? {}
  return isOfChapter ? [] : [...others, ...problems.map(({ diagnosis }) => diagnosis)]
})
const total = computed(() => all.value.length)
const warnings = computed(() => all.value.filter(({ warning }) => warning).length)
const errors = computed(() => total.value - warnings.value)
const text = computed(() => `${counted(errors.value, 'error')} and ${counted(warnings.value, 'warning')}`)
</script>

<template>
  <span v-if="total" class="badge" :class="{ errors }" role="img" :aria-label="text" :title="text">{{
    total > 99 ? '99+' : total
  }}</span>
</template>

<style scoped>
/* Filled if there are errors, outlined if there are only warnings. */
.badge {
  display: block;
  min-width: 16px;
  padding: 0 4px;
  border: 1px solid var(--warning);
  border-radius: 8px;
  background: var(--depth-1);
  color: var(--warning);
  font-weight: 600;
  line-height: 15px;
  text-align: center;
}
.errors {
  border-color: var(--danger);
  background: var(--danger);
  color: var(--depth-1);
}
</style>
