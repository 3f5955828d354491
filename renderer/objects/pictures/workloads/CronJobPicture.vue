<script setup lang="ts">
import { computed } from 'vue'
import type { CronJob, Job } from '../../../../main/api/generated/types.ts'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { outcomeOf } from '../../../../main/api/workloads/cron-job/plan.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import StateMark from '../../../shared/design/StateMark.vue'
import { useEvents } from '../../answers/frame/sources.ts'
import { refusalIn } from '../../answers/rollout/progress.ts'
import { useTimed } from '../../answers/rollout/use-timed.ts'
import { useLists } from '../../parts/use-lists.ts'
import { dependentsOf } from '../../relations/ownership.ts'
import { field } from '../frame/field.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import { cronJobModel, localText, zoneOf, type Run } from './cron-job.ts'
import { linearScale } from './time-scale.ts'
import './workloads.css'

const props = defineProps<{ object: ApiObject }>()
const finding = useFinding(() => props.object)
const { reader, loading, gaps } = useLists()
const events = useEvents(() => props.object)
const cronJob = computed(() => props.object as CronJob)
const jobs = computed(() => dependentsOf(props.object, ['Job.batch'], reader) as Job[])
const model = useTimed(
  (now) => ({
    ...cronJobModel(cronJob.value, jobs.value, now, 3, refusalIn(events.items.value)),
    now,
  }),
  () => true,
)
const runs = computed(() => model.value.runs.slice(-8))
const scale = computed(() => {
  const { now } = model.value
  return linearScale(Math.min(now, runs.value[0]?.time ?? now), Math.max(now, runs.value.at(-1)?.time ?? now))
})
const next = computed(() => runs.value.find(({ state }) => state === 'waiting' || state === 'planned'))
const policies: Readonly<Record<string, string>> = {
  Allow: 'runs may overlap',
  Forbid: 'a run waits for the last',
  Replace: 'a run deletes the last',
}
const settings = computed(() => {
  const { schedule, timeZone, suspend, concurrencyPolicy = 'Allow', startingDeadlineSeconds } = cronJob.value.spec
  const deadline =
    startingDeadlineSeconds === undefined ? 'no starting deadline' : `may start up to ${startingDeadlineSeconds} s late`
  const isZoneSet = timeZone !== undefined || schedule.includes('TZ=')
  return [
    { part: 'timeZone', value: zoneOf(cronJob.value), effect: isZoneSet ? '' : 'assumed, as timeZone is not set' },
    { part: 'concurrencyPolicy', value: concurrencyPolicy, effect: policies[concurrencyPolicy] },
    { part: 'startingDeadlineSeconds', value: deadline, effect: '' },
    ...(suspend ? [{ part: 'suspend', value: 'suspended', effect: '' }] : []),
  ]
})
const marks: Readonly<Record<string, HealthMark>> = { Complete: 'completed', Failed: 'failed', Active: 'running' }
const markOf = (job: Job): HealthMark => marks[outcomeOf(job) ?? 'Active'] ?? 'unknown'

/** A Job's run time, or the time within which a run may start. */
function barOf({ time, job, endedAt }: Run): Record<string, string> {
  const from = job ? Date.parse(job.metadata.creationTimestamp ?? '') : time
  const to = job ? (endedAt ?? model.value.now) : time + (cronJob.value.spec.startingDeadlineSeconds ?? 0) * 1_000
  const left = scale.value.percentOf(from)
  return { left: `${left}%`, width: `${scale.value.percentOf(to) - left}%` }
}
</script>

<template>
  <ObjectPicture
    class="workload"
    label="Past and next runs"
    :object="object"
    :verdict="model.sentence"
    :mark="model.mark"
    :finding="finding"
    :loading="loading"
    :gaps="gaps"
  >
    <div class="inline">
      <b class="tile fact" data-part="schedule" v-bind="field(['spec', 'schedule'])">{{ cronJob.spec.schedule }}</b>
      <span
        v-for="{ part, value, effect } in settings"
        :key="part"
        class="tile"
        :data-part="part"
        v-bind="field(['spec', part])"
      >
        {{ value }}<span v-if="effect" class="second wide-only">: {{ effect }}</span>
      </span>
    </div>
    <div class="timed runs" data-part="runs">
      <template v-for="(run, index) in runs" :key="run.job?.metadata.uid ?? run.time">
        <span
          class="when fact"
          :class="{ emphasis: run === next }"
          :style="{ gridRow: index + 1 }"
          v-bind="field(['spec', 'schedule'])"
        >
          {{ localText(cronJob, run.time, model.now) }}
        </span>
        <span v-if="run.job" class="name job" :style="{ gridRow: index + 1 }">
          <StateMark :mark="markOf(run.job)" :size="10" /><ObjectLink :reference="referenceTo(run.job)" />
        </span>
        <span v-else class="name third" :style="{ gridRow: index + 1 }">{{
          run.state === 'planned' || run.state === 'waiting' ? 'no Job yet' : 'no Job'
        }}</span>
        <span class="track" :style="{ gridRow: index + 1 }" aria-hidden="true">
          <span class="segment" :class="run.job ? markOf(run.job) : 'unready'" :style="barOf(run)" />
          <span class="due" :class="run.state" :style="{ left: `${scale.percentOf(run.time)}%` }" />
        </span>
        <span class="note clip" :class="{ emphasis: run === next }" :style="{ gridRow: index + 1 }" :title="run.note">{{
          run.note
        }}</span>
      </template>
      <span class="present wide-only" :style="{ gridRow: `1 / span ${runs.length + 1}` }">
        <span :style="{ left: `${scale.percentOf(model.now)}%` }">now</span>
      </span>
    </div>
  </ObjectPicture>
</template>

<style scoped>
.workload .runs {
  --columns: max-content fit-content(200px) minmax(0, 1fr) minmax(0, 230px);
  grid-auto-rows: 22px;
  column-gap: var(--space-4);
}
.when {
  grid-column: 1;
  text-align: right;
}
.job {
  display: flex;
  align-items: center;
  gap: 5px;
  max-width: 100%;
}
.workload .runs .note {
  grid-column: 4;
}
.track {
  --colour: var(--text-third);
  position: relative;
  grid-column: 3;
  height: 10px;
  background: linear-gradient(var(--hairline), var(--hairline)) center / 100% 1px no-repeat;
}
.segment {
  position: absolute;
  inset-block: 0;
  min-width: 1px;
  background: var(--colour);
}
.segment.unready {
  opacity: 0.3;
}
.segment.running {
  --colour: var(--state-running);
}
.segment.completed {
  --colour: var(--state-completed);
}
.segment.failed {
  --colour: var(--state-failed);
}
.due {
  position: absolute;
  width: 10px;
  height: 10px;
  border: 2px solid var(--accent);
  border-radius: 50%;
  background: var(--depth-1);
  translate: -50%;
}
.due.started {
  width: 2px;
  border: 0;
  border-radius: 0;
  background: var(--text);
}
.due:is(.skipped, .blocked) {
  border: 1px dashed var(--text-third);
}
.present {
  position: relative;
  grid-column: 3;
  align-self: stretch;
  pointer-events: none;
}
.present > span {
  position: absolute;
  inset-block: 0 6px;
  display: flex;
  align-items: end;
  padding-left: 4px;
  border-left: 1px solid var(--text);
}
@container picture (width < 640px) {
  .workload .runs {
    --columns: max-content fit-content(40%) minmax(0, 1fr);
    grid-auto-rows: 18px;
    column-gap: var(--space-2);
  }
  .track {
    display: none;
  }
  .workload .runs .name {
    grid-column: 2;
  }
  .workload .runs .note {
    grid-column: 3;
  }
}
</style>
