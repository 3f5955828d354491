<script setup lang="ts">
import { literal } from '../../../main/text/marked-text.ts'
import type { ExamPoint } from '../../../preload/contract/exam.ts'
import CauseText from '../../shared/design/CauseText.vue'

/** What a missed point's check found when the exam ended. */
defineProps<{ point: ExamPoint }>()
</script>

<template>
  <CauseText :text="point.marked ?? literal(point.found ?? '')" />
</template>
