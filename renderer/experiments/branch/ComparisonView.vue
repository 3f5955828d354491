<script setup lang="ts">
import { computed, ref } from 'vue'
import Dashboard from '../../shared/design/Dashboard.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { ageText, clockText } from '../../../main/text/time.ts'
import { countsText, missingText } from './comparison-text.ts'
import ObjectDifferences from './ObjectDifferences.vue'
import TrafficComparison from './TrafficComparison.vue'
import { useComparison } from './use-comparison.ts'

/** `shown` is true when the window shows the branch rather than the original. */
defineProps<{ shown: boolean }>()

/** The time to compare at. Undefined follows the latest time that both labs have reached. */
const at = ref<number>()
const { comparison, error } = useComparison(at)

const sinceSplit = (time: number): number => Math.max(0, time - (comparison.value?.splitAt ?? time))
const seconds = (time: number): number => Math.floor(sinceSplit(time) / 1_000)
const secondsMax = computed(() => (comparison.value ? seconds(Math.max(...Object.values(comparison.value.now))) : 0))
/** The original's clock is normally ahead. If it is not, the latest changes in the branch are not compared yet. */
const branchLeadMs = computed(() => {
  const now = comparison.value?.now
  return now && at.value === undefined ? now.branch - now.original : 0
})

function choose(event: Event): void {
  at.value = comparison.value!.splitAt + (event.target as HTMLInputElement).valueAsNumber * 1_000
}
</script>

<template>
  <Dashboard title="Compare">
    <template v-if="comparison" #sentence>
      The branch and the original at <span class="fact">{{ clockText(comparison.at) }}</span>,
      {{ ageText(sinceSplit(comparison.at)) }} after the split.
      <template v-if="branchLeadMs >= 1_000">
        The branch is {{ ageText(branchLeadMs) }} further; the original has not reached that time yet.
      </template>
    </template>
    <template v-if="comparison" #tools>
      <input
        type="range"
        aria-label="Time after the split"
        title="Time after the split"
        :max="secondsMax"
        :value="seconds(at ?? comparison.at)"
        :aria-valuetext="ageText(sinceSplit(at ?? comparison.at))"
        @input="choose"
      />
      <button
        class="button"
        title="Follow the latest time that both labs have reached"
        :disabled="at === undefined"
        @click="at = undefined"
      >
        Latest
      </button>
    </template>

    <EmptyState v-if="error" title="The labs cannot be compared">{{ error }}</EmptyState>
    <EmptyState v-else-if="!comparison" title="Comparing" busy />
    <div v-else class="columns">
      <Panel title="Traffic" :note="`${clockText(comparison.traffic.from)} to ${clockText(comparison.traffic.to)}`">
        <TrafficComparison
          v-for="(pair, index) in comparison.traffic.runs"
          :key="index"
          :pair="pair"
          :from="comparison.traffic.from"
          :to="comparison.traffic.to"
        />
        <p v-if="comparison.traffic.runs.length === 0" class="second message">
          Neither side has traffic results for this interval. Send traffic to a Service before the split, and it runs on
          both sides.
        </p>
      </Panel>
      <Panel title="Objects" :note="comparison.objects && countsText(comparison.objects.counts)">
        <ObjectDifferences
          v-if="comparison.objects"
          :objects="comparison.objects"
          :side="shown ? 'branch' : 'original'"
        />
        <p v-else-if="comparison.missing" class="message" role="status">
          {{ missingText(comparison.missing, comparison.at) }}
        </p>
      </Panel>
    </div>
  </Dashboard>
</template>

<style scoped>
input {
  width: 200px;
  accent-color: var(--accent);
}
.columns {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr));
  align-items: start;
  gap: var(--space-3);
}
.message {
  padding: var(--space-3);
}
</style>
