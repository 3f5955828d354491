<script setup lang="ts">
import { UnfoldVertical } from '@lucide/vue'
import { computed } from 'vue'
import { counted } from '../../../../main/text/number.ts'
import { commandKeyText } from '../../../shared/design/keys.ts'
import { useAppCommands } from '../../../shared/stores/app-commands.ts'
import { useTerminals } from '../../../shared/stores/terminals.ts'
import { moreLines } from './more-lines.ts'

/** Says how much of an output the active terminal does not show, and opens all of it. */
const commands = useAppCommands()
const terminals = useTerminals()
const more = computed(() => moreLines.get(terminals.activeId))
</script>

<template>
  <button
    v-if="more"
    class="more-output"
    :title="`Open the whole output (${commandKeyText('terminal.output')})`"
    @click="commands.run('terminal.output')"
  >
    <UnfoldVertical :size="14" aria-hidden="true" />
    {{ more.isOver ? 'Over ' : '' }}{{ counted(more.count, 'more line') }}
  </button>
</template>

<style scoped>
.more-output {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-1);
  height: 26px;
  padding: 0 var(--space-2);
  border-radius: var(--radius);
  color: var(--accent-text);
  white-space: nowrap;
}
.more-output:hover {
  background: var(--depth-hover);
}
</style>
