<script setup lang="ts">
import { FastForward, Timer } from '@lucide/vue'
import { computed } from 'vue'
import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'

/** What a component's timer will do to the inspected object. */
const props = defineProps<{ countdown: Countdown }>()
const countdowns = useCountdowns()
const remaining = computed(() => countdowns.remainingText(props.countdown))
const isInReach = computed(() => countdowns.isInReach(props.countdown))
</script>

<template>
  <div class="countdown-row">
    <Timer :size="14" aria-hidden="true" />
    <p role="timer">
      <b>In {{ remaining }}</b
      >, {{ unmarked(countdown.sentence)
      }}<span v-if="countdown.condition" class="second">, {{ unmarked(countdown.condition) }}</span
      >.
    </p>
    <button
      class="button"
      :disabled="!countdowns.canSkip || !isInReach"
      :aria-label="`Skip to ${countdown.event}`"
      :title="isInReach ? `Run the lab at full speed to ${countdown.event}` : 'One skip goes at most 24 hours ahead'"
      @click="countdowns.skipTo(countdown)"
    >
      <FastForward :size="13" aria-hidden="true" />Skip
    </button>
  </div>
</template>

<style scoped>
.countdown-row {
  display: flex;
  align-items: flex-start;
  gap: 7px;
}
.countdown-row > svg {
  flex: none;
  margin: 2px 0 0 -1px;
  color: var(--text-second);
}
p {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}
b {
  font-weight: 600;
  font-variant-numeric: tabular-nums;
}
.button {
  flex: none;
}
</style>
