<script setup lang="ts">
import { computed } from 'vue'
import type { IncidentState, LessonState } from '../../../preload/contract/lessons.ts'
import { referenceDelaySeconds } from '../../../preload/contract/traffic.ts'
import { countText } from '../../../main/text/number.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'

const props = defineProps<{ incident: IncidentState; best: LessonState['bestScore']; briefing: boolean }>()
const traffic = useTraffic()
const final = computed(() => (props.incident.unscored ? undefined : props.incident.score))
const lost = computed(() => (final.value ?? traffic.score)?.lost)
const bestLost = computed(() => {
  const [before, now] = [props.best?.lost, props.incident.score?.lost]
  return props.incident.unscored && now !== undefined ? Math.min(before ?? now, now) : (before ?? now)
})
const losing = computed(() => !final.value && Boolean(lost.value) && (traffic.score?.cleanSeconds ?? Infinity) < 3)
const isRecord = computed(() => final.value && props.best && final.value.lost < props.best.lost)
const count = (value: number | undefined): string => (value === undefined ? '–' : countText(value))
</script>

<template>
  <section class="score" aria-label="Score">
    <dl>
      <div>
        <dt class="second">Requests lost</dt>
        <dd class="fact own" :class="{ losing }">{{ count(lost) }}</dd>
      </div>
      <div>
        <dt class="second">{{ isRecord ? 'Previous best' : 'Your best' }}</dt>
        <dd class="fact">{{ count(bestLost) }}</dd>
      </div>
      <div v-if="incident.reference !== undefined">
        <dt class="second">Reference</dt>
        <dd class="fact">{{ count(incident.reference) }}</dd>
      </div>
    </dl>
    <p v-if="incident.unscored" class="second" role="status">
      Unscored, because you left, went back or branched. Restart for a score.
    </p>
    <p v-if="final" class="second" role="status">
      <strong>{{ isRecord ? 'A new best.' : 'The repair held.' }}</strong>
      You lost {{ count(final.lost) }} of {{ count(final.requests) }} requests.
      <template v-if="incident.reference !== undefined">
        The reference solution starts after {{ referenceDelaySeconds }} seconds.
      </template>
    </p>
    <label v-else-if="traffic.score" class="second hold">
      <progress :value="traffic.score.cleanSeconds" :max="incident.hold" />
      <span>{{ traffic.score.cleanSeconds }} of {{ incident.hold }} s without a loss</span>
    </label>
    <p v-else-if="briefing" class="second">
      Clients will send {{ incident.rate }} requests a second. Lose as few as you can, until the checks pass and none is
      lost for {{ incident.hold }} seconds. While the clock is paused, none are sent.
    </p>
  </section>
</template>

<style scoped>
.score {
  display: grid;
  flex: none;
  gap: var(--space-1);
  padding: var(--space-2) var(--space-4);
  border-bottom: 1px solid var(--hairline);
  font-variant-numeric: tabular-nums;
}
dl {
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  margin: 0;
}
dd {
  margin: 0;
  font-size: var(--size-heading);
  line-height: 1.3;
  color: var(--text-second);
}
.own {
  font-weight: 600;
  color: var(--text);
}
.losing {
  color: var(--danger);
}
strong {
  color: var(--added);
}
.hold {
  display: grid;
  grid-template-columns: 1fr 2fr;
  align-items: center;
}
progress {
  width: calc(100% - var(--space-3));
  height: 6px;
  appearance: none;
}
progress::-webkit-progress-bar {
  border-radius: 3px;
  background: var(--hairline-strong);
}
progress::-webkit-progress-value {
  border-radius: 3px;
  background: var(--state-running);
}
</style>
