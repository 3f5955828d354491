<script setup lang="ts">
import { Boxes, Cloud } from '@lucide/vue'
import { computed } from 'vue'
import { cloudCalls, type CloudView } from '../../../preload/contract/topics/cloud.ts'
import { useCore } from '../../shared/api/collection.ts'
import { isAvailable, isOffered } from '../../shared/bridge/availability.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import { useRecords, type Part } from '../../shared/stores/part.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { showLabs } from '../../shell/labs/labs.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import HoldControls from '../debugger/HoldControls.vue'
import StepPanel from '../debugger/StepPanel.vue'
import { isGap } from '../now/counts.ts'
import { useTally } from '../now/use-tally.ts'
import MarkedText from '../picture/MarkedText.vue'
import PictureCard from '../picture/PictureCard.vue'
import { tense } from '../picture/tense.ts'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import { callFigures } from './call-figures.ts'
import { callCaption, callSteps, mainCall } from './call-text.ts'
import { faultText } from './cloud-view.ts'
import CloudCalls from './CloudCalls.vue'
import CloudLane from './CloudLane.vue'
import { lanes } from './lanes.ts'
import { pairsOf, shareColumns } from './pairs.ts'
import { standingSentence } from './standing-text.ts'
import { useProviderFaults } from './use-provider-faults.ts'

/** The cluster above, the cloud below, and the controllers that keep them in step. */
const props = defineProps<{
  cloud: CloudView | undefined
  part: Part<'cloud-call'>
  manager: ComponentInstance | undefined
  hasProvider: boolean
  /** The provider has stopped, and `cloud` is from before that. */
  isCloudLastKnown?: boolean
}>()
const controllerNames = { service: 'service-controller', node: 'cloud-node-controller', route: 'route-controller' }
const cluster = useCluster()
const services = useCore('services')
useProviderFaults(() => props.cloud?.trouble)

const calls = useRecords(() => ({ kinds: ['cloud-call'], limit: 200 }))
const record = computed(() => mainCall(props.part.focus))
const focus = computed(() => record.value?.facts)
const pairs = computed(() => {
  const actions = calls.records.map(({ facts }) => facts)
  return pairsOf(cluster.nodes, services.items.value, props.cloud, actions, focus.value)
})
const playback = usePlayback(
  () => record.value?.key,
  () => (focus.value ? callSteps(focus.value) : []),
)
const debug = useDebugger()
/** The held controller, else the one in the caption. */
const target = computed(
  () =>
    debug.targetIn('cloud')?.id ??
    debug.state.targets.cloud.find((name) => name === controllerNames[focus.value?.kind ?? 'service']),
)
const marks = { pending: 'pending', done: 'completed', failed: 'failed' } as const
const state = computed(() => (!props.manager ? 'absent' : props.manager.state === 'down' ? 'down' : 'running'))
const isCloudLab = computed(() => props.hasProvider || props.manager !== undefined)
const parts = usePictureParts()
const minute = useTally(cloudCalls, () => {
  // A beginner's lesson leaves the figures out.
  if (record.value || !props.manager || parts.shown !== undefined || !isOffered('observe.tally')) return undefined
  return { place: props.manager.machine }
})
const providerFault = computed(() => {
  if (!isAvailable('observe.topic')) return undefined
  return isCloudLab.value && !props.hasProvider ? 'unreachable' : props.cloud && faultText(props.cloud.trouble)
})
const isLoading = computed(() => props.part.isLoading || services.state.value === 'loading')
const sentence = computed(() => {
  if (!isCloudLab.value) return 'This lab has no cloud, so it needs no cloud controller manager.'
  if (focus.value) return callCaption(focus.value)
  if (state.value !== 'running')
    return `It ${tense('is', 'was')} not running, so nothing in the cloud ${tense('follows', 'followed')} the cluster.`
  return standingSentence(pairs.value, props.cloud !== undefined)
})
const proxyOutage = useOutage('kube-proxy')
/** kube-proxy answers the load balancers' health checks. */
const failsHealthChecks = computed(
  () => proxyOutage.value && pairs.value.service.some(({ resource }) => resource?.failed),
)
/** With less room, the lanes' own counts open the calls. */
const callsHeightMin = 380
/** A long name needs a wider column to stay recognisable. */
const columnPx = computed(() => (pairs.value.service.some(({ object }) => (object?.name.length ?? 0) > 20) ? 140 : 97))
const columnsIn = (width: number) => shareColumns(pairs.value, fitting(width - 150, columnPx.value))
/** A lane with one pair needs room only for its heading, and leaves the rest to long names. */
const shareOf = (columns: number, count: number): number => Math.min(columns, Math.max(1.6, count))
const tracksIn = (width: number): string =>
  lanes.map(({ kind }) => `minmax(108px, ${shareOf(columnsIn(width)[kind], pairs.value[kind].length)}fr)`).join(' ')
</script>

<template>
  <PictureCard
    label="Cluster objects and their cloud resources"
    :mark="focus && marks[focus.state]"
    :record="record"
    :is-loading="isLoading && !record"
    :is-last-known="isCloudLab && (cluster.state === 'stale' || isCloudLastKnown)"
    :playback="playback"
  >
    <template #caption><MarkedText v-if="record || !isLoading" :text="sentence" /></template>
    <template #default="{ width, height }">
      <div
        class="worlds"
        :class="{ counted: minute && height >= callsHeightMin }"
        :style="{ '--lanes': tracksIn(width) }"
      >
        <div class="world cluster" data-part="cluster">
          <div class="legend">
            <b><Boxes :size="15" />Cluster</b>
            <DependencyFault component="api-server" />
            <span class="second note">API objects</span>
          </div>
        </div>
        <p class="manager second">Cloud controller manager</p>
        <div class="world provider" :class="{ none: !isCloudLab, faulty: providerFault }" data-part="provider">
          <div class="legend">
            <b><Cloud :size="15" />Cloud</b>
            <span v-if="providerFault" class="error">{{ providerFault }}</span>
            <span v-else-if="failsHealthChecks" class="error">Checks fail: no kube-proxy</span>
            <span v-else-if="!isAvailable('observe.topic') && isCloudLab" class="second">as its answers showed it</span>
            <span v-else-if="part.hasSubject && focus" class="second">{{ cloud?.region }}, now</span>
            <span v-else-if="isCloudLab" class="second">{{ cloud?.region }}</span>
            <button v-else class="button primary create" @click="showLabs('cloud')">Create a cloud lab</button>
          </div>
        </div>
        <CloudLane
          v-for="(lane, index) in lanes"
          :key="lane.kind"
          :style="{ gridColumn: index + 2 }"
          :lane="lane"
          :pairs="pairs[lane.kind]"
          :columns="columnsIn(width)[lane.kind]"
          :focus="focus"
          :step="playback.step ?? 2"
          :manager="state"
          :has-cloud="!!cloud"
          :calls="minute && !isGap(minute) ? callFigures(minute.rows, lane.kind) : undefined"
        />
        <CloudCalls v-if="minute && height >= callsHeightMin" class="below" :view="minute" :rows="4" />
      </div>
    </template>
    <template v-if="target && isCloudLab" #debugger><HoldControls :target="target" /></template>
    <template v-if="target" #footer><StepPanel :target="target" /></template>
  </PictureCard>
</template>

<style scoped>
.worlds {
  --gap: 20px;
  --legend: 88px;
  --edge: clamp(16px, 9cqh, 30px);
  --half: clamp(33px, 17cqh, 64px);
  --rim: clamp(4px, 3cqh, 12px);
  display: grid;
  grid-template:
    var(--edge) var(--half) var(--rim) minmax(min-content, 1fr) var(--rim) var(--half) var(--edge) /
    var(--legend) var(--lanes);
  column-gap: var(--gap);
  padding-right: 8px;
}
.counted {
  --edge: clamp(20px, 6cqh, 30px);
  --half: clamp(38px, 11cqh, 64px);
  --rim: clamp(4px, 2cqh, 12px);
  grid-auto-rows: minmax(136px, 30cqh);
}
.below {
  grid-area: 8 / 1 / auto / -1;
}
.world {
  display: flex;
  grid-column: 1 / -1;
  align-items: center;
  margin-right: -8px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
}
.cluster {
  grid-row: 1 / 4;
  background: var(--depth-0);
}
.provider {
  grid-row: 5 / 8;
  background: color-mix(in srgb, var(--state-pending) 9%, var(--depth-1));
}
.none {
  border: 1px dashed var(--hairline-strong);
  background: none;
}
.faulty {
  border-color: var(--danger);
}
.legend,
.manager {
  display: grid;
  width: calc(var(--legend) + var(--gap) - 4px);
  padding-left: 8px;
}
.legend b {
  display: flex;
  align-items: center;
  gap: 5px;
}
.create {
  height: auto;
  padding-inline: 4px;
  white-space: normal;
}
.dependency-fault + .note {
  display: none;
}
.manager {
  grid-area: 4 / 1;
  align-self: center;
}
@container picture (width < 800px) {
  .worlds {
    --gap: 10px;
    --legend: 76px;
  }
}
</style>
