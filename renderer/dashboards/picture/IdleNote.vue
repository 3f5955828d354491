<script setup lang="ts">
import { computed } from 'vue'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { idleReason } from './idle-reason.ts'

/** Says why a dashboard shows the present unasked, if that is news. The switch always gives the reason. */
const debug = useDebugger()
const player = usePlayer()
const subject = useSubject()
/** The picture's own sentence tells its step of a story, that a loop is held, and what a fault has broken. */
const isExplained = computed(() => {
  if (player.step?.component === subject.component) return true
  const isHeld = subject.component !== undefined && debug.targetIn(subject.component) !== undefined
  return isHeld || (subject.isLast && subject.command?.origin === 'fault')
})
const reason = computed(() => (subject.showsNow || isExplained.value ? undefined : idleReason()))
</script>

<template>
  <span v-if="reason?.isNews" class="second">{{ ` ${reason.text}` }}</span>
</template>
