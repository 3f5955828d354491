<script setup lang="ts">
import { computed } from 'vue'
import type { TallyView } from '../../../preload/contract/tally.ts'
import CountBars from '../now/CountBars.vue'
import { isGap, periodText, type Group } from '../now/counts.ts'
import TrendLine from '../now/TrendLine.vue'
import { describeCall, hasFailed, operationFigures, type CallLabel } from './call-figures.ts'

/** The last minute's calls to the cloud, by operation, and their trend. */
const props = defineProps<{ view: TallyView<CallLabel>; rows: number }>()
const operations = computed(() => operationFigures(props.view.rows))

function toneOf({ key, rows }: Group<CallLabel>): 'failed' | 'routine' | undefined {
  if (rows.some(hasFailed)) return 'failed'
  return key.startsWith('Describe') ? 'routine' : undefined
}
</script>

<template>
  <div class="calls">
    <div data-part="calls">
      <h2 class="heading">
        Calls to the cloud <small v-if="!isGap(view)">{{ periodText(view) }}</small>
      </h2>
      <p v-if="isGap(view)" class="third">
        Nothing was counted. The controllers did not run here, or it is too long ago.
      </p>
      <p v-else-if="operations.length === 0" class="third">None</p>
      <CountBars
        v-else
        :groups="operations"
        :limit="rows"
        noun="operation"
        label="Calls"
        :describe="describeCall"
        :tone-of="toneOf"
      >
        <template #name="{ group }"
          ><span class="fact">{{ group.key }}</span></template
        >
      </CountBars>
    </div>
    <TrendLine :view="view" heading="Calls a minute" counts-minutes />
  </div>
</template>

<style scoped>
.calls {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr));
  gap: var(--space-2) 36px;
  padding-top: var(--space-3);
}
</style>
