<script setup lang="ts">
import { History } from '@lucide/vue'
import { computed } from 'vue'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { clockText } from '../../../main/text/time.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import type { DrawnRecord } from './drawn-record.ts'
import { lineTitle } from './line-title.ts'
import { isOfSubject, pictureState } from './picture-state.ts'

/** Begins a dashboard's sentence with its state: "Now", the user's last command, or the time of an earlier moment. */
const props = defineProps<{ record: DrawnRecord | undefined; isLastKnown: boolean }>()
const player = usePlayer()
const subject = useSubject()
const earlierTime = computed(() => {
  if (!props.record) return viewedAt.value
  return pictureState(props.record) === 'earlier' ? props.record.time : undefined
})
const namesSubject = computed(() => props.record !== undefined && isOfSubject(props.record))
/** The sentence tells only its own component's step, and a chapter's title may sum up several components' steps. */
const step = computed(() => {
  if (player.step?.component !== subject.component) return undefined
  const own = player.chapter?.steps.filter(({ component }) => component === subject.component) ?? []
  return player.inner ?? own.find(({ focus }) => focus.time === player.step?.focus.time) ?? player.step
})
const commands = computed(() => lineTitle(subject.line))
const wholeLine = computed(() => subject.line.map(commandText).join('; '))
</script>

<template>
  <span class="lead">
    <span v-if="earlierTime !== undefined" class="badge"><History :size="12" />At {{ clockText(earlierTime) }}</span>
    <span v-else-if="isLastKnown && !record" class="badge"><History :size="12" />Last known</span>
    <b v-else-if="!record">Now</b>
    {{ ' ' }}<b v-if="step">{{ step.title }}.</b>
    <b v-else-if="namesSubject && subject.object">{{ subject.text }}</b>
    <span v-else-if="namesSubject" class="commands" :class="{ fact: subject.command?.argv }" :title="wholeLine">
      <template v-for="({ words, failed }, index) in commands" :key="index"
        >{{ index > 0 ? '; ' : '' }}<span :class="{ error: failed }">{{ words }}</span
        ><span v-if="failed && commands.length > 1" class="error"> (failed)</span></template
      >
    </span>
    {{ ' ' }}
  </span>
</template>

<style scoped>
.lead > * {
  margin-right: 3px;
}
b,
.commands {
  font-weight: 600;
}
.commands {
  padding: 1px 6px;
  border-radius: var(--radius);
  background: var(--depth-chosen);
  color: var(--accent-text);
}
.badge {
  display: inline-flex;
  align-items: center;
  gap: 4px;
  padding: 0 7px;
  border-radius: 10px;
  background: var(--text-second);
  color: var(--depth-0);
  font-weight: 600;
  white-space: nowrap;
  vertical-align: top;
}
</style>
