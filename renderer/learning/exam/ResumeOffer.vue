<script lang="ts">
import { ref } from 'vue'

/** Persists across lab switches, until the page reloads. */
const dismissed = ref(false)
</script>

<script setup lang="ts">
import { computed } from 'vue'
import { useExam } from './store.ts'
import { unfinishedText } from './text.ts'
import { useExamList } from './use-exam-list.ts'

const exam = useExam()
const { list } = useExamList()
const unfinished = computed(() => list.value?.unfinished[0])
const dismiss = (): void => void (dismissed.value = true)
</script>

<template>
  <section v-if="unfinished && !dismissed" class="panel-part panel-card" aria-label="Unfinished exam">
    <p>
      <strong>{{ unfinished.title }}</strong>
      <span class="second"> is unfinished: {{ unfinishedText(unfinished) }}.</span>
    </p>
    <div class="actions">
      <button class="button primary" @click="exam.resume(unfinished.id)">Resume the exam</button>
      <button class="button" @click="dismiss">Later</button>
    </div>
  </section>
</template>
