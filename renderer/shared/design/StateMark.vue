<script setup lang="ts">
import type { HealthMark } from '../../../main/api/kinds/kind.ts'

/** A health icon. Colour and shape each identify the state, so it is readable without colour. */
defineProps<{ mark: HealthMark; size?: number; label?: string }>()
</script>

<template>
  <svg
    class="mark"
    :class="mark"
    viewBox="0 0 16 16"
    :width="size ?? 12"
    :height="size ?? 12"
    :role="label ? 'img' : undefined"
    :aria-label="label"
    :aria-hidden="label ? undefined : 'true'"
  >
    <circle v-if="mark === 'running'" cx="8" cy="8" r="6" fill="currentColor" />
    <template v-else-if="mark === 'pending'">
      <circle cx="8" cy="8" r="5.6" fill="none" stroke="currentColor" stroke-width="1.8" />
      <path d="M8 3.4a4.6 4.6 0 0 0 0 9.2z" fill="currentColor" />
    </template>
    <path
      v-else-if="mark === 'failed'"
      fill="currentColor"
      fill-rule="evenodd"
      d="M8 .8 15.2 8 8 15.2.8 8zM5.9 5l-.9.9L7.1 8 5 10.1l.9.9L8 8.9l2.1 2.1.9-.9L8.9 8 11 5.9l-.9-.9L8 7.1z"
    />
    <path v-else-if="mark === 'terminating'" d="M1.6 3h12.8L8 14.2z" fill="currentColor" />
    <path
      v-else-if="mark === 'completed'"
      d="M2.4 8.6 6.2 12.4 13.6 4.4"
      fill="none"
      stroke="currentColor"
      stroke-width="2.4"
      stroke-linecap="round"
      stroke-linejoin="round"
    />
    <template v-else>
      <rect
        x="2.2"
        y="2.2"
        width="11.6"
        height="11.6"
        rx="1.5"
        fill="none"
        stroke="currentColor"
        stroke-width="1.6"
        stroke-dasharray="3 1.9"
      />
      <circle cx="8" cy="8" r="1.7" fill="currentColor" />
    </template>
  </svg>
</template>

<style scoped>
.mark {
  flex: none;
  display: block;
}
.running {
  color: var(--state-running);
}
.pending {
  color: var(--state-pending);
}
.failed {
  color: var(--state-failed);
}
.terminating {
  color: var(--state-terminating);
}
.unknown {
  color: var(--state-unknown);
}
.completed {
  color: var(--state-completed);
}
</style>
