<script setup lang="ts">
import { Check, X } from '@lucide/vue'
import { computed } from 'vue'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { memoryText } from '../../shared/format/resources.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import MeterBar from '../picture/MeterBar.vue'
import NodeName from '../picture/NodeName.vue'
import type { Playback } from '../picture/use-playback.ts'
import { pointsOf, type NodeRow, type ScoreSegment } from './node-rows.ts'

/** One node in a scheduling decision: its room, the filters' verdict and its score. */
const props = defineProps<{ row: NodeRow; decision: Decision; segments: readonly ScoreSegment[]; playback: Playback }>()
const isChosen = computed(() => props.row.node === props.decision.node && props.playback.reached(3))
const rejection = computed(() => (props.playback.reached(1) ? props.row.rejection : undefined))
const diagnoses = useDiagnosisVisibility()
const advice = computed(() => {
  const { plugin, remedy } = rejection.value ?? {}
  return remedy && diagnoses.visible && !props.decision.node
    ? `To fit: ${remedy}`
    : plugin === 'TaintToleration'
      ? 'It takes only pods that tolerate its taint'
      : `Filtered out by ${plugin}`
})
const resources = [
  { name: 'CPU', key: 'milliCpu', text: (millis: number) => `${millis}m` },
  { name: 'memory', key: 'memory', text: memoryText },
] as const
const meters = computed(() =>
  resources.flatMap(({ name, key, text }) => {
    if (!props.row.load) return []
    const [used, total] = [props.row.load.requested[key], props.row.load.allocatable[key]]
    const failed = rejection.value?.reason.includes(`Insufficient ${name.toLowerCase()}`) ?? false
    const added = failed || isChosen.value ? props.decision.requests[key] : 0
    const label = `${name} requests: ${text(used)} of ${text(total)}`
    return { name, free: text(Math.max(0, total - used)), bar: { label, used, total, added, failed } }
  }),
)
const widthOf = (segment: ScoreSegment): string =>
  `${(100 * pointsOf(props.row.score!, segment)) / (props.decision.scored[0]!.total || 1)}%`
</script>

<template>
  <div
    class="tile verdict"
    :class="{ lit: isChosen, missing: rejection }"
    role="group"
    :aria-label="`Node ${row.node}`"
    :data-anchor="`node ${row.node}`"
  >
    <NodeName :name="row.node" />
    <div class="meters small">
      <template v-for="meter in meters" :key="meter.name">
        <MeterBar v-bind="meter.bar" />
        <span :class="meter.bar.failed ? 'error' : 'second'"
          ><span class="fact">{{ meter.free }}</span> free</span
        >
      </template>
    </div>
    <div v-if="rejection" class="rejection" :title="advice">
      <X :size="16" :class="{ error: !decision.node }" />
      <b class="second">{{ rejection.reason }}</b>
      <span class="small clip remedy">{{ advice }}</span>
    </div>
    <template v-else-if="row.score && playback.reached(1)">
      <span class="passed"><Check :size="16" /> fits</span>
      <div class="score" :class="{ later: !playback.reached(2) }">
        <span v-if="segments.length === 0" class="second bar">Only fit, so not scored</span>
        <template v-else>
          <span class="bar">
            <i
              v-for="segment in segments"
              :key="segment.label"
              :style="{ width: widthOf(segment), background: segment.colour }"
              :title="`${segment.plugins.join(', ')}: ${pointsOf(row.score, segment)}`"
            />
          </span>
          <b class="fact">{{ Math.round(row.score.total) }}</b>
        </template>
        <span class="bound small" :class="{ later: !isChosen }">{{
          decision.outcome === 'bound' ? 'Bound' : 'Chosen'
        }}</span>
      </div>
    </template>
  </div>
</template>

<style scoped>
.picture .verdict {
  display: grid;
  flex: 1;
  grid-template-columns: var(--columns);
  align-items: center;
  gap: var(--space-3);
  max-height: 64px;
  padding-block: 0;
}
.meters {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 62px;
  align-items: center;
  gap: 0 6px;
  line-height: 13px;
  white-space: nowrap;
}
.rejection {
  display: grid;
  grid-column: 3 / -1;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 0 4px;
}
.rejection svg {
  grid-row: span 2;
}
.passed,
.score,
.bar {
  display: flex;
  align-items: center;
}
.passed {
  gap: 4px;
}
.passed svg {
  color: var(--state-running);
}
.score {
  gap: var(--space-2);
}
.bar {
  flex: 1;
  gap: 1px;
}
.bar i {
  height: 16px;
  border-radius: 2px;
}
.bound {
  padding: 2px 7px;
  border-radius: 10px;
  background: var(--accent);
  color: var(--on-accent);
  font-weight: 600;
}
@container picture (max-height: 230px) {
  .remedy {
    display: none;
  }
}
</style>
