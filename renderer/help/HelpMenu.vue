<script setup lang="ts">
import { CircleHelp } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { useEvents } from '../bridge/stream.ts'
import { copyDiagnostics, showHelp } from './actions.ts'

useEvents('help.requests', () => null, showHelp)
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger class="icon-button" aria-label="Help" title="Help">
      <CircleHelp :size="16" :stroke-width="1.75" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="help-menu" align="end" :side-offset="6">
        <DropdownMenuItem @select="showHelp('manual')">Manual<kbd>F1</kbd></DropdownMenuItem>
        <DropdownMenuItem @select="showHelp('shortcuts')">Keyboard shortcuts<kbd>?</kbd></DropdownMenuItem>
        <DropdownMenuItem @select="copyDiagnostics">Copy diagnostics</DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style>
.help-menu {
  z-index: 50;
  min-width: 210px;
  padding: 4px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  outline: none;
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
}
.help-menu [role='menuitem'] {
  display: flex;
  align-items: center;
  justify-content: space-between;
  padding: 5px 8px;
  border-radius: 4px;
  outline: none;
  cursor: default;
}
.help-menu [data-highlighted] {
  background: var(--depth-chosen);
}
</style>
