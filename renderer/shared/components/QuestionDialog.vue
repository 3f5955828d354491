<script setup lang="ts">
import { markedParts } from '../../../main/text/marked-text.ts'
import { withContext } from '../commands/with-context.ts'
import type { Confirmed, Question } from '../stores/confirmation.ts'
import { useLab } from '../stores/lab.ts'
import ConfirmDialog from './ConfirmDialog.vue'

/** Shows a question of `askFirst`. */
defineProps<{ question: Question; answer: (answer?: Confirmed) => void }>()
const lab = useLab()
</script>

<template>
  <ConfirmDialog
    :title="question.title"
    :action="question.action"
    :way-back="question.wayBack"
    @confirm="answer"
    @close="answer()"
  >
    <p>
      <span v-for="({ text, isCode }, index) in markedParts(question.text)" :key="index" :class="{ fact: isCode }">{{
        text
      }}</span>
    </p>
    <code v-for="command in question.commands" :key="command" class="fact second selectable">{{
      withContext(command, lab.state)
    }}</code>
  </ConfirmDialog>
</template>
