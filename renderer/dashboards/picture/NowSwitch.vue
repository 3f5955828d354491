<script lang="ts">
/** A choice can replace the whole picture, and with it the switch that has the focus. */
let hadFocus = false
</script>

<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, useTemplateRef } from 'vue'
import { clockText } from '../../../main/text/time.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { DrawnRecord } from './drawn-record.ts'
import { idleReason } from './idle-reason.ts'
import { isOfSubject } from './picture-state.ts'
import { tense } from './tense.ts'

/** Chooses between the present and the work for the user's command. Without such work, it offers the last that there was. */
const props = defineProps<{ record: DrawnRecord | undefined; isLoading: boolean }>()
const subject = useSubject()
const work = useWork()
const showsWork = computed(() => props.record !== undefined || (props.isLoading && !work.isIdle))
const hasOwnWork = computed(() => (work.ofSubject?.groups.length ?? 0) > 0)
const last = computed(() => work.ofSubject?.last)
const hasWork = computed(() => showsWork.value || hasOwnWork.value || last.value !== undefined)
const workLabel = computed(() => {
  const isOther = props.record && !props.isLoading ? !isOfSubject(props.record) : last.value !== undefined
  if (isOther || (subject.current && !subject.isLast)) return 'Earlier work'
  return subject.command?.origin === 'fault' ? 'The fault' : 'Your command'
})
const workHint = computed(() => {
  if (showsWork.value) return undefined
  if (hasOwnWork.value) return `Show what it did for “${subject.command?.title ?? subject.text}”`
  const offer = last.value && `Show what it did at ${clockText(last.value.time)}.`
  return [idleReason()?.text, offer].filter(Boolean).join(' ') || 'Run a command to see what it does for it.'
})

function showNow(): void {
  subject.showNow()
  props.record?.leave?.()
}

/** From an intermediate item, or a record of a list, it leads back to how the subject's work ended. */
function showWork(): void {
  if (!showsWork.value) work.show()
  else if (props.record?.leave || work.picked?.isIntermediate) work.pick(undefined)
}

const root = useTemplateRef('root')
onBeforeUnmount(() => (hadFocus = root.value?.contains(document.activeElement) ?? false))
onMounted(() => {
  if (hadFocus && document.activeElement?.contains(root.value))
    root.value?.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus()
  hadFocus = false
})
</script>

<template>
  <span ref="root" class="now-switch" role="group" aria-label="What the picture shows" data-part="switch">
    <button
      :aria-pressed="!showsWork"
      :title="`Show ${tense('the present', 'that moment')} in every dashboard, until your next command`"
      @click="showNow"
    >
      {{ tense('Now', 'Then') }}
    </button>
    <button class="work" :aria-pressed="showsWork" :aria-disabled="!hasWork" :title="workHint" @click="showWork">
      {{ workLabel }}
    </button>
  </span>
</template>

<style scoped>
.now-switch {
  display: flex;
  flex: none;
  align-self: flex-start;
  margin: 1px 0 0 auto;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  white-space: nowrap;
}
button {
  min-height: 24px;
  padding: 0 var(--space-2);
  border-radius: calc(var(--radius) - 1px);
  color: var(--text-second);
  text-align: center;
}
/* As wide as its longest label. */
.work {
  min-width: 8.4em;
}
button:hover {
  color: var(--text);
}
button[aria-pressed='true'] {
  background: color-mix(in srgb, var(--traffic-user) 20%, var(--depth-1));
  box-shadow: 0 0 0 1px var(--text-third);
  color: var(--text);
}
.work[aria-pressed='true'] {
  background: var(--depth-chosen);
}
.work[aria-disabled='true'] {
  color: var(--text-third);
  cursor: default;
  opacity: 0.6;
}
</style>
