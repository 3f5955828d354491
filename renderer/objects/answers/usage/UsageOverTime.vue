<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { isSidecar } from '../../../../main/api/machinery/pod.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { countText } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import type { UsageSample } from '../../../../preload/contract/topics/usage.ts'
import WholePictureButton from '../../../dashboards/picture/WholePictureButton.vue'
import { isOffered } from '../../../shared/bridge/availability.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import EmptyState from '../../../shared/design/EmptyState.vue'
import { usePictureParts } from '../../../shared/stores/picture-parts.ts'
import { polledPodsMax, useWatchedUsage } from '../../../shared/stores/watched-usage.ts'
import DiagnosisGate from '../../diagnosis/DiagnosisGate.vue'
import PartialNotice from '../../parts/PartialNotice.vue'
import { useUsageChart } from '../../parts/use-usage.ts'
import { buildTimeAxis } from './plot.ts'
import { buildQuery, buildTopCommand, describeSample, describeState } from './usage-text.ts'
import UsagePlot from './UsagePlot.vue'

/** A moment that the pointer or the arrow keys can rest on. */
interface Stop {
  readonly time: number
  readonly text: string
  readonly sample?: UsageSample
}

/** The CPU and memory of a container, a pod, a workload or a node over time. */
const props = defineProps<{ object: ApiObject }>()
const parts = usePictureParts()
const watched = isOffered('time.usageChart') ? undefined : useWatchedUsage()
const container = ref('')
const containers = computed(() => {
  const spec = props.object.kind === 'Pod' ? (props.object as Pod).spec : undefined
  return [...(spec?.containers ?? []), ...(spec?.initContainers?.filter(isSidecar) ?? [])].map(({ name }) => name)
})
const query = computed(() => buildQuery(props.object, container.value || undefined))
const answer = useUsageChart(
  () => query.value,
  () => props.object.metadata.resourceVersion ?? '',
)
const chart = computed(() => (answer.value instanceof Error ? undefined : answer.value))

const plots = computed(() => {
  const marks = chart.value?.marks ?? []
  const both = [
    { part: 'memory', marks: marks.filter(({ kind }) => kind !== 'scaled') },
    { part: 'cpu', marks: marks.filter(({ kind }) => kind === 'scaled') },
  ] as const
  const explained = both.filter(({ part }) => parts.shown?.split(' ').includes(part))
  return explained.length === 1 ? [{ part: explained[0]!.part, marks }] : both
})
const status = computed(() => {
  const failure = watched?.failures.get(props.object.kind === 'Node' ? 'NodeMetrics' : 'PodMetrics')
  if (failure) return `The metrics API could not be read: ${failure.message}`
  const { state = 'unsampled', samples = [] } = chart.value ?? {}
  const latest = samples.at(-1)
  if (state !== 'measured') return describeState(state, props.object.kind)
  return latest
    ? `Last sample: ${describeSample(latest, props.object.kind)}`
    : describeState('unsampled', props.object.kind)
})
const gaps = computed(() => {
  if (!watched) return []
  const large = `with more than ${countText(polledPodsMax)} pods, only the namespace that you inspect is sampled.`
  return [
    'the chart starts when the window connects, and the metrics API does not report throttling.',
    ...(watched.isLarge() ? [large] : []),
  ]
})

const stops = computed((): Stop[] => {
  const { samples = [], marks = [] } = chart.value ?? {}
  const measured = samples.map((sample) => ({
    time: sample.time,
    sample,
    text: describeSample(sample, props.object.kind),
  }))
  return [...measured, ...marks].sort((a, b) => a.time - b.time)
})
const cursor = shallowRef<Stop>()
const position = computed(() => {
  const { time, text } = cursor.value ?? { time: Infinity }
  const exact = stops.value.findIndex((stop) => stop.time === time && stop.text === text)
  return exact >= 0 ? exact : stops.value.findLastIndex((stop) => stop.time <= time)
})
const readout = computed(() => (cursor.value ? `${clockText(cursor.value.time)}: ${cursor.value.text}` : status.value))

function point(time: number | undefined, msPerPixel: number): void {
  if (time === undefined) return void (cursor.value = undefined)
  const distance = (stop: Stop): number => Math.abs(stop.time - time)
  const [nearest] = stops.value.toSorted((a, b) => distance(a) - distance(b))
  const [before, after] = [
    chart.value?.samples.findLast((each) => each.time <= time),
    chart.value?.samples.find((each) => each.time > time),
  ]
  const isOnLine = before && after && !after.followsGap
  cursor.value = nearest && (isOnLine || distance(nearest) < 12 * msPerPixel) ? nearest : { time, text: 'No sample.' }
}

function move(event: KeyboardEvent): void {
  const last = stops.value.length - 1
  const next = { ArrowLeft: position.value - 1, ArrowRight: position.value + 1, Home: 0, End: last }[event.key]
  if (next === undefined) return
  cursor.value = stops.value[Math.min(last, Math.max(0, next))]
  event.preventDefault()
  event.stopPropagation()
}
</script>

<template>
  <figure class="usage answer-frame" aria-label="Usage over time" tabindex="-1" :aria-busy="!answer">
    <DiagnosisGate>
      <template v-if="chart">
        <p class="verdict selectable">{{ readout }}</p>
        <PartialNotice :gaps="gaps" />
        <div
          class="plots"
          role="slider"
          tabindex="0"
          aria-label="Samples and events, oldest first"
          :aria-valuemin="0"
          :aria-valuemax="Math.max(0, stops.length - 1)"
          :aria-valuenow="Math.max(0, position)"
          :aria-valuetext="readout"
          @keydown="move"
          @blur="cursor = undefined"
        >
          <UsagePlot
            v-for="plot in plots"
            :key="plot.part"
            :resource="plot.part"
            :marks="plot.marks"
            :chart="chart"
            :kind="object.kind"
            :cursor="cursor"
            @point="point"
          />
        </div>
        <figcaption>
          <p class="second">Usage in the {{ buildTimeAxis(chart).minutes }} minutes up to {{ clockText(chart.at) }}</p>
          <select v-if="containers.length > 1" v-model="container" class="field" aria-label="Container">
            <option value="">All containers</option>
            <option v-for="name in containers" :key="name">{{ name }}</option>
          </select>
          <WholePictureButton />
          <CommandHint :command="buildTopCommand(query)" />
        </figcaption>
      </template>
      <EmptyState v-else-if="answer" title="Usage could not be read">{{ (answer as Error).message }}</EmptyState>
      <EmptyState v-else title="Reading" busy />
    </DiagnosisGate>
  </figure>
</template>

<style scoped>
.usage {
  container: usage / size;
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: var(--space-1);
  min-height: 200px;
  margin: 0;
  padding: var(--space-1) var(--space-3) var(--space-2);
  overflow: auto;
  outline: none;
}
.answer > .usage {
  height: 500px;
  margin-inline: -6px;
  padding: 0 6px;
}
figcaption {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--space-3);
}
figcaption p {
  margin-right: auto;
}
figcaption > * {
  max-width: 100%;
}
figcaption :is(.button, .field) {
  min-height: 24px;
  padding-block: 0;
}
.plots {
  display: flex;
  flex: 1;
  flex-direction: column;
  margin-inline: -6px;
  padding-inline: 6px;
  outline-offset: -1px;
}
@container usage (height < 330px) and (width >= 760px) {
  .plots {
    flex-direction: row;
  }
}
@media (min-width: 1700px) and (min-height: 900px) {
  :not(.answer) > .usage > * {
    zoom: 1.25;
  }
}
</style>
