<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../../main/text/number.ts'
import { ageText, clockText } from '../../../../main/text/time.ts'
import { restartPolicyOf } from '../../answers/restarts/restart-text.ts'
import RunLane from '../../answers/restarts/RunLane.vue'
import { field } from '../frame/field.ts'
import type { ContainerView } from './containers.ts'
import type { PodFacts } from './pod-model.ts'
import { attemptTimes, probeLanes, timeRange } from './probes.ts'

/** A container's runs, and under them its probes' attempts on the same axis. */
const props = defineProps<{ facts: PodFacts; container: ContainerView }>()
const policy = computed(() => restartPolicyOf(props.facts.pod, props.container.spec))
const policyPath = computed(() => [
  ...(props.container.spec.restartPolicy ? props.container.path : ['spec']),
  'restartPolicy',
])
const probes = computed(() => probeLanes(props.container, policy.value !== 'Never', props.facts.services))
const range = computed(() => timeRange(props.container, probes.value, props.facts.now))
const lane = computed(() => props.container.lane && { ...props.container.lane, probeFailures: [] })
const lastExit = computed(() => lane.value?.runs.findLast(({ end }) => end !== undefined))
const summary = computed(() => {
  const { runs = [], waiting } = lane.value ?? {}
  const last = runs.at(-1)
  if (!last) return 'not started'
  if (last.end === undefined) return `running since ${clockText(last.start)}`
  return waiting?.until ? `next start at ${clockText(waiting.until)}` : `ended at ${clockText(last.end)}`
})
const left = (time: number): string => `${(100 * (time - range.value.from)) / (range.value.to - range.value.from)}%`
</script>

<template>
  <div class="part">
    <div role="group" data-part="runs" aria-label="Runs" v-bind="field(policyPath)">
      <p class="line">
        <span class="heading title">Runs</span>
        <span class="second clip">{{ summary }}, {{ counted(lane?.restarts ?? 0, 'restart') }}</span>
        <span v-if="container.role !== 'ephemeral'" class="third push">restartPolicy {{ policy }}</span>
      </p>
      <RunLane v-if="lane?.runs.length" class="lane" :lane="lane" v-bind="range" :now="facts.now"><span /></RunLane>
      <p v-if="lastExit?.end" class="second two-lines">
        After {{ ageText(lastExit.end - lastExit.start) }}, it {{ lastExit.cause }}.
        <template v-if="lane?.waiting?.until && probes.length === 0"
          >The back-off (dotted) doubles with each exit, up to a maximum.</template
        >
      </p>
    </div>
    <div role="group" data-part="probes" aria-label="Probes">
      <p v-if="probes.length === 0" class="third">
        <span class="heading">Probes</span>
        {{
          container.role === 'app' || container.role === 'sidecar'
            ? 'None: it is ready while it runs, and only an exit restarts it.'
            : 'None.'
        }}
      </p>
      <div
        v-for="probe in probes"
        :key="probe.type"
        :title="`${probe.handler}, every ${ageText(probe.periodMs)}\n${probe.output}`"
        v-bind="field([...container.path, `${probe.type}Probe`])"
      >
        <p class="line">
          <span class="heading title">{{ probe.type }}</span>
          <span :class="probe.isFailing ? 'error' : 'second'">{{ probe.state }}</span>
          <span class="fact third clip handler">{{ probe.target }}</span>
          <span class="push clip" data-part="explanation" :class="probe.isFailing ? 'error' : 'second'">{{
            probe.effect
          }}</span>
        </p>
        <div class="attempts" role="img" :aria-label="`Attempts of the ${probe.type} probe`">
          <template v-for="streak in probe.streaks" :key="streak.from">
            <i
              v-for="(time, index) in attemptTimes(streak, range)"
              :key="index"
              :class="streak.passed ? 'passed' : 'failed'"
              :style="{ left: left(time) }"
            />
          </template>
        </div>
      </div>
    </div>
    <p v-if="probes.length > 0 && lane?.runs.length" class="line third">
      {{ clockText(range.from) }}
      <span class="line push"><i class="passed" /> passed <i class="failed" /> failed</span>
      <span class="push">{{ clockText(range.to) }}</span>
    </p>
  </div>
</template>

<style scoped>
.title {
  flex: none;
  text-transform: capitalize;
}
.lane {
  margin-top: -3px;
}
.handler {
  flex: 1 1 0;
}
.attempts {
  position: relative;
  height: 10px;
  margin: 0 6px;
  background: linear-gradient(var(--hairline), var(--hairline)) center / 100% 1px no-repeat;
}
.attempts i {
  position: absolute;
  top: 50%;
  translate: -50% -50%;
}
.passed {
  width: 4px;
  height: 4px;
  border-radius: 50%;
  background: var(--state-running);
}
.failed {
  width: 2px;
  height: 10px;
  background: var(--state-failed);
}
</style>
