<script setup lang="ts">
import { computed } from 'vue'
import type { Job, Pod } from '../../../../main/api/generated/types.ts'
import { completionIndexOf } from '../../../../main/api/workloads/job/job-pods.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import { useEvents } from '../../answers/frame/sources.ts'
import { podsOf, refusalIn, unreadyText } from '../../answers/rollout/progress.ts'
import { useTimed } from '../../answers/rollout/use-timed.ts'
import HistoryButton from '../../life/HistoryButton.vue'
import { useLists } from '../../parts/use-lists.ts'
import { field } from '../frame/field.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import { useCountdowns } from '../../../shared/stores/countdowns.ts'
import { jobModel } from './job.ts'
import type { Lane } from './lanes.ts'
import { livesOf } from './lives.ts'
import PodLanes from './PodLanes.vue'
import SlotRow from './SlotRow.vue'
import WorkloadTime from './WorkloadTime.vue'
import './workloads.css'

const props = defineProps<{ object: ApiObject }>()
const finding = useFinding(() => props.object)
const { reader, loading, gaps } = useLists()
const events = useEvents(() => props.object)
const pods = computed(() => podsOf(props.object, reader))
const countdowns = useCountdowns()
const dueAt = computed(() => {
  const { namespace, name } = props.object.metadata
  return countdowns.of(`Job/${namespace}/${name}`).find(({ label }) => label === 'retries')?.at
})
const model = useTimed(
  (now) => ({ ...jobModel(props.object as Job, pods.value, now, refusalIn(events.items.value), dueAt.value), now }),
  ({ finishedAt }) => finishedAt === undefined,
)
const spec = computed(() => model.value.view.spec)

function noteOf(pod: Pod): string {
  const index = completionIndexOf(pod)
  const exitCode = pod.status?.containerStatuses?.map(({ state }) => state?.terminated?.exitCode).find(Boolean)
  const restarts = pod.status?.containerStatuses?.reduce((sum, { restartCount }) => sum + restartCount, 0)
  const state = unreadyText(pod).replace('running, not ready', 'Running')
  const parts = [
    index !== undefined && `index ${index}`,
    exitCode ? `exit code ${exitCode}` : state,
    restarts && counted(restarts, 'restart'),
  ]
  return parts.filter(Boolean).join(', ')
}
const lanes = computed(() =>
  livesOf(undefined, pods.value, 0)
    .slice(-7)
    .flatMap((life): Lane[] => {
      const pod = pods.value.find(({ metadata }) => metadata.uid === life.uid)
      return pod ? [{ life, pod, note: noteOf(pod), isLit: false }] : []
    }),
)
const gauges = computed(() => {
  const { view, failures, failuresMax, countsRestarts } = model.value
  const { completions, parallelism = 1, backoffLimit = 6, backoffLimitPerIndex } = view.spec
  const failed = counted(failures, countsRestarts ? 'restart' : 'failed pod')
  return [
    {
      part: 'completions',
      value: completions ?? 'unset',
      total: completions ?? 1,
      counts: { completed: view.succeeded },
      text: `${view.succeeded} succeeded`,
    },
    {
      part: 'parallelism',
      value: parallelism,
      total: parallelism,
      counts: { running: view.ready, pending: view.active.length - view.ready },
      text: `${view.active.length} active`,
    },
    failuresMax === undefined
      ? {
          part: 'backoffLimitPerIndex',
          value: backoffLimitPerIndex ?? 'unset',
          total: failures,
          counts: { failed: failures },
          text: failed,
        }
      : {
          part: 'backoffLimit',
          value: backoffLimit,
          total: failuresMax,
          counts: { failed: failures },
          text: `${failed}; the Job fails at ${failuresMax}`,
        },
  ]
})
</script>

<template>
  <ObjectPicture
    class="workload"
    label="Completions, parallelism and retries"
    :object="object"
    :verdict="model.sentence"
    :mark="model.mark"
    :finding="finding"
    :loading="loading"
    :gaps="gaps"
  >
    <template #tools><HistoryButton /></template>
    <div class="gauges">
      <div
        v-for="{ part, value, total, counts, text } in gauges"
        :key="part"
        class="tile inline"
        :data-part="part"
        v-bind="field(['spec', part])"
      >
        <span class="heading">{{ part }} {{ value }}</span>
        <SlotRow :label="text" :total="total" :counts="counts" />
        <span>{{ text }}</span>
      </div>
    </div>
    <div class="timed" data-part="pods">
      <span v-if="pods.length > lanes.length" class="name third">{{
        counted(pods.length - lanes.length, 'earlier pod')
      }}</span>
      <PodLanes :lanes="lanes" />
      <template v-if="model.retryAt">
        <span class="name tile missing next" data-part="retry">next pod</span>
        <span class="note emphasis">back-off until {{ clockText(model.retryAt) }}</span>
      </template>
    </div>
    <span v-if="model.deadlineAt" class="second" v-bind="field(['spec', 'activeDeadlineSeconds'])">
      activeDeadlineSeconds {{ spec.activeDeadlineSeconds }}: it fails at {{ clockText(model.deadlineAt) }} unless it
      has finished.
    </span>
    <WorkloadTime :object="object" />
  </ObjectPicture>
</template>

<style scoped>
.gauges {
  display: flex;
  flex-wrap: wrap;
  gap: 3px var(--space-2);
}
.gauges > * {
  flex: auto;
}
.workload .next {
  padding-block: 2px;
  border-radius: 12px;
}
@container picture (width >= 640px) {
  .workload .timed {
    --columns: 0 minmax(0, 190px) minmax(0, 1fr) minmax(0, 200px);
  }
}
</style>
