<script setup lang="ts">
import { computed, useTemplateRef, watchPostEffect } from 'vue'
import type { ExplainStep } from '../../../preload/contract/explain.ts'
import { sequenceOf } from './sequence.ts'

const props = defineProps<{ steps: readonly ExplainStep[]; index: number }>()
const emit = defineEmits<{ go: [index: number] }>()
const root = useTemplateRef('root')
const sequence = computed(() => sequenceOf(props.steps))
const percent = (lanes: number): string => `${(lanes * 100) / sequence.value.lanes.length}%`
watchPostEffect(() => root.value?.querySelectorAll('button')[props.index]?.scrollIntoView({ block: 'nearest' }))
</script>

<template>
  <div
    ref="root"
    class="sequence"
    role="group"
    aria-label="Sequence diagram"
    :style="{ '--lanes': sequence.lanes.length }"
  >
    <ul aria-label="Components">
      <li v-for="lane in sequence.lanes" :key="lane">
        <b>{{ lane }}</b>
      </li>
    </ul>
    <button
      v-for="(step, at) in steps"
      :key="step.key"
      :aria-current="at === index && 'step'"
      :tabindex="at === index ? 0 : -1"
      :title="step.sentence"
      @click="emit('go', at)"
    >
      <span class="number third">{{ at + 1 }}</span>
      <i v-for="(lane, column) in sequence.lanes" :key="lane" :style="{ left: percent(column + 0.5) }" />
      <span
        v-for="{ from, to, label, kind } in sequence.rows[at]"
        :key="`${from}>${to}`"
        class="arrow"
        :class="[kind, { back: to < from }]"
        :style="{
          marginLeft: percent(Math.min(from, to) + 0.5),
          width: percent(Math.abs(to - from)),
          color: step.failed && kind !== 'watch' ? 'var(--danger)' : `var(--traffic-${kind})`,
        }"
      >
        <span class="visually-hidden">{{ sequence.lanes[from] }} to {{ sequence.lanes[to] }}:</span>
        <span class="text">{{ label }}</span>
      </span>
    </button>
  </div>
</template>

<style scoped>
.sequence {
  overflow: auto;
  scroll-padding-top: 44px;
}
ul,
button {
  width: 100%;
  min-width: calc(var(--lanes) * 88px);
}
ul {
  position: sticky;
  z-index: 1;
  top: 0;
  display: flex;
  padding-top: 8px;
  background: var(--depth-0);
}
li {
  flex: 1;
  min-width: 0;
}
b {
  display: block;
  max-width: min(92%, 150px);
  margin: auto;
  padding: 3px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-2);
  font-size: var(--size-2);
  text-align: center;
}
button {
  --ground: var(--depth-0);
  position: relative;
  display: block;
  min-height: 26px;
  padding: 1px 0 7px;
  background: var(--ground);
  outline-offset: -2px;
}
button:nth-of-type(even) {
  --ground: var(--depth-1);
}
button[aria-current='step'] {
  --ground: var(--depth-chosen);
  box-shadow: inset 3px 0 var(--accent);
}
i {
  position: absolute;
  inset-block: 0;
  border-left: 1px solid var(--hairline-strong);
}
.number {
  position: absolute;
  top: calc(50% - 9px);
  left: 14px;
  font-size: var(--size-2);
}
.arrow {
  position: relative;
  display: flex;
  align-items: center;
  height: 17px;
  padding: 0 8px;
  border-bottom: 1.5px solid;
}
.back {
  justify-content: flex-end;
}
.watch {
  border-bottom-style: dashed;
}
.arrow::after {
  position: absolute;
  right: 0;
  bottom: -4.5px;
  width: 8px;
  height: 8px;
  background: currentColor;
  clip-path: polygon(0 0, 100% 50%, 0 100%);
  content: '';
}
.back::after {
  left: 0;
  rotate: 180deg;
}
.text {
  background: var(--ground);
  color: var(--text);
  font-size: var(--size-1);
  line-height: 13px;
  white-space: nowrap;
}
</style>
