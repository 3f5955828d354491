<script setup lang="ts">
import { computed } from 'vue'
import type { DaemonSet, Node, Pod } from '../../../../main/api/generated/types.ts'
import { isPodReady } from '../../../../main/api/machinery/pod.ts'
import { isUpdated } from '../../../../main/api/workloads/daemon-set/daemon-pods.ts'
import { updateBudget } from '../../../../main/api/workloads/daemon-set/plan.ts'
import NodeName from '../../../dashboards/picture/NodeName.vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { currentHashOf } from '../../answers/rollout/daemon-set-progress.ts'
import { podsOf, unreadyText } from '../../answers/rollout/progress.ts'
import { useProgress } from '../../answers/rollout/use-progress.ts'
import { daemonSetNodes, type DaemonNode } from '../../candidates/daemon-set-nodes.ts'
import { useLists } from '../../parts/use-lists.ts'
import { field } from '../frame/field.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import { endText, replacementsIn } from './lives.ts'
import SlotRow from './SlotRow.vue'
import { useHistory } from './use-history.ts'
import WorkloadPod from './WorkloadPod.vue'
import './workloads.css'

const props = defineProps<{ object: ApiObject }>()
const finding = useFinding(() => props.object)
const navigation = useNavigation()
const { reader, loading, gaps } = useLists()
const set = computed(() => props.object as DaemonSet)
const pods = computed(() => podsOf(props.object, reader))
const nodes = computed(() => daemonSetNodes(set.value, (reader.listOf('Node') ?? []) as readonly Node[], pods.value))
const progress = useProgress(() => props.object, reader)
const awaited = computed(() => new Set(progress.value.pods))
const hash = computed(() => currentHashOf(set.value, reader))
const { history, deleterOf } = useHistory(
  () => props.object,
  () => pods.value,
)
const replaced = computed(
  () => new Map(replacementsIn(history.value?.lives ?? []).map(({ old, life }) => [life.uid, old])),
)

/** Nodes that wait, and one for each reason, come before the rest. */
const shown = computed(() => {
  const reasons = new Set<string>()
  function rank({ outcome, reason, pods }: DaemonNode): number {
    const isFirst = !reasons.has(reason)
    reasons.add(reason)
    if (isFirst) return 0
    return outcome === 'held' || pods.some((pod) => awaited.value.has(pod)) ? 1 : 2
  }
  const ranked = nodes.value.map((node) => ({ node, rank: rank(node) })).sort((a, b) => a.rank - b.rank)
  const kept = new Set(ranked.slice(0, 8).map(({ node }) => node))
  return nodes.value.filter((node) => kept.has(node))
})
const eligible = computed(() => nodes.value.filter(({ path }) => !path))
const counts = computed(() => {
  const running = eligible.value.filter(({ pods }) => pods.some(isPodReady)).length
  return { running, pending: eligible.value.filter(({ pods }) => pods.length > 0).length - running }
})
const summary = computed(() => `ready on ${counts.value.running} of ${counted(eligible.value.length, 'eligible node')}`)
const strategy = computed(() => {
  if (set.value.spec?.updateStrategy?.type !== 'RollingUpdate') return 'OnDelete: you delete a pod to update it'
  const { surge, unavailable } = updateBudget(set.value, eligible.value.length)
  if (surge > 0) return `RollingUpdate: new pod first, on ${counted(surge, 'node')} at a time`
  return `RollingUpdate: ${counted(unavailable, 'node')} at a time`
})

function noteOf(pod: Pod): string {
  if (pod.metadata.deletionTimestamp) return 'terminating'
  if (!isPodReady(pod)) return unreadyText(pod)
  if (hash.value && !isUpdated(set.value, pod, hash.value)) return 'old revision'
  const old = replaced.value.get(pod.metadata.uid ?? '')
  return old ? `the DaemonSet's replacement for ${old.name}, ${endText(old, deleterOf)}` : ''
}
</script>

<template>
  <ObjectPicture
    class="workload"
    label="Nodes and their daemon pods"
    :object="object"
    :verdict="progress.sentence"
    :mark="progress.mark"
    :finding="finding"
    :loading="loading"
    :gaps="gaps"
  >
    <div class="inline">
      <span class="inline" v-bind="field(['status', 'desiredNumberScheduled'])">
        <SlotRow :label="summary" :total="eligible.length" :counts="counts" />{{ summary }}
      </span>
      <span class="tile wide-only" v-bind="field(['spec', 'updateStrategy'])">{{ strategy }}</span>
      <button v-if="nodes.length > shown.length" class="emphasis" @click="navigation.ask('daemon-nodes')">
        All {{ counted(nodes.length, 'node') }}
      </button>
    </div>
    <div class="nodes" data-part="nodes">
      <div
        v-for="{ reference, outcome, reason, path, pods: here } in shown"
        :key="reference.name"
        class="tile stacked node"
        :class="{ missing: outcome === 'rejected' }"
        v-bind="path && field(path)"
      >
        <NodeName :name="reference.name" />
        <template v-for="pod in here" :key="pod.metadata.uid">
          <WorkloadPod :pod="pod" :lit="awaited.has(pod)" />
          <span v-if="noteOf(pod)" class="second wide-only">{{ noteOf(pod) }}</span>
        </template>
        <span v-if="path || here.length === 0" class="second reason">{{ reason }}</span>
      </div>
    </div>
  </ObjectPicture>
</template>

<style scoped>
.nodes {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(190px, 1fr));
  gap: var(--space-2);
}
.node {
  align-content: start;
  gap: 3px;
  min-height: 84px;
}
.reason {
  overflow-wrap: anywhere;
}
@container picture (width < 640px) {
  .nodes {
    grid-template-columns: minmax(0, 1fr);
    gap: 3px;
  }
  .workload .node {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--space-2);
    min-height: 0;
    padding-block: 2px;
  }
}
</style>
