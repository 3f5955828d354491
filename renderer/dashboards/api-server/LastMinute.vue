<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { TallyView } from '../../../preload/contract/tally.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import FittedName from '../../shared/design/FittedName.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CountBars from '../now/CountBars.vue'
import TrendLine from '../now/TrendLine.vue'
import MarkedText from '../picture/MarkedText.vue'
import { fitting, useSize } from '../picture/use-size.ts'
import { describeRequest, kindsName, refusalSentence, writtenNote } from './count-text.ts'
import { isHeartbeatRow, type RequestCounts, type RequestLabel } from './request-counts.ts'

/** What was written, the last refusal and the trend, under the gates. There are no `counts` in a gap. */
const props = defineProps<{ view: TallyView<RequestLabel>; counts: RequestCounts | undefined }>()
const navigation = useNavigation()
const size = useSize(useTemplateRef('written'))
/** A lesson that hides diagnoses leaves no refusal a cause. */
const refusal = computed(() => {
  const rows = props.counts?.refused.rows.filter(({ labels }) => labels.cause !== '') ?? []
  return rows.toSorted((a, b) => b.spanId - a.spanId)[0]
})
</script>

<template>
  <div class="last-minute">
    <div ref="written" class="written" data-part="written">
      <h2 class="heading">What was written</h2>
      <CountBars
        v-if="counts?.written.length"
        :groups="counts.written"
        :limit="fitting(size.height - 17, 26)"
        noun="kind"
        label="Writes"
        :describe="describeRequest"
        :tone-of="({ rows }) => (rows.every(isHeartbeatRow) ? 'routine' : undefined)"
      >
        <template #name="{ group }"><FittedName :name="kindsName(group.rows[0]!)" /></template>
        <template #note="{ group }"
          ><span>{{ writtenNote(group) }}</span></template
        >
      </CountBars>
      <p v-else class="second">{{ counts ? 'Nothing' : 'Not counted' }}</p>
    </div>
    <TrendLine :view="view" heading="Requests a second" />
    <p v-if="refusal" class="refusal" data-part="refusal">
      <b class="error">Last refusal</b> <MarkedText :text="refusalSentence(refusal)" />{{ ' ' }}
      <button
        v-if="isAvailable('observe.request')"
        @click="navigation.adjust({ path: [String(refusal.spanId)], tab: 'requests' })"
      >
        Follow this request
      </button>
    </p>
  </div>
</template>

<style scoped>
.last-minute {
  display: grid;
  grid-template: minmax(104px, 1fr) auto / minmax(0, 3fr) minmax(0, 2fr);
  column-gap: var(--space-4);
}
.written {
  /* The room decides how many are listed. */
  contain: size;
}
.refusal {
  grid-column: span 2;
}
.refusal b {
  margin-right: 6px;
}
.refusal :deep(code) {
  font-family: var(--face-facts);
  font-size: inherit;
}
button {
  min-height: 24px;
  color: var(--accent-text);
}
button:hover {
  text-decoration: underline;
}
</style>
