<script setup lang="ts">
import { ContextMenuContent, ContextMenuItem, ContextMenuPortal, ContextMenuRoot, ContextMenuTrigger } from 'reka-ui'
import { isMac } from '../../shared/design/keys.ts'
import type { TerminalAction } from './keys.ts'

defineProps<{ disabled: Partial<Record<TerminalAction, boolean>> }>()
const emit = defineEmits<{ action: [action: TerminalAction]; closed: [] }>()

const modifier = isMac ? '⌘' : 'Ctrl+Shift+'
const items: readonly { action: TerminalAction; label: string; keys?: string }[] = [
  { action: 'copy', label: 'Copy', keys: `${modifier}C` },
  { action: 'paste', label: 'Paste', keys: `${modifier}V` },
  { action: 'selectAll', label: 'Select all' },
  { action: 'find', label: 'Find', keys: `${modifier}F` },
  { action: 'clear', label: 'Clear' },
  { action: 'split', label: 'Split', keys: 'Ctrl+Shift+5' },
  { action: 'close', label: 'Close' },
]
</script>

<template>
  <ContextMenuRoot :modal="false">
    <ContextMenuTrigger as-child><slot /></ContextMenuTrigger>
    <ContextMenuPortal>
      <ContextMenuContent class="dropdown-menu" :collision-padding="8" @close-auto-focus.prevent="emit('closed')">
        <ContextMenuItem
          v-for="{ action, label, keys } in items"
          :key="action"
          :disabled="disabled[action] ?? false"
          @select="emit('action', action)"
        >
          {{ label }}<span class="second">{{ keys }}</span>
        </ContextMenuItem>
      </ContextMenuContent>
    </ContextMenuPortal>
  </ContextMenuRoot>
</template>
