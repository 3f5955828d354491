<script setup lang="ts">
import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { computed, onBeforeUnmount, ref, useTemplateRef, watch } from 'vue'
import { onResize } from '../../shared/design/on-resize.ts'
import type { MetricSample } from '../../../preload/contract/dashboards.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { bytesText, rateText, shortCount } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import { scaleTop } from './scale.ts'
import { pointsOf, type Chart } from './series.ts'

const props = defineProps<{ chart: Chart; samples: readonly MetricSample[] }>()
const settings = useSettings()
const host = useTemplateRef('host')
const hovered = ref<number>()
const points = computed(() => props.chart.series.map((series) => pointsOf(props.samples, series)))
const data = computed<uPlot.AlignedData>(() => [props.samples.map(({ time }) => time), ...points.value])
const peak = computed(() => Math.max(0, ...points.value.flat().map((value) => value ?? 0)))
/** A gauge always fits, and a rate's brief spike may leave the chart. */
const top = computed(() => {
  if (!props.chart.series.every(({ rate }) => rate)) return ceiling(peak.value)
  const highest = props.samples.map((_, index) => {
    const values = points.value.flatMap((series) => series[index] ?? [])
    return values.length > 0 ? Math.max(...values) : null
  })
  return ceiling(scaleTop(highest))
})
const dashes = [[], [5, 3], [2, 2]]
const colorOf = (index: number): string =>
  props.chart.series[index]?.failure ? '--danger' : ['--traffic-read', '--accent', '--traffic-storage'][index]!

function format(value: number | null | undefined): string {
  if (value === null || value === undefined) return '–'
  if (props.chart.bytes) return bytesText(value).replace('.0', '')
  return (props.chart.format ?? (Number.isInteger(value) ? shortCount : rateText))(value)
}

/** A round upper bound whose half is a whole number. */
function ceiling(max: number): number {
  if (props.chart.bytes && max === 0) return 2 ** 30
  const base = props.chart.bytes ? 2 : 10
  const unit = 2 * base ** Math.floor(Math.log(Math.max(1, max / 2)) / Math.log(base))
  return (Math.floor(max / unit) + 1) * unit
}

let plot: uPlot | undefined
function resize(): void {
  const element = host.value
  if (!element?.clientWidth) return
  const size = { width: element.clientWidth, height: element.clientHeight }
  if (plot) return plot.setSize(size)
  const token = (name: string) => (): string => getComputedStyle(element).getPropertyValue(name)
  const axis = {
    stroke: token('--text-third'),
    font: `10px ${token('--face-words')()}`,
    ticks: { show: false },
    gap: 4,
  }
  plot = new uPlot(
    {
      ...size,
      ms: 1,
      padding: [8, 22, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false }, points: { show: false } },
      scales: { y: { range: () => [0, top.value] } },
      axes: [
        {
          ...axis,
          // Leaves space for the y axis' 0 label, which is centred on the baseline.
          gap: 9,
          size: 20,
          space: 80,
          grid: { show: false },
          incrs: [1, 2, 5, 10, 30, 60, 120, 300, 900, 3_600, 21_600, 86_400].map((seconds) => seconds * 1_000),
          values: (_, times) => times.map((time) => clockText(time)),
        },
        {
          ...axis,
          size: 48,
          space: 10,
          grid: { stroke: token('--hairline'), width: 1 },
          splits: (_plot, _axis, _min, max) => [0, max / 2, max],
          values: (_, values) => values.map(format),
        },
      ],
      series: [
        {},
        ...props.chart.series.map((_, index) => ({
          stroke: token(colorOf(index)),
          width: 1.5,
          dash: dashes[index]!,
          points: { show: false },
        })),
      ],
      hooks: { setCursor: [({ cursor }) => (hovered.value = cursor.idx ?? undefined)] },
    },
    data.value,
    element,
  )
}

onResize(() => [host.value], resize)
watch([data, () => settings.theme], () => plot?.setData(data.value), { flush: 'post' })
onBeforeUnmount(() => plot?.destroy())
</script>

<template>
  <figure :aria-label="chart.title">
    <figcaption>
      <b>{{ chart.title }}</b>
      <span v-for="(series, index) in chart.series" :key="series.key" class="second">
        <svg width="13" height="8" aria-hidden="true">
          <path
            d="M0 4h13"
            :stroke="`var(${colorOf(index)})`"
            stroke-width="2"
            :stroke-dasharray="dashes[index]!.join(' ')"
          />
        </svg>
        {{ series.label }} <span class="fact">{{ format(points[index]!.at(hovered ?? -1)) }}</span>
      </span>
      <span v-if="peak > top" class="third" title="A brief spike is higher than the chart"
        >peak {{ format(peak) }}</span
      >
    </figcaption>
    <div ref="host" class="plot" :class="{ empty: samples.length < 2 }" aria-hidden="true" />
    <p v-if="samples.length < 2" class="third">No samples yet</p>
  </figure>
</template>

<style scoped>
figure {
  position: relative;
  display: flex;
  flex-direction: column;
  min-width: 0;
  height: clamp(96px, 12vh, 150px);
  margin: 0;
}
figcaption {
  display: flex;
  flex-wrap: wrap;
  gap: 0 10px;
  white-space: nowrap;
}
b {
  font-weight: 600;
}
.fact {
  color: var(--text);
}
.plot {
  flex: 1 1 0;
  overflow: hidden;
}
.empty {
  visibility: hidden;
}
p {
  position: absolute;
  inset: 50% 0 auto;
  text-align: center;
}
</style>
