<script setup lang="ts">
import { ComboboxAnchor, ComboboxContent, ComboboxInput, ComboboxItem, ComboboxRoot } from 'reka-ui'
import { ref } from 'vue'
import type { LessonSummary } from '../../../preload/contract/lesson-summary.ts'
import { useStudyPlan } from './plan.ts'
import { useFoundLessons } from './use-found-lessons.ts'

/** Takes a question in the user's own words, and offers the lessons that answer it. */
defineEmits<{ choose: [lesson: LessonSummary] }>()
const study = useStudyPlan()
const query = ref('')
const found = useFoundLessons(() => query.value)
const shownMax = 5
</script>

<template>
  <ComboboxRoot class="question-search" ignore-filter :reset-search-term-on-blur="false">
    <ComboboxAnchor>
      <ComboboxInput
        v-model="query"
        class="field"
        aria-label="Ask a question"
        placeholder="Or ask: why does my pod restart?"
        maxlength="200"
        @focus="study.plan || study.refresh()"
      />
    </ComboboxAnchor>
    <ComboboxContent v-if="query.trim()" class="question-results" aria-label="Lessons that answer it">
      <ComboboxItem
        v-for="each in found.slice(0, shownMax)"
        :key="each.id"
        :value="each.id"
        @select="$emit('choose', each)"
      >
        <strong>{{ each.title }}</strong>
        <span class="second">{{ each.description }}</span>
      </ComboboxItem>
      <p v-if="found.length === 0" class="second" role="status">
        {{ study.plan ? 'No lesson matches. Try other words.' : (study.warnings[0] ?? 'Loading the lessons') }}
      </p>
    </ComboboxContent>
  </ComboboxRoot>
</template>

<style>
.question-search .field {
  width: 100%;
  min-height: 32px;
}
.question-results {
  margin-top: var(--space-1);
  font-size: var(--size-text);
  padding: 6px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-2);
}
.question-results > * {
  display: grid;
  padding: 6px 10px;
  border-radius: var(--radius);
}
.question-results [role='option'] {
  cursor: pointer;
}
.question-results [data-highlighted] {
  background: var(--depth-hover);
}
</style>
