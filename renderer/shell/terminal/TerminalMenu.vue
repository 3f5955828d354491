<script setup lang="ts">
import { ContextMenuContent, ContextMenuItem, ContextMenuPortal, ContextMenuRoot, ContextMenuTrigger } from 'reka-ui'
import type { CommandId } from '../../../preload/contract/app-commands.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import CommandItem from '../menu/CommandItem.vue'

const emit = defineEmits<{ closed: [] }>()
const commands = useAppCommands()
const ids: readonly CommandId[] = [
  'edit.copy',
  'edit.paste',
  'edit.selectAll',
  'terminal.explainLine',
  'terminal.find',
  'terminal.clear',
  'terminal.split',
  'terminal.close',
]
let chosen: CommandId | undefined
const choose = (id: CommandId): void => void (chosen = id)

/** Runs after the menu has released the focus, so that a command can move it. */
function onClosed(): void {
  emit('closed')
  if (chosen) commands.run(chosen)
  chosen = undefined
}
</script>

<template>
  <ContextMenuRoot :modal="false">
    <ContextMenuTrigger as-child><slot /></ContextMenuTrigger>
    <ContextMenuPortal>
      <ContextMenuContent class="dropdown-menu" :collision-padding="8" @close-auto-focus.prevent="onClosed">
        <ContextMenuItem v-for="id in ids" :key="id" :disabled="!commands.isEnabled(id)" @select="choose(id)">
          <CommandItem :id="id" place="terminal" />
        </ContextMenuItem>
      </ContextMenuContent>
    </ContextMenuPortal>
  </ContextMenuRoot>
</template>
