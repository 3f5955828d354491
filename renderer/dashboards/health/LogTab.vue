<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { commandText } from '../../../main/text/shell-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import LogLines from './LogLines.vue'

/** An instance's newest log lines, read from its node, so they are there while the API is down. */
const props = defineProps<{ component: ComponentName; instance: ComponentInstance }>()
/** Earlier lines are not shown. */
const tail = 400
const { value: report } = useLatest('observe.instance', () => ({
  component: props.component,
  name: props.instance.name,
  tail,
}))
const filter = ref('')
const onlyProblems = ref(false)
const lines = computed(() => {
  const wanted = filter.value.trim().toLowerCase()
  return (report.value?.log ?? []).filter(
    ({ level, text }) => !(onlyProblems.value && level === 'info') && text.toLowerCase().includes(wanted),
  )
})
const note = computed(() => {
  if (!report.value) return 'Loading…'
  const { log, logCommand, supervisor } = report.value
  if (supervisor === 'shell' && (lines.value.length > 0 || log.length === 0))
    return 'It was started from a shell, so its log goes there and not to the journal.'
  if (log.length === 0) return logCommand ? 'It has logged nothing.' : 'It has no container, so there is no log.'
  if (lines.value.length === 0) return `None of the last ${log.length} lines matches.`
  return logCommand ? undefined : 'These lines are from its last run. The node removed that log with the container.'
})
</script>

<template>
  <div class="log">
    <div class="tools">
      <input v-model="filter" type="search" class="field" placeholder="Filter" aria-label="Filter the log" />
      <label class="second"><input v-model="onlyProblems" type="checkbox" /> Warnings and errors</label>
      <CommandHint v-if="report?.logCommand" :command="commandText(report.logCommand)" wrap class="command" />
    </div>
    <LogLines :lines="lines" :note="note" />
  </div>
</template>

<style scoped>
.log {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: 6px;
}
.tools,
label {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1) var(--space-3);
}
label {
  gap: var(--space-1);
}
.command {
  max-width: 100%;
  margin-left: auto;
}
</style>
