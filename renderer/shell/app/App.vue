<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useExam } from '../../learning/exam/store.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useFileDrop } from '../files/drop.ts'
import Window from './Window.vue'

const ExamWindow = defineAsyncComponent(() => import('../../learning/exam/ExamWindow.vue'))
const DropOverlay = defineAsyncComponent(() => import('../files/DropOverlay.vue'))
const FileDialog = defineAsyncComponent(() => import('../file-review/FileDialog.vue'))
const exam = useExam()
const isDragging = useFileDrop()
const { value: file } = useLatest('files.state', () => null)
</script>

<template>
  <!-- An exam replaces the whole window, so that no view, badge or shortcut can give an answer away. -->
  <ExamWindow v-if="exam.session" :session="exam.session" />
  <Window v-else />
  <FileDialog v-if="file && (!exam.session || file.type === 'refused')" :file="file" />
  <DropOverlay v-if="isDragging" :in-exam="Boolean(exam.session)" />
</template>
