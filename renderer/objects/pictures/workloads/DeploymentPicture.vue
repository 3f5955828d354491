<script setup lang="ts">
import { computed } from 'vue'
import type { Deployment, Pod, ReplicaSet } from '../../../../main/api/generated/types.ts'
import { byRevision, replicasOf } from '../../../../main/api/workloads/deployment/replicas.ts'
import { revisionOf } from '../../../../main/api/workloads/deployment/revision.ts'
import type { Wire } from '../../../dashboards/picture/wire.ts'
import { keyOf, referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import MoreItems from '../../../shared/design/MoreItems.vue'
import { counted } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import { progressDeadlineOf, rolloutOf } from '../../answers/rollout/deployment-progress.ts'
import { useProgress } from '../../answers/rollout/use-progress.ts'
import { useTimed } from '../../answers/rollout/use-timed.ts'
import HistoryButton from '../../life/HistoryButton.vue'
import { useLists } from '../../parts/use-lists.ts'
import { indexBy } from '../../../../main/explain/objects/relations/object-reader.ts'
import { field } from '../frame/field.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import BoundsChart from './BoundsChart.vue'
import { lanesOf } from './lanes.ts'
import { countSteps } from './pod-counts.ts'
import { isMoving, podTimeline, replicaVerdict } from './pod-timeline.ts'
import PodLanes from './PodLanes.vue'
import TimeAxis from './TimeAxis.vue'
import { historyGap, useHistory } from './use-history.ts'
import WorkloadPod from './WorkloadPod.vue'
import WorkloadTime from './WorkloadTime.vue'
import './workloads.css'

const props = defineProps<{ object: ApiObject }>()
const finding = useFinding(() => props.object)
const { reader, loading, gaps } = useLists()
const byOwnerCount = indexBy(({ metadata }) => [String(metadata.ownerReferences?.length ?? 0)])
const deployment = computed(() => props.object as Deployment)
const rollout = computed(() => rolloutOf(deployment.value, reader))
/** Newest first. */
const sets = computed(() => {
  const { newSet, old } = rollout.value
  return [...(newSet ? [newSet] : []), ...old.toSorted(byRevision).reverse()]
})
const pods = computed(() => sets.value.flatMap(rollout.value.podsOf))
const progress = useProgress(() => props.object, reader)
const { history, isLoading, isMissing, deleterOf } = useHistory(
  () => props.object,
  () => pods.value,
)
const timeline = useTimed(
  (now) => podTimeline(history.value, pods.value, deployment.value.spec?.minReadySeconds ?? 0, now),
  isMoving,
)
const steps = computed(() => {
  const { lives, scale, now } = timeline.value
  return countSteps(lives, isMissing.value ? now : scale.start, now)
})
const deadline = computed(() => progressDeadlineOf(deployment.value, timeline.value.now))
const colourOf = (set: ReplicaSet): string => `var(--workload-${Math.abs(Number(revisionOf(set) - 1n)) % 8})`
const colours = computed(() => new Map(sets.value.map((set) => [set.metadata.name, colourOf(set)])))

const groups = computed(() => {
  const sources = { ...timeline.value, pods: pods.value, progress: progress.value, deleterOf, creator: 'ReplicaSet' }
  const lanes = lanesOf(sources, 7)
  return sets.value
    .map((set) => {
      const own = lanes.filter(({ life }) => life.ownerName === set.metadata.name)
      const images = set.spec?.template?.spec?.containers.map(({ image }) => image).join(', ')
      return {
        set,
        images,
        lanes: own,
        unshown: rollout.value.podsOf(set).length - own.filter(({ pod }) => pod).length,
      }
    })
    .filter(({ set, lanes }, index) => index === 0 || replicasOf(set) > 0 || lanes.length > 0)
    .slice(0, 3)
})
const others = computed(() => sets.value.filter((set) => !groups.value.some((group) => group.set === set)))
const wires = computed(() =>
  groups.value.flatMap(({ set, lanes }) =>
    lanes.map(({ life, isLit }): Wire => ({ from: set.metadata.name, to: life.uid, tone: isLit ? 'accent' : 'quiet' })),
  ),
)
const verdict = computed(() => replicaVerdict(progress.value, timeline.value.lives, deleterOf, sets.value))
/** For contrast, where there is room. */
const barePods = computed(() => {
  const rows = groups.value.reduce((sum, { lanes }) => sum + Math.max(2, lanes.length), 0)
  if (rows > 5) return []
  return byOwnerCount(reader.listOf('Pod', props.object.metadata.namespace), '0').slice(0, 2) as Pod[]
})
const allGaps = computed(() => [...gaps.value, ...(isMissing.value ? [historyGap] : [])])
</script>

<template>
  <ObjectPicture
    class="workload"
    label="Revisions and pods over time"
    :object="object"
    :verdict="verdict"
    :mark="progress.mark"
    :finding="finding"
    :loading="loading || isLoading"
    :gaps="allGaps"
    :sources="sets"
    :wires="wires"
  >
    <template #tools><HistoryButton /></template>
    <div class="timed head">
      <div class="tile stacked deployment wide-only" data-part="deployment">
        <span class="clip"
          ><span class="heading">Deployment</span> <b class="fact">{{ object.metadata.name }}</b></span
        >
        <span v-bind="field(['spec', 'replicas'])"
          >wants {{ counted(replicasOf(deployment), 'pod') }}, through one ReplicaSet per template</span
        >
        <span v-if="deployment.spec?.paused" class="emphasis" v-bind="field(['spec', 'paused'])">paused</span>
        <span v-else-if="deadline" class="second" v-bind="field(['spec', 'progressDeadlineSeconds'])">
          reported as failed at {{ clockText(deadline) }} unless it makes progress
        </span>
        <span v-if="deployment.spec?.minReadySeconds" class="second" v-bind="field(['spec', 'minReadySeconds'])">
          a pod is available after {{ deployment.spec.minReadySeconds }} s of being ready
        </span>
      </div>
      <BoundsChart
        :deployment="deployment"
        :steps="steps"
        :bounds="history?.bounds ?? []"
        :scale="timeline.scale"
        :colours="colours"
        :is-present-only="isMissing"
      />
      <TimeAxis class="time" :scale="timeline.scale" />
    </div>
    <div
      v-for="{ set, images, lanes, unshown } in groups"
      :key="set.metadata.uid"
      class="timed revision"
      data-part="replica-set"
      :style="{ '--rows': lanes.length || 1, '--colour': colourOf(set) }"
    >
      <div class="tile stacked owner" :class="{ muted: replicasOf(set) === 0 }" :data-anchor="set.metadata.name">
        <span class="title"><span class="heading">ReplicaSet</span><ObjectLink :reference="referenceTo(set)" /></span>
        <span class="clip" v-bind="field(['spec', 'replicas'], set)">
          revision {{ revisionOf(set) }}, wants {{ replicasOf(set)
          }}<template v-if="unshown > 0"> ({{ unshown }} not shown)</template>
        </span>
        <span
          v-if="lanes.length > 1"
          class="clip fact second wide-only"
          :title="images"
          v-bind="field(['spec', 'template', 'spec', 'containers', 0, 'image'], set)"
          >{{ images }}</span
        >
      </div>
      <PodLanes :lanes="lanes" />
    </div>
    <div v-for="pod in barePods" :key="pod.metadata.uid" class="timed" data-part="bare-pods">
      <span class="tile missing owner bare">No owner</span>
      <WorkloadPod class="name" :pod="pod" />
      <span class="second clip remark" data-part="explanation"
        >Not part of the Deployment: nothing replaces it if it is deleted.</span
      >
    </div>
    <MoreItems
      class="others"
      label="Earlier revisions"
      :count="others.length"
      :text="counted(others.length, 'earlier revision')"
      v-bind="field(['spec', 'revisionHistoryLimit'])"
    >
      <ObjectLink
        v-for="set in others"
        :key="keyOf(referenceTo(set))"
        :reference="referenceTo(set)"
        :text="`${revisionOf(set)}: ${set.metadata.name}`"
      />
    </MoreItems>
    <WorkloadTime :object="object" />
  </ObjectPicture>
</template>

<style scoped>
.head {
  grid-template-rows: 66px auto;
}
.deployment {
  grid-column: 1 / 3;
  align-self: stretch;
  align-content: center;
  margin-right: var(--space-4);
}
.time {
  grid-area: 2 / 3;
}
.revision {
  position: relative;
}
.workload .revision .owner {
  margin-left: var(--space-3);
  padding-inline: 6px;
  border-left: 3px solid var(--colour);
}
.bare {
  margin-left: var(--space-3);
}
.remark {
  grid-column: span 2;
}
.title {
  display: flex;
  gap: 4px;
  min-width: 0;
}
.others {
  justify-self: start;
  margin: -4px 0 0 var(--space-3);
}
@container picture (width >= 640px) {
  /* The line of ownership, from the Deployment down to each ReplicaSet. */
  .revision::before {
    position: absolute;
    inset: -26px auto 50% 5px;
    width: 7px;
    border: solid var(--text-third);
    border-width: 0 0 1px 1px;
    content: '';
  }
  .revision:has(+ .revision)::after {
    position: absolute;
    inset: 50% auto 0 5px;
    border-left: 1px solid var(--text-third);
    content: '';
  }
}
@container picture (width < 640px) {
  .workload .head {
    grid-template: 50px auto / minmax(0, 1fr) 130px;
  }
  .time {
    grid-column: 1;
  }
  .workload .revision .owner {
    justify-content: space-between;
    margin: 0;
  }
}
</style>
