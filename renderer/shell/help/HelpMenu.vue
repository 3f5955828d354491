<script setup lang="ts">
import { CircleHelp } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { copyDiagnostics, showHelp } from './actions.ts'
</script>

<template>
  <DropdownMenuRoot :modal="false" default-open>
    <DropdownMenuTrigger class="icon-button" aria-label="Help" title="Help">
      <CircleHelp :size="16" :stroke-width="1.75" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="dropdown-menu" align="end" :side-offset="6">
        <DropdownMenuItem @select="showHelp('manual')">Manual<kbd>F1</kbd></DropdownMenuItem>
        <DropdownMenuItem @select="showHelp('shortcuts')">Keyboard shortcuts<kbd>?</kbd></DropdownMenuItem>
        <DropdownMenuItem @select="copyDiagnostics">Copy diagnostics</DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
