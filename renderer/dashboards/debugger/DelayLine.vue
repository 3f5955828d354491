<script setup lang="ts">
import { Hourglass } from '@lucide/vue'
import type { WatchDelay } from '../../../preload/contract/debugger.ts'
import { counted } from '../../../main/text/number.ts'
import { ageText } from '../../../main/text/time.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'

/** A delayed watch, as a wire with the events that are still on it. */
defineProps<{ delay: WatchDelay }>()
const debug = useDebugger()
</script>

<template>
  <div class="delay" role="group" aria-label="Delayed watch">
    <b><Hourglass :size="12" /> Watch delayed by {{ ageText(delay.delayMs) }}</b>
    <span class="second">API server</span>
    <span class="wire" aria-hidden="true"><i v-for="at in Math.min(delay.undelivered, 24)" :key="at" /></span>
    <span>{{
      delay.undelivered ? `Its cache is ${counted(delay.undelivered, 'event')} behind` : 'Its cache is current'
    }}</span>
    <button class="button" @click="debug.delayWatch(delay.target.id, 0)">End the delay</button>
  </div>
</template>

<style scoped>
.delay,
b,
.wire {
  display: flex;
  align-items: center;
  gap: 4px;
}
.delay {
  flex-wrap: wrap;
  gap: 0 var(--space-2);
  padding: 2px 6px 2px 10px;
  border-top: 1px solid var(--held);
  background: var(--held-quiet);
}
.delay:last-child {
  border-radius: 0 0 var(--radius-large) var(--radius-large);
}
b {
  margin-right: var(--space-3);
  color: var(--held);
}
.wire {
  flex: 1 1 40px;
  padding-left: var(--space-2);
  overflow: hidden;
  background: linear-gradient(var(--text-third) 0 0) center / calc(100% - 4px) 1px no-repeat;
}
.wire::after {
  margin-left: auto;
  border-block: 4px solid transparent;
  border-left: 7px solid var(--text-third);
  content: '';
}
i {
  flex: none;
  width: 9px;
  height: 9px;
  border-radius: 50%;
  background: var(--traffic-watch);
}
.button {
  min-height: 24px;
}
</style>
