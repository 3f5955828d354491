<script setup lang="ts">
import { History } from '@lucide/vue'
import { computed } from 'vue'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { clockText } from '../../../main/text/time.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { DrawnRecord } from './drawn-record.ts'

/** Begins a dashboard's sentence with its state: "Now", the user's last command, or the time of an earlier moment. */
const props = defineProps<{ record: DrawnRecord | undefined; isLastKnown: boolean }>()
const player = usePlayer()
const subject = useSubject()
const work = useWork()
const titlesMax = 2
const earlierTime = computed(() => {
  if (!props.record) return viewedAt.value
  return work.isEarlier ? props.record.time : undefined
})
/** A loop or a repeated command is named once. A failure is never among those left out. */
const commands = computed(() => {
  const distinct = [...new Map(subject.line.map((each) => [`${each.title} ${each.failed}`, each])).values()]
  const kept = distinct.toSorted((a, b) => Number(b.failed) - Number(a.failed)).slice(0, titlesMax)
  return { named: distinct.filter((each) => kept.includes(each)), hasMore: distinct.length > titlesMax }
})
const wholeLine = computed(() => subject.line.map(commandText).join('; '))
</script>

<template>
  <span class="lead">
    <span v-if="earlierTime !== undefined" class="badge"><History :size="12" />At {{ clockText(earlierTime) }}</span>
    <span v-else-if="isLastKnown && !record" class="badge"><History :size="12" />Last known</span>
    <b v-else-if="!record">Now</b>
    <b v-if="player.step">{{ player.step.title }}.</b>
    <b v-else-if="record && subject.object">{{ subject.text }}</b>
    <span v-else-if="record" class="commands" :title="wholeLine">
      <template v-for="({ id, title, argv, failed }, index) in commands.named" :key="id">
        {{ index > 0 ? '; ' : '' }}<StateMark v-if="failed" mark="failed" :size="10" /><span
          :class="{ fact: argv, error: failed }"
          >{{ title }}</span
        ></template
      >{{ commands.hasMore ? '; …' : '' }}
    </span>
  </span>
</template>

<style scoped>
.lead > * {
  margin-right: var(--space-2);
}
b,
.commands {
  font-weight: 600;
}
.commands {
  color: var(--accent-text);
}
.commands :deep(.mark) {
  display: inline-block;
  margin-right: 4px;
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
