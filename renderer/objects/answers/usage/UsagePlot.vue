<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { clockText } from '../../../../main/text/time.ts'
import type { UsageChart, UsageMark, UsageSample } from '../../../../preload/contract/topics/usage.ts'
import { useSize } from '../../../dashboards/picture/use-size.ts'
import { memoryText } from '../../../shared/format/resources.ts'
import { buildTimeAxis, drawSteps, figureText, findTop, labelMarks, splitRuns, type Resource } from './plot.ts'

/** One resource over time, from zero, with its request, its limit and what happened. */
const props = defineProps<{
  chart: UsageChart
  resource: Resource
  kind: string
  marks: readonly UsageMark[]
  cursor: { readonly time: number; readonly sample?: UsageSample } | undefined
}>()
const emit = defineEmits<{ point: [time: number | undefined, msPerPixel: number] }>()
const size = useSize(useTemplateRef('plot'))
/** In pixels. */
const labelSize = { width: 104, height: 16 }
const axis = computed(() => buildTimeAxis(props.chart))
const top = computed(() => findTop(props.chart, props.resource, props.kind === 'Node'))
const x = (time: number): number => axis.value.x(time)
const y = (amount: number): number => 100 - (100 * amount) / top.value
const boundText = (amount: number): string =>
  props.resource === 'cpu' ? figureText('cpu', amount) : memoryText(amount)

const runs = computed(() => {
  // A pod's next run does not continue the one that ended.
  const breaks = props.kind === 'Pod' ? props.chart.marks : []
  return splitRuns(props.chart.samples, breaks).map((run) => {
    const line = `M${run.map((sample) => `${x(sample.time)} ${y(sample[props.resource])}`).join('L')}h0`
    return { line, isDot: run.length === 1, area: `${line}V100H${x(run[0]!.time)}Z` }
  })
})
/** A share is measured since the sample before. */
const throttled = computed(() =>
  props.chart.samples.flatMap(({ time, throttled: share, followsGap }, index, all) =>
    props.resource === 'cpu' && share > 0
      ? { from: x(followsGap ? time : (all[index - 1]?.time ?? time)), to: x(time) }
      : [],
  ),
)
const isAtLimit = computed(
  () =>
    props.kind !== 'Node' &&
    (props.resource === 'cpu' ? throttled.value.length > 0 : props.chart.marks.some(({ kind }) => kind === 'killed')),
)
const lines = computed(() => {
  let topMin = -Infinity
  return (['limit', 'request'] as const).flatMap((part) => {
    const amount = props.chart.bounds.findLast((each) => each[part][props.resource] > 0)?.[part][props.resource]
    if (!amount) return []
    const names = { Pod: part, Node: part === 'limit' ? 'allocatable' : 'requests' }[props.kind] ?? `${part}s`
    const labelTop = Math.max(topMin, 0, y(amount))
    topMin = labelTop + (100 * labelSize.height) / size.height
    return {
      part,
      labelTop,
      text: `${names} ${boundText(amount)}${amount > top.value ? ' ↑' : ''}`,
      path: amount > top.value ? '' : drawSteps(props.chart, part, props.resource, x, (each) => Math.max(0, y(each))),
    }
  })
})
const labels = computed(() => labelMarks(props.marks, x, (100 * labelSize.width) / size.width))
const ticks = computed(() =>
  axis.value.ticks.filter((_, index, all) => size.width > 60 * all.length || index % 2 === 0),
)
const latest = computed(() => (props.chart.state === 'measured' ? props.chart.samples.at(-1) : undefined))

function point({ currentTarget, clientX }: PointerEvent): void {
  const { left, width } = (currentTarget as HTMLElement).getBoundingClientRect()
  const msPerPixel = (props.chart.at - axis.value.start) / width
  emit('point', axis.value.start + (clientX - left) * msPerPixel, msPerPixel)
}
</script>

<template>
  <div class="usage-plot" :class="{ 'at-limit': isAtLimit }" :data-part="resource">
    <p class="title">
      <b>{{ resource === 'cpu' ? 'CPU' : 'Memory' }}</b>
      <span v-if="latest" class="fact">{{ figureText(resource, latest[resource]) }}</span>
      <span v-if="throttled.length" class="trouble"><i class="band" />throttled</span>
    </p>
    <div ref="plot" class="plot second" @pointermove="point" @pointerleave="emit('point', undefined, 0)">
      <i
        v-for="({ from, to }, index) in throttled"
        :key="index"
        class="band"
        :style="{ left: `${from}%`, width: `${to - from}%` }"
      />
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path v-for="({ area }, index) in runs" :key="index" class="area" :d="area" />
        <path v-for="{ part, path } in lines" :key="part" :class="part" :d="path" />
        <path v-for="({ line, isDot }, index) in runs" :key="index" class="used" :class="{ dot: isDot }" :d="line" />
      </svg>
      <span class="amount" style="top: 0">{{ boundText(top) }}</span>
      <span class="amount" style="top: 100%">0</span>
      <span
        v-for="{ part, text, labelTop } in lines"
        :key="part"
        class="bound"
        :class="part"
        :style="{ top: `${labelTop}%` }"
        >{{ text }}</span
      >
      <i
        v-for="({ time, kind: what }, index) in marks"
        :key="index"
        class="event"
        :class="{ trouble: what !== 'scaled' }"
        :style="{ left: `${x(time)}%` }"
      />
      <span
        v-for="{ left, text, isTrouble } in labels"
        :key="left"
        class="name"
        :class="{ trouble: isTrouble }"
        :style="{ left: `${left}%` }"
        >{{ text }}</span
      >
      <span v-for="time in ticks" :key="time" class="tick" :style="{ left: `${x(time)}%` }">{{
        clockText(time).slice(0, 5)
      }}</span>
      <div v-if="cursor" class="cursor" :class="{ late: x(cursor.time) > 80 }" :style="{ left: `${x(cursor.time)}%` }">
        <span v-if="cursor.sample" class="fact" :style="{ top: `${y(cursor.sample[resource])}%` }">{{
          figureText(resource, cursor.sample[resource])
        }}</span>
      </div>
    </div>
  </div>
</template>

<style scoped>
.usage-plot {
  display: grid;
  flex: 1;
  grid-template: auto minmax(48px, 1fr) / minmax(0, 1fr);
}
.title,
.title span {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.plot {
  position: relative;
  margin: 24px 140px 24px 56px;
  border-bottom: 1px solid var(--hairline-strong);
}
.plot > *,
.cursor span {
  position: absolute;
  white-space: nowrap;
  pointer-events: none;
}
svg {
  width: 100%;
  height: 100%;
  overflow: visible;
}
path {
  fill: none;
  stroke: currentColor;
  stroke-width: 1.5;
  vector-effect: non-scaling-stroke;
}
path.request {
  stroke-dasharray: 5 5;
}
.used {
  stroke: var(--workload-0);
  stroke-width: 2.5;
  stroke-linecap: round;
  stroke-linejoin: round;
}
.used.dot {
  stroke-width: 6;
}
.area {
  fill: var(--workload-0);
  stroke: none;
  opacity: 0.16;
}
.band {
  bottom: 0;
  height: 8px;
  min-width: 3px;
  background: var(--danger);
}
.title .band {
  width: 14px;
}
.amount {
  right: calc(100% + 8px);
  translate: 0 -50%;
}
.bound {
  left: calc(100% + 10px);
  translate: 0 -50%;
}
.event,
.cursor {
  height: 100%;
  border-left: 1px dotted;
}
.event::before {
  content: '';
  position: absolute;
  inset: -4px auto auto -5px;
  width: 9px;
  height: 9px;
  background: currentColor;
}
.event.trouble::before {
  border-radius: 50%;
}
.name {
  bottom: calc(100% + 6px);
  translate: -50%;
}
.tick {
  top: calc(100% + 3px);
  translate: -50%;
}
.trouble,
.at-limit .limit {
  color: var(--danger);
}
.cursor {
  border-left: 1px solid var(--accent);
}
.cursor span {
  padding: 0 5px;
  border: 1px solid var(--accent);
  border-radius: var(--radius);
  background: var(--depth-2);
  color: var(--text);
  translate: 4px -50%;
}
.late span {
  translate: calc(-100% - 5px) -50%;
}
/* Beside the view, the names of the lines go below the plot. */
@container usage (width < 480px) {
  .plot {
    margin: 24px 24px 60px 48px;
  }
  .bound {
    top: calc(100% + 30px) !important;
    left: 0;
  }
  .bound + .bound {
    margin-top: 17px;
  }
  .bound::before {
    content: '';
    display: inline-block;
    width: 18px;
    margin: 0 6px 4px 0;
    border-top: 2px solid;
  }
  .bound.request::before {
    border-top-style: dashed;
  }
}
</style>
