<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useExam } from '../../learning/exam/store.ts'
import Window from './Window.vue'

const ExamWindow = defineAsyncComponent(() => import('../../learning/exam/ExamWindow.vue'))
const exam = useExam()
</script>

<template>
  <!-- An exam replaces the whole window, so that no view, badge or shortcut can give an answer away. -->
  <ExamWindow v-if="exam.session" :session="exam.session" />
  <Window v-else />
</template>
