<script setup lang="ts">
import { computed } from 'vue'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'

/** Says why a dashboard shows the present, and not the work for a command. */
const debug = useDebugger()
const subject = useSubject()
const work = useWork()
const mayStillWork = computed(() => {
  const isRunning = subject.line.some(
    ({ argv, endedAt = Infinity }) => argv !== undefined && endedAt > (viewedAt.value ?? Number.MAX_VALUE),
  )
  return isRunning || (subject.component !== undefined && debug.targetIn(subject.component) !== undefined)
})
const text = computed(() => {
  const { done } = work
  if (!done || !subject.current || subject.isOpen) return undefined
  const isTyped = subject.isLast && subject.command?.origin === 'command'
  const about = isTyped ? 'your last command' : `“${subject.command?.title ?? subject.text}”`
  if (done.groups.length > 0) return undefined
  if (done.partial) return `The history has no record of its work for ${about}.`
  if (mayStillWork.value) return `It has done nothing for ${about} so far.`
  if (isTyped && done.idleReason) return `Your last command ${done.idleReason}.`
  return `It did nothing for ${about}.`
})
</script>

<template>
  <span v-if="text" class="second">{{ ` ${text}` }}</span>
</template>
