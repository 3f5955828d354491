<script setup lang="ts">
import { computed } from 'vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import { memoryText } from '../../shared/format/resources.ts'
import { millicoresText, percentOf, resourceNames, resources } from '../node/use-figures.ts'
import MeterBar from '../picture/MeterBar.vue'
import type { Load } from './kubelet-figures.ts'

/** A node's use against its pods' requests. A brief one has a bar for the use, with a line at the requests. */
const props = defineProps<{ load: Load; isBrief: boolean }>()
const formats = { cpu: millicoresText, memory: memoryText }
const meters = computed(() =>
  resources.map((resource) => {
    const total = props.load.allocatable[resource]
    const barOf = (measure: 'used' | 'requested') => {
      const amount = props.load[measure]?.[resource]
      if (amount === undefined) return { measure, amount, text: '', percent: '' }
      return { measure, amount, text: formats[resource](amount), percent: `${percentOf(amount, total)}%` }
    }
    const [used, requested] = [barOf('used'), barOf('requested')]
    const title = capitalized(resourceNames[resource])
    const label = `${title}: ${used.text ? `${used.text} used, ` : ''}${requested.text} requested, of ${formats[resource](total)}`
    return { resource, title, label, total, used, requested }
  }),
)
</script>

<template>
  <div class="load" :class="{ brief: isBrief }" data-part="load">
    <div v-for="{ resource, title, label, total, used, requested } in meters" :key="resource" :data-resource="resource">
      <p class="top">
        <b>{{ title }}</b>
        <span v-if="isBrief" class="second"
          ><span v-if="used.text" class="use">{{ used.percent }} used, </span>{{ requested.percent }} requested</span
        >
        <span v-else class="third">{{ formats[resource](total) }} allocatable</span>
      </p>
      <MeterBar
        v-if="isBrief"
        :label="label"
        :used="used.amount ?? 0"
        :total="total"
        :threshold="requested.amount ?? 0"
      />
      <p v-for="bar in isBrief ? [] : [used, requested]" :key="bar.measure" class="bar" :class="bar.measure">
        <span class="second">{{ bar.measure }}</span>
        <template v-if="bar.amount !== undefined">
          <MeterBar :label="label" :used="bar.amount" :total="total" />
          <span class="second">{{ bar.text }}</span>
          <span>{{ bar.percent }}</span>
        </template>
        <span v-else class="third unknown">not measured</span>
      </p>
    </div>
  </div>
</template>

<style scoped>
.load {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  font-variant-numeric: tabular-nums;
  line-height: 18px;
  white-space: nowrap;
}
.top {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
}
b {
  font-weight: 600;
}
.use {
  color: var(--text);
}
.brief .meter {
  margin-block: 2px;
}
.bar {
  display: grid;
  grid-template-columns: 66px minmax(0, 1fr) 46px 34px;
  align-items: center;
  column-gap: 4px;
}
.bar > :nth-child(n + 3) {
  text-align: right;
}
.bar > .meter {
  height: 10px;
}
.unknown {
  grid-column: span 3;
}
.used,
.brief {
  --meter-colour: var(--accent);
}
</style>
