<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { examRefusal, type OpenedFile } from '../../../preload/contract/files.ts'
import { useExam } from '../../learning/exam/store.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { whyMissing } from '../../shared/bridge/host.ts'
import OpenQuestion from '../../shared/components/OpenQuestion.vue'
import { useFileDrop } from '../files/drop.ts'
import Window from './Window.vue'

const ExamWindow = defineAsyncComponent(() => import('../../learning/exam/ExamWindow.vue'))
const DropOverlay = defineAsyncComponent(() => import('../files/DropOverlay.vue'))
const FileDialog = defineAsyncComponent(() => import('../file-review/FileDialog.vue'))
const exam = useExam()
const isDragging = useFileDrop()
const { value: opened } = useLatest('files.state', () => null)
// Also covers a file that was open when the exam began.
const file = computed((): OpenedFile | null | undefined => {
  const refusal = exam.session ? examRefusal : opened.value?.type === 'lab' && whyMissing('savedLabs')
  return opened.value && refusal ? { ...opened.value, type: 'refused', problems: [refusal] } : opened.value
})
</script>

<template>
  <!-- An exam replaces the whole window, so that no view, badge or shortcut can give an answer away. -->
  <ExamWindow v-if="exam.session" :session="exam.session" />
  <Window v-else />
  <FileDialog v-if="file" :file="file" />
  <OpenQuestion />
  <DropOverlay v-if="isDragging" :in-exam="Boolean(exam.session)" />
</template>
