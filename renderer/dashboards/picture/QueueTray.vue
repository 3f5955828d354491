<script setup lang="ts">
import { countText } from '../../shared/format/number.ts'

/** A queue, drawn as a tray that is open where items leave. The slot holds the first `shown` of `count` items. */
defineProps<{ label: string; count: number; shown: number; empty?: string; held?: boolean }>()
</script>

<template>
  <div class="queue-tray" :class="{ held }" role="group" :aria-label="label">
    <slot />
    <span v-if="count === 0" class="third small">{{ empty ?? 'Empty' }}</span>
    <span v-else-if="count > shown" class="second small">and {{ countText(count - shown) }} more</span>
  </div>
</template>

<style scoped>
.queue-tray {
  display: flex;
  flex-direction: column;
  justify-content: center;
  gap: 3px;
  min-width: 0;
  min-height: 32px;
  padding: 4px;
  border: 2px solid var(--hairline-strong);
  border-right-style: dotted;
  border-radius: 10px 4px 4px 10px;
  background: var(--depth-0);
}
/* A closed gate. */
.held {
  border-right: 5px solid var(--held);
}
.queue-tray > .small {
  padding-left: 4px;
}
</style>
