<script setup lang="ts">
import { SquareTerminal } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { useTerminals } from '../../shared/stores/terminals.ts'
import type { Suggestion } from './suggestion.ts'

/** Commands to try. Choosing one types it into the terminal, and the user runs it. */
defineProps<{ suggestions: readonly Suggestion[] }>()
const terminals = useTerminals()
let chosen: string | undefined

/** An open menu holds the focus, so the terminal gets it only now. */
function onClosed(event: Event): void {
  if (chosen === undefined) return
  event.preventDefault()
  terminals.type(chosen)
  chosen = undefined
}
</script>

<template>
  <DropdownMenuRoot :modal="false">
    <DropdownMenuTrigger class="button" data-part="commands" title="Commands that give this component work">
      <SquareTerminal :size="14" aria-hidden="true" />Try it
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="dropdown-menu"
        align="end"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="onClosed"
      >
        <DropdownMenuItem v-for="{ label, command } in suggestions" :key="label" @select="chosen = command">
          <span class="suggestion"
            >{{ label }}<code class="fact second">{{ command }}</code></span
          >
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.suggestion {
  display: grid;
  max-width: min(620px, 80vw);
  font-weight: 600;
}
code {
  font-weight: 400;
  overflow-wrap: anywhere;
}
</style>
