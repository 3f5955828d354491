<script setup lang="ts">
import { defineAsyncComponent, onUnmounted } from 'vue'
import { openQuestion } from '../stores/confirmation.ts'

const QuestionDialog = defineAsyncComponent(() => import('./QuestionDialog.vue'))

// The window is mounted again for another cluster, which the question was not about.
onUnmounted(() => openQuestion.value?.answer())
</script>

<template>
  <QuestionDialog v-if="openQuestion" :key="openQuestion.question.title" v-bind="openQuestion" />
</template>
