<script setup lang="ts">
import { Check, X } from '@lucide/vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { RequestStage } from '../../../preload/contract/dashboards.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { stages } from './stages.ts'

/** One gate on a request's track. It is open if the request passed, and shut if it was refused here. */
defineProps<{
  stage: RequestStage
  code: number
  arrived: boolean
  left: boolean
  chosen: boolean
  isAtRest: boolean
  /** It refused a request in the last minute. */
  isRefusing: boolean
}>()
const diagnosis = useDiagnosisVisibility()
</script>

<template>
  <button
    class="gate"
    :class="isAtRest ? ['at-rest', { refusing: isRefusing }] : [arrived ? stage.outcome : 'skipped', { arrived, left }]"
    :aria-pressed="chosen && !diagnosis.awaitsPrediction"
    :data-part="stage.name.toLowerCase().replace(' ', '-')"
    :title="isAtRest ? undefined : `${capitalized(stages[stage.name].action)}: ${stage.summary}`"
  >
    <span class="words">
      <b class="question">{{ stages[stage.name].question }}</b>
      <span class="name">{{ stage.name }}</span>
    </span>
    <span class="track">
      <i class="post" />
      <span v-if="arrived && stage.outcome === 'failed'" class="token fact"><X :size="12" />{{ code }}</span>
      <span v-else-if="arrived && stage.outcome === 'passed'" class="tick"><Check :size="12" :stroke-width="3" /></span>
    </span>
    <span v-if="isAtRest" class="result second">{{ capitalized(stages[stage.name].action) }}</span>
    <span v-else class="result">{{ arrived ? stage.summary : 'Not reached' }}</span>
  </button>
</template>

<style scoped>
.gate {
  display: grid;
  grid-template-rows: calc(var(--above) + var(--question)) var(--track) var(--result, 35px);
  grid-template-columns: minmax(min-content, 1fr);
  border-radius: var(--radius) var(--radius) 0 0;
  text-align: center;
}
.gate:hover,
.gate[aria-pressed='true'] {
  background: var(--depth-hover);
}
.words {
  display: grid;
  align-content: start;
  padding-top: calc(var(--above) - 31px);
  line-height: 15px;
}
.name {
  padding: 0 4px;
  color: var(--text-second);
}
.skipped .name {
  color: inherit;
}
.question {
  display: var(--question-display, flex);
  justify-content: center;
  white-space: nowrap;
  /* Only the name sets the gate's least width. The longest question borrows from its short neighbours. */
  contain: inline-size;
}
.track {
  --in: var(--flow-colour, var(--hairline-strong));
  --out: var(--in);
  position: relative;
  display: grid;
  place-items: center;
  background: linear-gradient(to right, var(--in) 50%, var(--out) 50%) center / 100% var(--band, 2px) no-repeat;
}
.arrived .track {
  --in: var(--accent);
  --out: var(--hairline-strong);
}
.left .track {
  --out: var(--accent);
}
.post {
  position: absolute;
  inset: 3px calc(50% - 3px);
  color: var(--hairline-strong);
}
.post::before,
.post::after {
  content: '';
  position: absolute;
  inset: 0 0 calc(50% + 11px);
  border-radius: 3px;
  background: currentColor;
}
.post::after {
  inset: calc(50% + 11px) 0 0;
}
.at-rest .post,
.passed .post {
  color: var(--text-second);
}
.refusing .post {
  color: var(--danger);
}
.failed .post {
  border-radius: 3px;
  background: currentColor;
  color: var(--danger);
}
.tick {
  display: grid;
  place-items: center;
  width: 17px;
  height: 17px;
  border-radius: 50%;
  background: var(--accent);
  color: var(--on-accent);
}
.token {
  position: absolute;
  right: calc(50% + 4px);
  display: flex;
  align-items: center;
  padding: 2px 5px 2px 3px;
  border-radius: 10px;
  background: var(--danger);
  color: var(--depth-1);
  font-weight: 700;
}
.result {
  display: var(--result-display, -webkit-box);
  align-self: start;
  padding: 0 3px;
  overflow: hidden;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
.skipped {
  color: var(--text-third);
}
.failed .result,
.failed .name {
  color: var(--danger);
  font-weight: 600;
}
</style>
