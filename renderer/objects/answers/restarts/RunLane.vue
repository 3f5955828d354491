<script setup lang="ts">
import { computed } from 'vue'
import StateMark from '../../../shared/design/StateMark.vue'
import { counted } from '../../../../main/text/number.ts'
import { ageText, clockText } from '../../../../main/text/time.ts'
import { isKill, type ContainerRuns } from './runs.ts'

/** One container's runs, probe failures, exits and waits between the instants `from` and `to`. */
const props = defineProps<{ lane: ContainerRuns; from: number; to: number; now: number }>()
const share = (time: number): number => 100 * Math.min(1, Math.max(0, (time - props.from) / (props.to - props.from)))
const span = (start: number, end: number): Record<string, string> => ({
  left: `${share(start)}%`,
  width: `${share(end) - share(start)}%`,
})
const runs = computed(() => props.lane.runs.filter(({ end = Infinity }) => end >= props.from))
const failures = computed(() => props.lane.probeFailures.filter(({ time }) => time >= props.from && time <= props.to))
const waits = computed(() =>
  runs.value.flatMap(({ end }, index) => {
    const { waiting } = props.lane
    const until = runs.value[index + 1]?.start ?? (waiting && (waiting.until ?? props.to))
    return end && until && until > end ? { start: end, end: until } : []
  }),
)
</script>

<template>
  <div>
    <slot
      ><p class="spread">
        <b class="fact">{{ lane.container.name }}</b><span class="third">{{ counted(lane.restarts, 'restart') }}</span>
      </p></slot
    >
    <div
      class="track"
      role="img"
      :aria-label="`${counted(runs.length, 'run')} and ${counted(failures.length, 'failed probe')}`"
    >
      <span
        v-for="{ start, end } in waits"
        :key="start"
        class="wait second"
        :style="span(start, end)"
        :title="`Back-off: ${ageText(end - start)}`"
        ><span>{{ ageText(end - start) }}</span></span
      >
      <template v-for="({ start, end, exit, cause, ending }, index) in runs" :key="index">
        <span class="run" :style="span(start, end ?? now)" :title="`Started at ${clockText(start)}, and ${cause}`" />
        <StateMark
          v-if="end"
          class="exit"
          :mark="exit?.exitCode || isKill(ending) ? 'failed' : 'completed'"
          :size="11"
          :style="{ left: `${share(end)}%` }"
        />
      </template>
      <span
        v-for="({ time, message }, index) in failures"
        :key="index"
        class="probe"
        :style="{ left: `${share(time)}%` }"
        :title="`${clockText(time)} ${message}`"
      />
      <span v-if="now < to" class="now" :style="{ left: `${share(now)}%` }" title="Now" />
    </div>
  </div>
</template>

<style scoped>
.track {
  position: relative;
  height: 36px;
  margin: 0 6px;
}
.track > * {
  position: absolute;
}
.run {
  top: 12px;
  min-width: 3px;
  height: 14px;
  border-radius: 2px;
  box-shadow: -1px 0 var(--depth-2);
  background: var(--state-running);
}
.wait {
  container-type: inline-size;
  top: 2px;
  height: 18px;
  border-bottom: 2px dotted var(--text-third);
  text-align: center;
  white-space: nowrap;
}
@container (max-width: 26px) {
  .wait span {
    display: none;
  }
}
.exit {
  top: 26px;
  translate: -50%;
}
.now {
  inset-block: 14px 0;
  border-left: 1px solid var(--text);
}
.probe {
  top: 2px;
  width: 2px;
  height: 8px;
  background: var(--warning);
}
</style>
