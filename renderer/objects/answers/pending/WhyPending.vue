<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { isSidecar, podCondition } from '../../../../main/api/machinery/pod.ts'
import { filterResults } from '../../../../main/api/machinery/scheduler-message.ts'
import MeterBar from '../../../dashboards/picture/MeterBar.vue'
import NodeName from '../../../dashboards/picture/NodeName.vue'
import { reasonText } from '../../../dashboards/scheduler/node-rows.ts'
import { outcomeText, requeueText } from '../../../dashboards/scheduler/scheduler-views.ts'
import type { ApiObject } from '../../../shared/api/object.ts'
import { counted } from '../../../shared/format/number.ts'
import { cpuText, memoryText } from '../../../shared/format/resources.ts'
import { clockText } from '../../../shared/format/time.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useLeader } from '../../../shared/stores/leader.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import ObjectDiagnosis from '../../diagnosis/ObjectDiagnosis.vue'
import AnswerFrame from '../frame/AnswerFrame.vue'
import FirstFew from '../frame/FirstFew.vue'
import { outdated, unpublished } from '../frame/sources.ts'

const props = defineProps<{ object: ApiObject }>()
const lab = useLab()
const pod = computed(() => props.object as Pod)
const leader = useLeader('kube-scheduler')
const { value: decisions, state } = useTopic(() => leader.value ?? lab.named('kube-scheduler')[0]?.id, 'decisions')
const decision = computed(() =>
  pod.value.spec?.nodeName ? undefined : decisions.value?.find(({ uid }) => uid === pod.value.metadata.uid),
)
const refusal = computed(() => {
  const condition = podCondition(pod.value, 'PodScheduled')
  return condition?.status === 'False' && condition.reason !== 'SchedulingGated' ? (condition.message ?? '') : ''
})
const nodes = computed(() => {
  const { explained = [], rejected = [], preemption } = decision.value ?? {}
  const all =
    explained.length > 0
      ? explained.map(({ node, verdicts, changes }) => ({
          node,
          changes,
          failed: verdicts.filter(({ verdict }) => verdict === 'rejected'),
        }))
      : rejected.map((each) => ({ node: each.node, changes: [], failed: [each] }))
  return all
    .filter(({ failed }) => failed.length > 0)
    .sort((a, b) => a.failed.length - b.failed.length || a.node.localeCompare(b.node, 'en', { numeric: true }))
    .map((each) => ({ ...each, victims: preemption?.find(({ node }) => node === each.node)?.victims ?? [] }))
})

const resources = [
  { reason: 'Insufficient cpu', key: 'milliCpu', text: (amount: number) => `${cpuText(amount)} CPU` },
  { reason: 'Insufficient memory', key: 'memory', text: memoryText },
] as const

function shortages(
  node: string,
  reasons: readonly string[],
): { label: string; used: number; total: number; added: number }[] {
  const { loads, requests } = decision.value!
  const load = loads.find((each) => each.node === node)
  return resources.flatMap(({ reason, key, text }) => {
    if (!load || !reasons.includes(reason)) return []
    const [used, total, added] = [load.requested[key], load.allocatable[key], requests[key]]
    return { used, total, added, label: `needs ${text(added)}, ${text(Math.max(0, total - used))} free` }
  })
}

const verdict = computed(() => {
  const { spec, status } = pod.value
  if (spec?.nodeName) {
    if (status?.phase !== 'Pending') return `It is no longer Pending. It was assigned to ${spec.nodeName}.`
    const sidecars = spec.initContainers?.filter(isSidecar).map(({ name }) => name)
    const blocked =
      status.initContainerStatuses?.find(({ name, started, state }) =>
        sidecars?.includes(name) ? !started : state?.terminated?.exitCode !== 0,
      ) ?? status.containerStatuses?.find(({ state }) => state?.waiting)
    const wait = blocked
      ? `container ${blocked.name} (${blocked.state?.waiting?.reason ?? 'not finished'})`
      : 'its kubelet'
    return `It is already assigned to ${spec.nodeName}, and waits for ${wait}.`
  }
  if (spec?.schedulingGates?.length)
    return `The scheduler skips it until its scheduling gates are removed: ${spec.schedulingGates.map(({ name }) => name).join(', ')}.`
  if (status?.nominatedNodeName && refusal.value)
    return `It is nominated for ${status.nominatedNodeName}, and waits for the preempted pods there to end.`
  if (decision.value && decision.value.outcome !== 'unschedulable') return outcomeText(decision.value)
  const message = decision.value?.message ?? refusal.value
  if (message) return `${filterResults(message)}.`
  return `No scheduler named ${spec?.schedulerName ?? 'default-scheduler'} has reported on it yet.`
})
const gaps = computed(() =>
  refusal.value && !decision.value
    ? [`${unpublished('scheduler', 'result for each node')}, so this is from the pod's status.`]
    : [],
)
</script>

<template>
  <AnswerFrame
    :verdict="verdict"
    :mark="refusal ? 'failed' : 'pending'"
    :loading="state === 'loading'"
    :gaps="[...outdated('scheduler', state), ...gaps]"
  >
    <template v-if="decision && nodes.length">
      <FirstFew v-slot="{ shown }" :items="nodes" :count="12">
        <ul class="cards" aria-label="Rejected nodes">
          <li v-for="{ node, failed, changes, victims } in shown" :key="node" class="tile stack">
            <NodeName :name="node" />
            <div v-for="({ plugin, reasons }, index) in failed" :key="plugin" class="filter selectable">
              <p class="spread flow">
                <span>{{ reasons.map(reasonText).join(', ') }}</span><span class="tag bad">✕ {{ plugin }}</span>
              </p>
              <p v-for="bar in shortages(node, reasons)" :key="bar.label" class="spread second small">
                <MeterBar class="shortage" v-bind="bar" failed />{{ bar.label }}
              </p>
              <p v-if="changes[index]" class="second">To fit: {{ changes[index] }}.</p>
            </div>
            <p v-if="victims.length" class="second">Preemption would remove {{ victims.join(', ') }}.</p>
          </li>
        </ul>
      </FirstFew>
      <p v-if="decision.nodeCount > nodes.length" class="second">
        Not shown: {{ counted(decision.nodeCount - nodes.length, 'other node') }}.
      </p>
    </template>
    <ObjectDiagnosis v-else :object="object" />
    <details v-if="decision" class="second selectable">
      <summary>Attempt {{ decision.attempt }} at {{ clockText(decision.time) }}: preemption and retries</summary>
      <p>{{ decision.message }}</p>
      <p>{{ requeueText(decision) }}</p>
    </details>
  </AnswerFrame>
</template>

<style scoped>
.filter {
  padding-left: var(--space-2);
  border-left: 2px solid var(--danger);
}
.shortage {
  flex: 1;
}
details p {
  margin-top: var(--space-1);
}
</style>
