<script setup lang="ts">
import type { Call, Card } from '../../../main/explain/application/application.ts'
import { callText, isFailing } from './call-words.ts'
import { cardColour } from './card-colour.ts'
import type { Hub } from './hubs.ts'

/** On a card's upper edge: a letter for each hub that it calls. A hub has its own letter, with its number of callers. */
defineProps<{ card: Card; hubs: readonly Hub[] }>()
const emit = defineEmits<{ open: [call: Call] }>()
</script>

<template>
  <span class="hub-marks">
    <template
      v-for="{ card: hub, letter, call, count } in hubs.map((each) => ({
        ...each,
        call: each.calls.get(card.id),
        count: each.calls.size,
      }))"
      :key="letter"
    >
      <button
        v-if="call"
        class="hub-mark"
        :class="{ configured: !call.seen, failing: isFailing(call) }"
        :style="{ '--hub': cardColour(hub) }"
        data-map-item
        tabindex="-1"
        :aria-label="`${letter}: ${callText(call, card, hub)}`"
        :title="callText(call, card, hub)"
        @click="emit('open', call)"
      >
        {{ letter }}
      </button>
      <span
        v-else-if="hub.id === card.id"
        class="hub-mark own"
        :style="{ '--hub': cardColour(hub) }"
        :title="`The ${count} cards marked ${letter} call ${hub.name}`"
        >{{ count }}→{{ letter }}</span
      >
    </template>
  </span>
</template>

<style scoped>
.hub-marks {
  position: absolute;
  top: -10px;
  right: 6px;
  display: flex;
  gap: 2px;
}
.configured {
  border-style: dashed;
}
.failing {
  border-color: var(--danger);
  color: var(--danger);
  text-decoration: line-through;
}
.own {
  padding: 0 4px;
}
button {
  cursor: pointer;
}
button:hover {
  border-color: var(--accent);
}
</style>
