<script setup lang="ts">
import { computed } from 'vue'
import type { ReplicaSet } from '../../../../main/api/generated/types.ts'
import { controllerOf } from '../../../../main/api/machinery/object.ts'
import { isPodActive, isPodReady } from '../../../../main/api/machinery/pod.ts'
import { replicasOf } from '../../../../main/api/workloads/deployment/replicas.ts'
import type { Wire } from '../../../dashboards/picture/wire.ts'
import { groupOf, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { podsOf } from '../../answers/rollout/progress.ts'
import { useProgress } from '../../answers/rollout/use-progress.ts'
import { useTimed } from '../../answers/rollout/use-timed.ts'
import HistoryButton from '../../life/HistoryButton.vue'
import { useLists } from '../../parts/use-lists.ts'
import { field } from '../frame/field.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import { lanesOf } from './lanes.ts'
import { isMoving, podTimeline, replicaVerdict } from './pod-timeline.ts'
import PodLanes from './PodLanes.vue'
import SlotRow from './SlotRow.vue'
import { historyGap, useHistory } from './use-history.ts'
import WorkloadTime from './WorkloadTime.vue'
import './workloads.css'

/** A ReplicaSet or a ReplicationController. */
const props = defineProps<{ object: ApiObject }>()
const finding = useFinding(() => props.object)
const { reader, loading, gaps } = useLists()
const set = computed(() => props.object as ReplicaSet)
const pods = computed(() => podsOf(props.object, reader))
const progress = useProgress(() => props.object, reader)
const { history, isLoading, isMissing, deleterOf } = useHistory(
  () => props.object,
  () => pods.value,
)
const timeline = useTimed(
  (now) => podTimeline(history.value, pods.value, set.value.spec?.minReadySeconds ?? 0, now),
  isMoving,
)
const lanes = computed(() =>
  lanesOf({ ...timeline.value, pods: pods.value, progress: progress.value, deleterOf, creator: set.value.kind }, 9),
)
const wires = computed(() =>
  lanes.value.map(({ life, isLit }): Wire => ({ from: 'owner', to: life.uid, tone: isLit ? 'accent' : 'quiet' })),
)
const replicas = computed(() => replicasOf(set.value))
const active = computed(() => pods.value.filter(isPodActive))
const ready = computed(() => active.value.filter(isPodReady).length)
const count = computed(() => `wants ${replicas.value}, has ${active.value.length}, ${ready.value} ready`)
const unshown = computed(() => pods.value.length - lanes.value.filter(({ pod }) => pod).length)
const controller = computed(() => {
  const owner = controllerOf(set.value)
  return (
    owner && {
      group: groupOf(owner.apiVersion),
      kind: owner.kind,
      namespace: set.value.metadata.namespace ?? '',
      name: owner.name,
    }
  )
})
const verdict = computed(() => replicaVerdict(progress.value, timeline.value.lives, deleterOf, [set.value]))
const allGaps = computed(() => [...gaps.value, ...(isMissing.value ? [historyGap] : [])])
</script>

<template>
  <ObjectPicture
    class="workload"
    label="Desired replicas and pods"
    :object="object"
    :verdict="verdict"
    :mark="progress.mark"
    :finding="finding"
    :loading="loading || isLoading"
    :gaps="allGaps"
    :wires="wires"
  >
    <template #tools><HistoryButton /></template>
    <div class="inline">
      <span class="inline" data-part="slots" v-bind="field(['spec', 'replicas'])">
        <SlotRow :label="count" :total="replicas" :counts="{ running: ready, pending: active.length - ready }" />
        {{ count }}
      </span>
      <span v-if="controller" class="inline second" v-bind="field(['metadata', 'ownerReferences'])">
        as set by {{ controller.kind }} <ObjectLink :reference="controller" />
      </span>
    </div>
    <div class="timed" data-part="pods" :style="{ '--rows': lanes.length || 1 }">
      <div class="tile stacked owner" data-anchor="owner" v-bind="field(['spec', 'selector'])">
        <span class="heading">{{ object.kind }}</span>
        <b class="fact clip">{{ object.metadata.name }}</b>
        <span class="second">counts the pods that its selector matches</span>
      </div>
      <PodLanes :lanes="lanes" />
      <span v-if="unshown > 0" class="name third">and {{ unshown }} more</span>
    </div>
    <WorkloadTime :object="object" />
  </ObjectPicture>
</template>
