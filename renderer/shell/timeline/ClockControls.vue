<script setup lang="ts">
import { Pause, Play } from '@lucide/vue'
import { computed } from 'vue'
import { commandKeyText } from '../../shared/design/keys.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { speeds, speedText, useTime } from '../../shared/stores/time.ts'
import LabClock from './LabClock.vue'

/** The top bar's pause, speed and clock. */
const lab = useLab()
const time = useTime()
const allSpeeds = computed(() => (speeds.includes(time.speed) ? speeds : [...speeds, time.speed]))
const action = computed(() => (time.paused ? 'Resume' : 'Pause'))
const waiting = computed(() => time.state?.waitingWrites ?? 0)
</script>

<template>
  <div class="time" role="group" aria-label="Time">
    <p v-if="time.paused" class="paused" role="status" title="Writes and timers wait until you resume or step">
      <strong>Paused</strong>
      <template v-if="waiting"> · {{ waiting === 1 ? '1 write waits' : `${waiting} writes wait` }}</template>
    </p>
    <button
      class="icon-button"
      :disabled="!lab.connected"
      :aria-label="action"
      :title="`${action} (${commandKeyText('time.toggle')})`"
      data-repeats
      @click="time.toggle()"
    >
      <component :is="time.paused ? Play : Pause" :size="15" fill="currentColor" :stroke-width="1.5" />
    </button>
    <select
      class="speed"
      aria-label="Speed"
      title="Speed"
      :value="time.speed"
      :disabled="!lab.connected"
      @change="time.setSpeed(Number(($event.target as HTMLSelectElement).value))"
    >
      <option v-for="speed in allSpeeds" :key="speed" :value="speed">{{ speedText(speed) }}</option>
    </select>
    <LabClock />
  </div>
</template>

<style scoped>
.time {
  display: flex;
  flex: none;
  align-items: center;
}
.paused {
  margin-right: var(--space-1);
  padding: 3px 10px;
  border-radius: 99px;
  background: var(--depth-chosen);
  color: var(--accent-text);
  white-space: nowrap;
}
.speed {
  height: 28px;
  padding: 0 6px;
  border: 0;
  border-radius: var(--radius);
  background: var(--depth-1);
  color: var(--text-second);
  text-align: center;
  appearance: none;
}
.speed:hover:enabled {
  background: var(--depth-hover);
  color: var(--text);
}
</style>
