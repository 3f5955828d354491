<script setup lang="ts">
import { Check, X } from '@lucide/vue'
import { computed, ref } from 'vue'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { memoryText } from '../../shared/format/resources.ts'
import MeterBar from '../picture/MeterBar.vue'
import NodeName from '../picture/NodeName.vue'
import type { Playback } from '../picture/use-playback.ts'
import { differenceText, millicoreText, scoreBar, type NodeRow, type ScoreSegment } from './node-rows.ts'
import { draggedPodType } from './use-placement.ts'

/** One node in a scheduling decision: its room, the filters' verdict and its score. */
const props = defineProps<{
  row: NodeRow
  decision: Decision
  segments: readonly ScoreSegment[]
  playback: Playback
  /** The user is choosing a node, so the verdict is hidden. */
  placing: boolean
  /** The node that the user chose. */
  boundTo: string | undefined
}>()
const emit = defineEmits<{ bind: [pod: string] }>()
const isChosen = computed(
  () => !props.placing && props.row.node === (props.boundTo ?? props.decision.node) && props.playback.reached(3),
)
const isBest = computed(() => props.boundTo && props.row.score?.total === props.decision.scored[0]?.total)
const rejection = computed(() => (props.playback.reached(1) && !props.placing ? props.row.rejection : undefined))
const isUnderDrag = ref(false)
const resources = [
  { name: 'CPU', key: 'milliCpu', text: millicoreText },
  { name: 'memory', key: 'memory', text: memoryText },
] as const
const meters = computed(() =>
  resources.flatMap(({ name, key, text }) => {
    if (!props.row.load) return []
    const [used, total] = [props.row.load.requested[key], props.row.load.allocatable[key]]
    const failed = rejection.value?.reason.includes(`Insufficient ${name.toLowerCase()}`) ?? false
    const added = failed || isChosen.value || (props.placing && isUnderDrag.value) ? props.decision.requests[key] : 0
    const label = `${name} requests: ${text(used)} of ${text(total)}`
    return { name, free: text(Math.max(0, total - used)), bar: { label, used, total, added, failed } }
  }),
)
const bars = computed(
  () => props.row.score && scoreBar(props.row.score, props.segments, props.decision.scored[0]!.total),
)
const difference = computed(() => props.row.score && differenceText(props.decision, props.row.score))

function dragOver(event: DragEvent): void {
  isUnderDrag.value = event.dataTransfer?.types.includes(draggedPodType) ?? false
  if (isUnderDrag.value) event.preventDefault()
}
function drop(event: DragEvent): void {
  isUnderDrag.value = false
  emit('bind', event.dataTransfer!.getData(draggedPodType))
}
</script>

<template>
  <div
    class="tile verdict"
    :class="{ lit: isChosen || isUnderDrag, missing: rejection }"
    role="group"
    :aria-label="`Node ${row.node}`"
    :data-anchor="`node ${row.node}`"
    @dragenter="dragOver"
    @dragover="dragOver"
    @dragleave="isUnderDrag = false"
    @drop.prevent="drop"
  >
    <NodeName :name="row.node" />
    <div class="meters">
      <template v-for="meter in meters" :key="meter.name">
        <MeterBar v-bind="meter.bar" />
        <span :class="meter.bar.failed ? 'error' : 'second'"
          ><span class="fact">{{ meter.free }}</span> free</span
        >
      </template>
    </div>
    <button v-if="placing" class="target" @click="emit('bind', decision.pod)">Bind here</button>
    <div
      v-else-if="rejection"
      class="rejection"
      :title="`${rejection.title}. ${rejection.detail} (${rejection.plugin})`"
    >
      <X :size="16" :class="{ error: !decision.node }" />
      <b class="second">{{ rejection.title }}</b>
      <span class="remedy">{{ rejection.detail }}</span>
      <span v-if="isChosen" class="bound">Yours</span>
    </div>
    <div v-else-if="row.score && playback.reached(1)" class="result">
      <span class="passed"><Check :size="16" /> fits</span>
      <div class="score" :class="{ later: !playback.reached(2) }">
        <span v-if="decision.feasible === 1" class="second bar">The only one, so no scores</span>
        <template v-else>
          <span class="bar">
            <i
              v-for="bar in bars"
              :key="bar.label"
              :style="{ width: `${100 * bar.share}%`, background: bar.colour }"
              :title="`${bar.points}: ${bar.label}`"
            />
          </span>
          <b class="fact">{{ Math.round(row.score.total) }}</b>
        </template>
        <span class="bound" :class="{ later: !isChosen && !isBest, best: !isChosen }">{{
          boundTo ? (isChosen ? 'Yours' : 'Best') : decision.outcome === 'bound' ? 'Bound' : 'Chosen'
        }}</span>
      </div>
      <span
        v-if="difference"
        class="difference"
        :class="{ later: !playback.reached(2), second: !isChosen }"
        :title="difference"
        >{{ difference }}</span
      >
    </div>
  </div>
</template>

<style scoped>
.picture .verdict {
  display: grid;
  flex: 1 0 auto;
  grid-template-columns: var(--columns);
  align-items: center;
  gap: var(--space-3);
  min-height: min-content;
  max-height: 88px;
  padding-block: 0;
}
.meters {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 74px;
  align-items: center;
  gap: 0 6px;
  line-height: 15px;
  white-space: nowrap;
}
.rejection {
  display: grid;
  grid-column: 3 / -1;
  grid-template-columns: auto minmax(0, 1fr) auto;
  align-items: center;
  gap: 0 4px;
}
.rejection svg {
  grid-row: span 2;
}
.result {
  display: grid;
  grid-column: 3 / -1;
  grid-template-columns: subgrid;
  row-gap: 0;
}
.difference {
  grid-column: 1 / -1;
  line-height: 15px;
  overflow-wrap: anywhere;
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
}
.bar i {
  min-width: 1px;
  height: 10px;
}
.target {
  grid-column: 3 / -1;
  min-height: 24px;
  border: 1px dashed var(--held);
  border-radius: 12px;
  color: var(--held);
  text-align: center;
}
.target:hover {
  background: var(--held-quiet);
}
.remedy {
  display: -webkit-box;
  grid-column: 2;
  overflow: hidden;
  overflow-wrap: anywhere;
  line-height: 15px;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 1;
}
@container picture (min-height: 300px) and (min-width: 961px) {
  .remedy {
    -webkit-line-clamp: 2;
  }
}
.rejection .bound {
  grid-area: 1 / 3 / 3;
}
.bound.best {
  background: var(--hairline-strong);
  color: var(--text);
}
.bound {
  min-width: 46px;
  text-align: center;
  padding: 0 7px;
  border-radius: 10px;
  background: var(--accent);
  color: var(--on-accent);
  font-weight: 600;
}
@container picture (max-height: 230px) {
  .remedy,
  .difference {
    display: none;
  }
}
</style>
