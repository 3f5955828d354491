<script setup lang="ts">
import StateMark from '../../shared/design/StateMark.vue'
import type { FlowStep } from './flow.ts'

/** Steps joined by arrows. */
defineProps<{ label: string; steps: readonly FlowStep[] }>()
</script>

<template>
  <div class="flow">
    <ol :aria-label="label">
      <li v-for="step in steps" :key="step.title" :class="[step.mark, { skipped: step.skipped }]">
        <span class="disc">
          <component :is="step.icon" v-if="step.icon" :size="16" aria-hidden="true" />
          <StateMark v-else-if="step.mark" :mark="step.mark" :size="14" />
        </span>
        <b>{{ step.title }}</b>
        <span v-if="step.text" class="second">{{ step.text }}</span>
        <span v-if="step.value" class="fact value">{{ step.value }}</span>
      </li>
    </ol>
  </div>
</template>

<style scoped>
.flow {
  flex: none;
  padding: 10px var(--space-2);
  text-align: center;
  container-type: inline-size;
}
ol {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(104px, 1fr));
  row-gap: var(--space-2);
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  --tone: var(--accent-text);
  position: relative;
  display: flex;
  flex-direction: column;
  align-items: center;
  padding: 0 3px;
  overflow-wrap: anywhere;
}
li.running {
  --tone: var(--added);
}
li.pending {
  --tone: var(--state-pending);
}
li.failed {
  --tone: var(--danger);
}
li.skipped {
  --tone: var(--text-third);
  color: var(--text-third);
}
b {
  font-weight: 600;
}
.disc {
  display: grid;
  place-items: center;
  width: 30px;
  height: 30px;
  margin-bottom: 3px;
  border: 1px solid;
  border-radius: 50%;
  background: color-mix(in srgb, var(--tone) 10%, transparent);
  color: var(--tone);
}
.skipped .disc {
  border-style: dashed;
  background: none;
}
.value {
  color: var(--tone);
  font-size: inherit;
}
li + li::before,
li + li::after {
  content: '';
  position: absolute;
  border: 0 solid var(--text-third);
}
li + li::before {
  top: 15px;
  right: calc(50% + 22px);
  width: calc(100% - 44px);
  border-top-width: 1px;
}
li + li::after {
  width: 7px;
  height: 7px;
  border-width: 1px 1px 0 0;
}
li + li::after {
  top: 12px;
  right: calc(50% + 22px);
  rotate: 45deg;
}
</style>
