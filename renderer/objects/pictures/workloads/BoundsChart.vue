<script setup lang="ts">
import { computed } from 'vue'
import type { Deployment } from '../../../../main/api/generated/types.ts'
import { isRolling, rolloutBounds } from '../../../../main/api/workloads/deployment/replicas.ts'
import type { RolloutBounds } from '../../../../preload/contract/topics/pod-lives.ts'
import { counted } from '../../../../main/text/number.ts'
import { field } from '../frame/field.ts'
import { availableIn, type CountStep } from './pod-counts.ts'
import type { TimeScale } from './time-scale.ts'

/** A Deployment's pods over time, stacked by revision, between the lines that its strategy sets. */
const props = defineProps<{
  deployment: Deployment
  steps: readonly CountStep[]
  bounds: readonly RolloutBounds[]
  scale: TimeScale
  /** Without the deleted pods, earlier counts would be wrong. */
  isPresentOnly: boolean
  /** By the ReplicaSet's name. */
  colours: ReadonlyMap<string, string>
}>()
const rollingUpdate = ['spec', 'strategy', 'rollingUpdate']
const present = computed(() => rolloutBounds(props.deployment))
const limits = computed(() => (props.bounds.length > 0 ? props.bounds : [{ time: 0, ...present.value }]))
const top = computed(() => {
  const shown = limits.value.filter((_, index) => (limits.value[index + 1]?.time ?? Infinity) > props.scale.start)
  return (
    1.2 *
    Math.max(1, present.value.podsMax, ...shown.map(({ podsMax }) => podsMax), ...props.steps.map(({ total }) => total))
  )
})
const presentPercent = 88
const percentOf = (time: number): number => (props.isPresentOnly ? presentPercent : props.scale.percentOf(time))
const heightOf = (count: number): number => (100 * count) / top.value

function line<T extends { time: number }>(points: readonly T[], valueOf: (point: T) => number): string {
  const moves = points.map((point, index) => {
    const [x, y] = [percentOf(point.time), 100 - heightOf(valueOf(point))].map((value) => value.toFixed(2))
    return index === 0 ? `M${x} ${y}` : `H${x}V${y}`
  })
  return `${moves.join('')}H100`
}
const area = (valueOf: (step: CountStep) => number): string => `${line(props.steps, valueOf)}V100H${percentOf(0)}Z`

/** Each area includes those before it, so the largest is painted first. */
const areas = computed(() => {
  const owners = Object.keys(props.steps.at(-1)?.available ?? {})
  const upTo = (index: number, { available }: CountStep): number =>
    owners.slice(0, index + 1).reduce((sum, name) => sum + (available[name] ?? 0), 0)
  return owners.map((name, index) => ({ name, path: area((step) => upTo(index, step)) })).reverse()
})
const summary = computed(() => {
  const last = props.steps.at(-1)
  return last ? `${counted(last.total, 'pod')}, ${availableIn(last)} available` : 'No pods'
})
const strategy = computed(() => props.deployment.spec?.strategy?.rollingUpdate)
</script>

<template>
  <svg
    class="chart"
    viewBox="0 0 100 100"
    preserveAspectRatio="none"
    role="img"
    :aria-label="summary"
    data-part="revisions"
  >
    <path class="total" :d="area(({ total }) => total)" />
    <path v-for="{ name, path } in areas" :key="name" :d="path" :fill="colours.get(name) ?? 'var(--text-third)'" />
    <path class="bound" :d="line(limits, ({ podsMax }) => podsMax)" />
    <path v-if="isRolling(deployment)" class="bound least" :d="line(limits, ({ availableMin }) => availableMin)" />
  </svg>
  <div class="labels" data-part="bounds">
    <template v-if="isRolling(deployment)">
      <span
        class="clip most"
        title="The limit on its ReplicaSets' sizes. Terminating pods do not count, and a new pod can appear a moment before an old one is deleted."
        :style="{ bottom: `${heightOf(present.podsMax)}%` }"
        v-bind="field([...rollingUpdate, 'maxSurge'])"
      >
        at most {{ present.podsMax }}
        <span class="second"
          >maxSurge<span class="wide-only">&nbsp;{{ strategy?.maxSurge }}</span></span
        >
      </span>
      <span
        class="least"
        title="The least number of available pods during a rollout"
        :style="{ top: `min(${100 - heightOf(present.availableMin)}%, 100% - 14px)` }"
        v-bind="field([...rollingUpdate, 'maxUnavailable'])"
      >
        at least {{ present.availableMin }} available<br />
        <span class="second">maxUnavailable {{ strategy?.maxUnavailable }}</span>
      </span>
    </template>
    <span
      v-else
      class="least"
      :style="{ top: `${100 - heightOf(present.podsMax)}%` }"
      v-bind="field(['spec', 'strategy', 'type'])"
    >
      at most {{ present.podsMax }}<br /><span class="second">Recreate: old pods stop first</span>
    </span>
  </div>
</template>

<style scoped>
.chart {
  display: block;
  width: 100%;
  height: 100%;
  min-height: 0;
}
.total {
  fill: var(--text-second);
  opacity: 0.3;
}
.bound {
  fill: none;
  stroke: var(--text);
  stroke-width: 1.5px;
  vector-effect: non-scaling-stroke;
}
.bound.least {
  stroke-dasharray: 4 3;
}
.labels {
  position: relative;
  height: 100%;
  line-height: 15px;
}
.labels > span {
  position: absolute;
  max-width: 100%;
}
.most {
  margin-bottom: -2px;
}
span.least {
  margin-top: -4px;
}
</style>
