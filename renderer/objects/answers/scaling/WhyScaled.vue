<script setup lang="ts">
import { computed, ref } from 'vue'
import type { V2HorizontalPodAutoscaler } from '../../../../main/api/generated/types.ts'
import { metricReading } from '../../../../main/api/kinds/autoscaling/metric-targets.ts'
import type { ScalingPoint } from '../../../../preload/contract/topics/scaling.ts'
import { lastSeen, type ClusterEvent } from '../../../../main/explain/objects/events.ts'
import { groupOf, referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { counted } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import { unmarked } from '../../../../main/text/marked-text.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useLeader } from '../../../shared/stores/leader.ts'
import { useTime } from '../../../shared/stores/time.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import SuspectList from '../../diagnosis/SuspectList.vue'
import SectionList from '../../parts/SectionList.vue'
import { useLists } from '../../parts/use-lists.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import { effectSection, sentences } from '../frame/effects.ts'
import { managerOf } from '../frame/manager-of.ts'
import { outdated, unpublished, useEvents } from '../frame/sources.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import { decisionText, stepsOf } from './decision-text.ts'
import { shortfallOf, windowText } from './follow-through.ts'
import MetricGauge from './MetricGauge.vue'
import ReplicaChart from './ReplicaChart.vue'

type Autoscaler = V2HorizontalPodAutoscaler & ApiObject

/** The decisions of a HorizontalPodAutoscaler, or of the one that targets a workload. */
const props = defineProps<{ object: ApiObject }>()
const [lab, time, lists] = [useLab(), useTime(), useLists()]
const autoscaler = computed(() => {
  const { kind, metadata } = props.object
  if (kind === 'HorizontalPodAutoscaler') return props.object as Autoscaler
  const all = lists.reader.listOf('HorizontalPodAutoscaler.autoscaling', metadata.namespace) as
    readonly Autoscaler[] | undefined
  return all?.find(({ spec: { scaleTargetRef: target } }) => target.kind === kind && target.name === metadata.name)
})
const leader = useLeader('kube-controller-manager')
const { value: published, state } = useTopic(
  () => leader.value ?? lab.named('kube-controller-manager')[0]?.id,
  'scaling',
)
const view = computed(() => published.value?.find(({ uid }) => uid === autoscaler.value?.metadata.uid))
const events = useEvents(() => (view.value ? undefined : autoscaler.value))
const which = ref<'latest' | 'lastRescale'>('latest')
const decision = computed(() => view.value?.[which.value] ?? view.value?.latest)
const steps = computed(() => (decision.value ? stepsOf(decision.value) : []))
/** The last step that changed the count. */
const decisive = computed(() =>
  steps.value.findLastIndex(
    ({ replicas }, index, all) => index > 0 && replicas !== undefined && replicas !== all[index - 1]!.replicas,
  ),
)
const metrics = computed(() => {
  const { spec, status } = autoscaler.value ?? {}
  return (
    decision.value?.metrics ?? spec?.metrics?.map((each, index) => metricReading(each, status?.currentMetrics?.[index]))
  )
})
const rescales = computed(() =>
  events.items.value.flatMap((event) => {
    const size = event.reason === 'SuccessfulRescale' && /^New size: (\d+)/.exec(event.message ?? '')?.[1]
    if (!size) return []
    return {
      time: Date.parse(lastSeen(event as ClusterEvent) ?? ''),
      replicas: Number(size),
      recommended: undefined,
      message: event.message,
    }
  }),
)
const points = computed((): readonly ScalingPoint[] => view.value?.history ?? rescales.value.toReversed())

const target = computed(() => {
  if (autoscaler.value !== props.object) return props.object
  const { apiVersion = '', kind, name } = autoscaler.value.spec.scaleTargetRef
  return lists.reader.objectAt({ ...referenceTo(props.object), group: groupOf(apiVersion), kind, name })
})
const isLatest = computed(() => which.value === 'latest')
const shortfall = computed(() => (target.value && isLatest.value ? shortfallOf(target.value, lists.reader) : undefined))
const cause = useFinding(() => shortfall.value?.suspect)
const windowEnd = computed(
  () =>
    isLatest.value && decision.value && autoscaler.value && windowText(decision.value, autoscaler.value, time.second),
)
const verdict = computed(() =>
  sentences(
    decided.value,
    target.value === null && 'Its target does not exist.',
    shortfall.value && `${shortfall.value.text}.`,
    cause.value && unmarked(cause.value.cause),
  ),
)
const behind = computed(() =>
  effectSection(
    '',
    shortfall.value?.pods.length ? [{ label: 'Not ready', text: '', objects: shortfall.value.pods }] : [],
  ),
)

function unmanagedText({ kind, spec }: ApiObject): string {
  const manager = managerOf(props.object, 'f:spec', 'f:replicas')
  const { replicas = 1 } = (spec ?? {}) as { replicas?: number }
  return `No HorizontalPodAutoscaler targets this ${kind}, so it scales only when a client sets spec.replicas.${manager ? ` ${manager} set it to ${replicas}.` : ''}`
}

const decided = computed(() => {
  if (decision.value) return decisionText(decision.value)
  if (!autoscaler.value)
    return lists.gaps.value.length > 0 ? 'Its autoscalers could not be read.' : unmanagedText(props.object)
  const { conditions = [], currentReplicas = 0, desiredReplicas = 0 } = autoscaler.value.status ?? {}
  if (conditions.length === 0) return 'The autoscaler has not evaluated it yet.'
  const failed = conditions.find(
    ({ type, status }) => (type === 'AbleToScale' || type === 'ScalingActive') && status === 'False',
  )
  if (failed) return `It cannot scale: ${failed.message}.`
  const held = conditions.find(
    ({ type, status, reason }) => reason?.endsWith('Stabilized') || (type === 'ScalingLimited' && status === 'True'),
  )
  const change = desiredReplicas === currentReplicas ? 'stays at' : `scaled from ${currentReplicas} to`
  return `It ${change} ${counted(desiredReplicas, 'replica')}${held ? `: ${held.message}` : ''}.`
})
const gaps = computed(() => [
  ...lists.gaps.value,
  ...(autoscaler.value && !view.value
    ? [`${unpublished('autoscaler', 'arithmetic')}, so this shows its status and Events.`]
    : []),
  ...events.gaps.value,
])
</script>

<template>
  <AnswerFrame
    :verdict="verdict"
    :mark="decision?.error || (cause && !cause.warning) ? 'failed' : undefined"
    :loading="state === 'loading' || lists.loading.value"
    :gaps="[...outdated('controller manager', state), ...gaps]"
  >
    <p v-if="windowEnd" class="selectable">{{ windowEnd }}</p>
    <SuspectList v-if="cause?.suspects?.length" class="tile" :suspects="cause.suspects" />
    <SectionList :sections="[behind]" />
    <template v-if="autoscaler">
      <template v-if="view?.lastRescale">
        <button v-if="which === 'lastRescale'" class="more" @click="which = 'latest'">
          That was at {{ clockText(view.lastRescale.time) }}. Show the latest decision
        </button>
        <button v-else-if="view.lastRescale.time < view.latest.time" class="more" @click="which = 'lastRescale'">
          Show why it went from {{ view.lastRescale.current }} to {{ view.lastRescale.desired }} at
          {{ clockText(view.lastRescale.time) }}
        </button>
      </template>
      <div class="stack halves">
        <div class="stack">
          <ul v-if="decision?.desired !== undefined" class="steps" aria-label="Steps of the decision">
            <li
              v-for="(step, index) in steps"
              :key="step.title"
              class="tile"
              :class="{ lit: index === decisive, missing: step.replicas === undefined }"
            >
              <span class="heading">{{ step.title }}</span><b>{{ step.replicas ?? '–' }}</b
              ><span class="second">{{ step.note }}</span>
            </li>
          </ul>
          <MetricGauge
            v-for="(metric, index) in metrics"
            :key="index"
            :metric="metric"
            :tolerances="decision?.tolerances"
          />
          <p v-for="(each, index) in rescales.slice(0, 5)" :key="index" class="second">
            <span class="fact">{{ clockText(each.time) }}</span> {{ each.message }}
          </p>
        </div>
        <ReplicaChart
          v-if="points.length"
          :points="points"
          :to="time.now"
          :min="autoscaler.spec.minReplicas ?? 1"
          :max="autoscaler.spec.maxReplicas"
        />
      </div>
      <p class="flow third">
        Decided{{ decision ? ` at ${clockText(decision.time)}` : '' }} by autoscaler
        <ObjectLink :reference="referenceTo(autoscaler)" />
      </p>
    </template>
  </AnswerFrame>
</template>

<style scoped>
.steps {
  display: grid;
  grid-template-columns: repeat(4, 1fr);
  gap: 16px;
}
.steps li.tile {
  position: relative;
  display: grid;
  justify-items: center;
  padding-inline: 0;
  line-height: 1.2;
}
.steps li + li::before {
  content: '→' / '';
  position: absolute;
  top: calc(50% - 8px);
  left: -15px;
  color: var(--text-third);
}
.steps b {
  font-size: var(--size-heading);
}
@container answer (min-width: 640px) {
  .halves {
    grid-template-columns: 2fr 3fr;
    gap: var(--space-3);
  }
}
</style>
