<script setup lang="ts">
import { SquareTerminal } from '@lucide/vue'
import { useTerminals } from '../../shared/stores/terminals.ts'
import type { Suggestion } from './suggestion.ts'

/** Commands to try. A click types one into the terminal, and the user runs it. */
defineProps<{ suggestions: readonly Suggestion[] }>()
const terminals = useTerminals()
</script>

<template>
  <div class="suggestions" role="group" aria-label="Commands to try" data-part="commands">
    <button
      v-for="{ label, command } in suggestions"
      :key="label"
      :title="`Type into the terminal: ${command}`"
      @click="terminals.type(command)"
    >
      <SquareTerminal :size="15" />
      <span class="clip">Try: {{ label }}</span>
      <code class="fact third"
        ><template v-for="(word, at) in command.split(' ')" :key="at"
          >{{ at > 0 ? ' ' : '' }}<span class="whole">{{ word }}</span></template
        ></code
      >
    </button>
  </div>
</template>

<style scoped>
.suggestions {
  display: flex;
  flex: none;
  gap: var(--space-2);
}
button {
  display: grid;
  flex: 1 1 auto;
  grid-template-columns: auto minmax(0, 1fr);
  align-content: start;
  gap: 0 7px;
  min-width: 0;
  min-height: 24px;
  padding: 1px var(--space-2);
  border-radius: var(--radius);
  font-size: var(--size-text);
  line-height: 15px;
}
button:hover {
  background: var(--depth-2);
}
.whole {
  white-space: nowrap;
}
code {
  line-height: 15px;
}
@container main (max-width: 860px) {
  code {
    display: none;
  }
}
svg {
  margin-top: 2px;
  grid-row: span 2;
  color: var(--accent-text);
}
</style>
