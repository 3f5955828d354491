<script setup lang="ts">
import { computed } from 'vue'
import type { TrafficComparison, TrafficSide } from '../../../preload/contract/comparison.ts'
import { countText } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import BreakableText from '../../shared/design/BreakableText.vue'
import FailureList from '../traffic/FailureList.vue'
import { successText } from '../traffic/format.ts'
import { buckets, unequalLoadText } from './comparison-text.ts'

const props = defineProps<{ pair: TrafficComparison; from: number; to: number }>()

const barsMax = 60
const run = computed(() => (props.pair.branch ?? props.pair.original)!.run)
const sides = computed(() =>
  [
    { title: 'Original', side: props.pair.original },
    { title: 'Branch', side: props.pair.branch },
  ].map((each) => ({ ...each, bars: buckets(each.side?.seconds ?? [], props.from, props.to, barsMax) })),
)
/** One scale for both charts. */
const peak = computed(() =>
  Math.max(1, ...sides.value.flatMap(({ bars }) => bars.map(({ ok, failed }) => ok + failed))),
)
/** A minimum height keeps a single failure visible. */
const failedHeight = (failed: number): number => (failed === 0 ? 0 : Math.max(failed, peak.value / 8))

const rows: Record<string, (summary: TrafficSide['summary']) => string> = {
  Requests: ({ ok, failed }) => countText(ok + failed),
  Failed: ({ failed }) => countText(failed),
  'Success rate': successText,
  'p50 latency': ({ latency }) => (latency ? durationText(latency.p50) : '–'),
  'p99 latency': ({ latency }) => (latency ? durationText(latency.p99) : '–'),
}
</script>

<template>
  <div class="run">
    <table>
      <caption :title="run.url">
        {{
          run.target.kind
        }}
        <span class="fact"><BreakableText :text="`${run.target.namespace}/${run.target.name}`" /></span>
      </caption>
      <thead>
        <tr>
          <td />
          <th v-for="{ title } in sides" :key="title" scope="col">{{ title }}</th>
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">Over time</th>
          <td v-for="{ title, side, bars } in sides" :key="title">
            <svg
              v-if="side"
              role="img"
              :aria-label="`${title}: requests over time, ${side.summary.failed} failed`"
              :viewBox="`0 0 ${bars.length} ${peak}`"
              preserveAspectRatio="none"
            >
              <template v-for="({ ok, failed }, x) in bars" :key="x">
                <rect class="ok" :x="x" :y="peak - ok - failed" width="0.8" :height="ok + failed" />
                <rect class="bad" :x="x" :y="peak - failedHeight(failed)" width="0.8" :height="failedHeight(failed)" />
              </template>
            </svg>
            <span v-else class="second">No traffic</span>
          </td>
        </tr>
        <tr v-for="(text, name) in rows" :key="name">
          <th scope="row">{{ name }}</th>
          <td
            v-for="{ title, side } in sides"
            :key="title"
            class="fact"
            :class="{ failed: name === 'Failed' && side?.summary.failed }"
          >
            {{ side ? text(side.summary) : '–' }}
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="unequalLoadText(pair)" class="second">{{ unequalLoadText(pair) }}</p>
    <template v-for="{ title, side } in sides" :key="title">
      <div v-if="side?.summary.failures.length" class="causes">
        <h3>Causes in the {{ title.toLowerCase() }}</h3>
        <FailureList :failures="side.summary.failures" :links="false" />
      </div>
    </template>
  </div>
</template>

<style scoped>
.run {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
  padding: var(--space-2) var(--space-3) var(--space-3);
}
.run + .run {
  border-top: 1px solid var(--hairline);
}
table {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}
caption {
  text-align: left;
}
thead td {
  width: 96px;
}
th,
td {
  padding: 2px 0 2px var(--space-3);
  text-align: right;
}
tbody th {
  padding-left: 0;
  color: var(--text-second);
  font-weight: 400;
  text-align: left;
}
svg {
  display: block;
  width: 100%;
  height: 28px;
}
.ok {
  fill: var(--state-running);
  opacity: 0.4;
}
.bad {
  fill: var(--danger);
}
.failed {
  color: var(--danger);
  font-weight: 700;
}
.causes,
h3,
p {
  font-size: var(--size-text);
}
</style>
