<script setup lang="ts">
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CountButton from '../now/CountButton.vue'
import { isGap, periodText } from '../now/counts.ts'
import TrendLine from '../now/TrendLine.vue'
import { useOutage } from '../picture/use-outage.ts'
import { fitting } from '../picture/use-size.ts'
import ControllerChoice from './ControllerChoice.vue'
import { describeWriteBy, idleLoops } from './loop-figures.ts'
import type { LastMinute } from './use-last-minute.ts'
import WorkedLoops from './WorkedLoops.vue'
import type { Workload } from './workloads.ts'
import WorkloadTable from './WorkloadTable.vue'

/** The controllers that worked in the last minute, beside the API server with the workloads that they keep. */
const props = defineProps<{
  /** Without it, only the workloads are drawn. */
  minute: LastMinute | undefined
  names: readonly string[]
  running: readonly string[]
  workloads: readonly Workload[]
  width: number
  height: number
}>()
const navigation = useNavigation()
const outage = useOutage('api-server')
const hasOwn = computed(() => props.workloads.some(({ isSystem }) => !isSystem))
const view = computed(() => props.minute?.view)
const hasCounts = computed(() => view.value !== undefined && !isGap(view.value))
const isStacked = computed(() => props.minute !== undefined && props.width < 900)
/** The heights and the width that the two boxes get, in px. */
const room = computed(() => {
  const { minute, width, height } = props
  if (!minute) return { loops: 0, api: height - 44, apiWidth: width }
  if (isStacked.value) return { loops: height * 0.55, api: height * 0.45, apiWidth: width }
  return { loops: height, api: height, apiWidth: width * 0.47 }
})
/** Each box then drops a detail, so that the names stay whole. */
const isTight = computed(() => room.value.apiWidth < 590)
const hasLongNames = computed(() => props.workloads.some(({ object }) => object.metadata.name.length > 30))
const dropsCounts = computed(() => isTight.value || (hasLongNames.value && room.value.apiWidth < 900))
const hasTrend = computed(() => room.value.loops >= 320)
const loopRows = computed(() =>
  Math.max(2, fitting(room.value.loops - 108 - (hasTrend.value ? 112 : 0), isTight.value ? 50 : 34)),
)
const workloadRows = computed(() => {
  const failures = props.workloads.filter(({ failure }) => failure).length
  return Math.max(2, fitting(room.value.api - (isTight.value ? 136 : 116) - (hasOwn.value ? 18 * failures : 48), 34))
})
</script>

<template>
  <div class="overview" :class="{ beside: minute && !isStacked }">
    <section :class="{ box: minute }" aria-label="Controllers">
      <ControllerChoice :names="names" chosen="" offers-all>
        <span v-if="hasCounts" class="second clip">{{ periodText(view!) }}</span>
        <span v-else-if="!minute" class="second clip">Goal: Each workload has the pods that it wants.</span>
      </ControllerChoice>
      <template v-if="minute && view">
        <WorkedLoops
          v-if="hasCounts"
          class="loops"
          data-part="worked"
          :loops="minute.loops"
          :idle="idleLoops(running, minute.loops)"
          :rows="loopRows"
          :has-queues="minute.hasQueues"
          :is-tight="isTight"
        />
        <p v-else class="tile missing none loops" data-part="worked">
          Nothing was counted in this minute. The controllers did not run here, or it is too long ago.
        </p>
        <TrendLine v-if="hasTrend" :view="view" heading="Reconciles a minute" counts-minutes />
      </template>
    </section>
    <section
      class="box api"
      :class="{ down: outage }"
      aria-label="Workloads"
      :data-anchor="isStacked ? undefined : 'workloads'"
    >
      <p class="server" data-part="api">
        <button @click="navigation.go('api-server')"><b>API server</b></button>
        <span v-if="outage" class="error">{{ outage.summary }}: no loop can write</span>
        <span v-else class="second">Loops never call each other. They write here, and watch here.</span>
      </p>
      <p v-if="minute" class="server" data-part="writes">
        <template v-if="hasCounts">
          <CountButton
            :group="minute.writes.accepted"
            :text="`${counted(minute.writes.accepted.count, 'write')} accepted`"
            label="Accepted writes"
            :describe="describeWriteBy"
          />
          <CountButton
            v-if="minute.writes.outdated.count > 0"
            class="second"
            :group="minute.writes.outdated"
            :text="`${countText(minute.writes.outdated.count)} out of date`"
            label="Writes to an object that had changed or gone"
            :describe="describeWriteBy"
          />
          <CountButton
            v-if="minute.writes.refused.count > 0"
            class="error"
            :group="minute.writes.refused"
            :text="`${countText(minute.writes.refused.count)} refused`"
            label="Refused writes"
            :describe="describeWriteBy"
          />
        </template>
      </p>
      <WorkloadTable
        data-part="compare"
        :workloads="workloads"
        :rows="workloadRows"
        :is-narrow="room.apiWidth <= 960"
        :is-tight="dropsCounts"
        :slots-max="dropsCounts ? 0 : Math.floor((room.apiWidth * 0.3 - 125) / 27)"
      >
        <p v-if="!hasOwn" class="tile missing none">Create a Deployment, and its pods appear here.</p>
      </WorkloadTable>
    </section>
  </div>
</template>

<style scoped>
.overview {
  display: grid;
  grid-template: auto 1fr / minmax(0, 1fr);
  gap: var(--space-2) 36px;
}
.beside {
  grid-template: 1fr / minmax(0, 1fr) minmax(0, 1fr);
}
section {
  display: flex;
  flex-direction: column;
  gap: 5px;
  min-width: 0;
}
.box {
  padding: 5px var(--space-3) 6px;
  border: 1px solid var(--hairline-strong);
  border-radius: 14px;
}
.down {
  border-color: var(--danger);
}
.loops {
  flex: 1 0 auto;
}
.trend {
  flex: 1 0 104px;
}
.none {
  display: grid;
  flex: 3 0 44px;
  place-items: center;
  max-height: 84px;
}
.none.loops {
  max-height: none;
}
.server {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--space-3);
  min-height: 24px;
}
.server button {
  min-height: 24px;
}
.server button:hover {
  color: var(--accent-text);
}
</style>
