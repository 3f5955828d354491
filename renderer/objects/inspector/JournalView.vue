<script setup lang="ts">
import { nextTick, shallowRef, useTemplateRef } from 'vue'
import type { JournalLine } from '../../../preload/contract/observe.ts'
import { coalesce } from '../../shared/api/shared.ts'
import { useEvents } from '../../shared/bridge/stream.ts'
import { buildCommand } from '../../shared/commands/build-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { clockText } from '../../shared/format/time.ts'

/** The newest lines of a process's journal. */
const props = defineProps<{ processId: string }>()
const linesMax = 1_500
const tail = 400
const lines = shallowRef<readonly JournalLine[]>([])
const ended = shallowRef('')
const box = useTemplateRef('box')
let kept: JournalLine[] = []
let atEnd: boolean = true

const show = coalesce(120, () => {
  lines.value = kept.slice()
  if (atEnd) void nextTick(() => box.value?.scrollTo(0, box.value.scrollHeight))
})
useEvents(
  'observe.journal',
  () => ({ processId: props.processId, tail }),
  (added) => {
    kept.push(...added)
    if (kept.length > linesMax) kept = kept.slice(-linesMax)
    show.schedule()
  },
  {
    onStart: () => {
      kept = []
      ended.value = ''
    },
    onEnd: (error) => (ended.value = error?.message ?? 'The process has exited.'),
  },
)
function onScroll(): void {
  const element = box.value!
  atEnd = element.scrollTop + element.clientHeight > element.scrollHeight - 24
}
const [unit = '', machine = ''] = props.processId.split('@')
</script>

<template>
  <div class="journal">
    <div
      ref="box"
      class="lines fact selectable"
      tabindex="0"
      role="log"
      aria-label="Journal"
      @scroll.passive="onScroll"
    >
      <p v-for="(line, index) in lines" :key="index" :class="line.level">
        <span class="third">{{ clockText(line.time, 3) }}</span> {{ line.text }}
      </p>
      <p v-if="lines.length === 0 || ended" class="third">{{ ended || 'No journal entries yet.' }}</p>
    </div>
    <CommandHint :command="buildCommand('journalctl', [], { '-u': unit, '-f': true }, { node: machine })" />
  </div>
</template>

<style scoped>
.journal {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: var(--space-2);
  min-height: 0;
  padding: var(--space-3) var(--space-4);
}
.lines {
  flex: 1;
  min-height: 80px;
  padding: 8px 10px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-0);
  font-size: 11.5px;
  overflow: auto;
}
p {
  overflow-wrap: anywhere;
}
.warning {
  color: var(--warning);
}
.error {
  color: var(--danger);
}
</style>
