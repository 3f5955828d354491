<script setup lang="ts">
import { History, Hourglass } from '@lucide/vue'
import { computed } from 'vue'
import { isPast } from '../../shared/bridge/past.ts'
import { clockText, dateText, elapsedText } from '../../../main/text/time.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useTimeline } from './store.ts'
import { useUnattended } from './use-unattended.ts'

/** Opens the timeline. Apart from the other controls, so that a tick renders nothing else. */
const lab = useLab()
const time = useTime()
const timeline = useTimeline()
const isBehind = computed(() => lab.connected && time.isBehind && !isPast.value)
const isUnattended = useUnattended()
/** Without its seconds, a window in which nothing happens has nothing to paint. */
const digits = computed(() =>
  time.paused || isPast.value
    ? clockText(time.now, 3)
    : clockText(time.now).slice(0, isUnattended.value && time.isIdle ? 5 : undefined),
)
const age = computed(() => (isUnattended.value ? time.moment() : time.now) - time.epoch)
const title = computed(() =>
  [
    'Show or hide the timeline',
    `Virtual time, ${dateText(time.now)} UTC · lab age ${elapsedText(age.value)}`,
    ...(isBehind.value ? ['Catching up: the simulation is slower than the selected speed'] : []),
  ].join('\n'),
)
</script>

<template>
  <button
    class="clock"
    :class="{ still: time.paused || isPast }"
    aria-label="Show or hide the timeline"
    :aria-expanded="timeline.isShown"
    :disabled="!time.known"
    :title="title"
    @click="timeline.toggle()"
  >
    <component :is="isBehind ? Hourglass : History" :size="14" :stroke-width="1.75" />
    <span class="digits">{{ time.known ? digits : '' }}</span>
  </button>
</template>

<style scoped>
.clock {
  display: flex;
  align-items: center;
  gap: 6px;
  height: 28px;
  padding: 0 var(--space-2);
  border-radius: var(--radius);
  color: var(--text-second);
  white-space: nowrap;
}
.clock:hover:enabled,
[aria-expanded='true'] {
  background: var(--depth-hover);
  color: var(--text);
}
.digits {
  min-width: 7ch;
  text-align: left;
}
.clock.still {
  color: var(--accent-text);
}
</style>
