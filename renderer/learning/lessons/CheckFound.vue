<script setup lang="ts">
import { computed } from 'vue'
import { literal, prose } from '../../../main/text/marked-text.ts'
import type { CheckLine } from '../../../preload/contract/lessons.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useNotice } from '../../shared/stores/notices.ts'

/** What a failed check found. The cause follows, unless another place or one of the `earlier` lines gives it. */
const props = defineProps<{ line: CheckLine; earlier: readonly CheckLine[] }>()
const isRepeat = useNotice('check', () => (props.line.found ? [{ findingId: props.line.finding?.id }] : []))

const text = computed(() => {
  const { found, observed, marked, finding } = props.line
  // One missing object fails several lines in a row for the same reason.
  if (found === props.earlier.at(-1)?.found) return ''
  const isTold = isRepeat.value || props.earlier.some((each) => each.found && each.finding?.id === finding?.id)
  const own = marked ?? literal((finding ? observed : found) ?? '')
  if (!finding || (own && isTold)) return own
  return own ? prose`${own} ${finding.sentence}` : finding.sentence
})
</script>

<template>
  <p aria-live="off" class="found second selectable"><CauseText :text="text" /></p>
</template>
