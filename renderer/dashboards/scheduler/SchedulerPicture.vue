<script setup lang="ts">
import { computed } from 'vue'
import type { Decision, QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import { counted, countText } from '../../shared/format/number.ts'
import { cpuText, memoryText } from '../../shared/format/resources.ts'
import PictureCard from '../picture/PictureCard.vue'
import PodChip from '../picture/PodChip.vue'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import { decisionCaption, decisionSteps } from './decision-text.ts'
import { nodeRows, scoreSegments, type NodeRow } from './node-rows.ts'
import NodeVerdict from './NodeVerdict.vue'
import PodColumn from './PodColumn.vue'
import { outcomeMark } from './scheduler-views.ts'

const props = defineProps<{
  decision: Decision | undefined
  decisions: readonly Decision[]
  queues: QueuesView | undefined
}>()
const playback = usePlayback(
  () => props.decision?.id,
  () => (props.decision ? decisionSteps(props.decision) : []),
)
const segments = computed(() => (props.decision ? scoreSegments(props.decision) : []))
const rowsIn = (height: number): NodeRow[] =>
  nodeRows(props.decision!, Math.min(12, Math.max(4, fitting(height - 56, 38))))
const preFiltered = computed(() => {
  const { preFilter = [], evaluated = 0, nodeCount = 0 } = props.decision ?? {}
  const found = preFilter.find(({ status, nodes }) => nodes || (status !== 'success' && status !== 'skipped'))
  if (!found || evaluated >= nodeCount) return ''
  const reason = found.nodes ? `the pod can run only on ${found.nodes.join(', ')}` : found.status
  return `${found.plugin} ruled out ${counted(nodeCount - evaluated, 'node')} beforehand: ${reason}.`
})
const wires = computed((): Wire[] => {
  const { scored = [], rejected = [], node: chosen } = props.decision ?? {}
  const to = (node: string): Wire => ({ from: 'pod', to: `node ${node}`, plain: true })
  const isBound = (node: string): boolean => node === chosen && playback.reached(3)
  return [
    { from: 'source', to: 'pod', tone: 'accent', travelling: playback.step === 0 },
    ...rejected.map(({ node }): Wire => ({ ...to(node), tone: playback.reached(1) ? 'missing' : 'quiet' })),
    ...scored
      .toReversed()
      .map(({ node }): Wire =>
        isBound(node) ? { ...to(node), tone: 'accent', plain: false, travelling: playback.step === 3 } : to(node),
      ),
  ]
})
</script>

<template>
  <PictureCard
    label="Scheduling decision"
    :mark="decision && outcomeMark(decision.outcome)"
    :time="decision?.time"
    :wires="wires"
    :playback="playback"
  >
    <template #caption>
      <template v-if="decision"
        >{{ decision.byUser ? 'Pod' : 'Last decision: pod' }} <b class="fact">{{ decision.pod.split('/')[1] }}</b>
        {{ decisionCaption(decision) }}</template
      >
      <template v-else>It has placed no pod since it started. Pods that already have a node do not need it.</template>
    </template>
    <template #default="{ width, height }">
      <div class="layout">
        <PodColumn
          :queues="queues"
          :decisions="decisions"
          :chosen="decision"
          :rows="width > 960 ? fitting(height - 66, 28) : 1"
        />
        <div v-if="decision" class="tile lit pod" data-anchor="pod" data-part="pod">
          <PodChip :pod="decision.pod" />
          <span class="small second">Requests</span>
          <dl>
            <dt>CPU</dt>
            <dd class="fact">{{ decision.requests.milliCpu ? cpuText(decision.requests.milliCpu) : 'none' }}</dd>
            <dt>Memory</dt>
            <dd class="fact">{{ decision.requests.memory ? memoryText(decision.requests.memory) : 'none' }}</dd>
          </dl>
        </div>
        <div v-else class="tile missing pod">The next pod</div>
        <div class="nodes" data-part="nodes">
          <div class="headings">
            <h2 class="heading">Nodes</h2>
            <span class="heading" title="Allocatable resources, less the requests of the node’s pods">CPU, memory</span>
            <span class="heading" data-part="filter"><i class="step">2</i>Filter</span>
            <span class="last"
              ><span class="heading" data-part="score"><i class="step">3</i>Score</span
              ><span class="heading"><i class="step">4</i>Bind</span></span
            >
          </div>
          <template v-if="decision">
            <NodeVerdict
              v-for="row in rowsIn(height)"
              :key="row.node"
              :row="row"
              :decision="decision"
              :segments="segments"
              :playback="playback"
            />
            <p v-if="preFiltered" class="tile missing none">{{ preFiltered }}</p>
            <p class="legend small second">
              <span v-if="decision.nodeCount > rowsIn(height).length" class="rest">
                {{ rowsIn(height).length }} of {{ counted(decision.nodeCount, 'node') }} shown;
                {{ countText(decision.evaluated) }} examined, {{ countText(decision.feasible) }} fit
              </span>
              <span v-for="segment in segments" :key="segment.label" :title="segment.plugins.join(', ')"
                ><i :style="{ background: segment.colour }" />{{ segment.label }}</span
              >
            </p>
          </template>
          <p v-else class="tile missing none">
            Create a pod to see it tried on {{ queues ? counted(queues.cache.nodes, 'node') : 'each node' }}.
          </p>
        </div>
      </div>
    </template>
  </PictureCard>
</template>

<style scoped>
.layout {
  --columns: 112px 150px 50px minmax(0, 1fr);
  display: grid;
  grid-template-columns: 186px 150px minmax(0, 1fr);
  gap: 36px;
}
.layout .pod {
  display: grid;
  align-self: center;
  gap: 4px;
  padding: var(--space-2);
  border-radius: 14px;
}
dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 1px 4px;
}
dd {
  font-weight: 600;
  text-align: right;
}
.nodes {
  display: flex;
  flex-direction: column;
  gap: 4px;
}
.headings {
  display: grid;
  grid-template-columns: var(--columns);
  gap: var(--space-3);
  padding: 0 9px;
}
.last {
  display: flex;
  justify-content: space-between;
  padding-right: 6px;
}
.legend {
  display: flex;
  flex-wrap: wrap;
  justify-content: flex-end;
  gap: 0 var(--space-3);
}
.legend i {
  display: inline-block;
  width: 9px;
  height: 9px;
  margin-right: 4px;
  border-radius: 2px;
}
.rest {
  margin-right: auto;
}
.none {
  display: grid;
  flex: 1;
  place-items: center;
}
@container picture (max-width: 960px) {
  .layout {
    --columns: 106px 104px 46px minmax(0, 1fr);
    grid-template-columns: 136px minmax(440px, 1fr);
    grid-template-rows: auto 1fr;
    gap: 12px 20px;
  }
  .nodes {
    grid-area: 1 / 2 / 3;
  }
  .layout .pod {
    align-self: start;
    padding-block: 4px;
  }
  .layout :deep(small) {
    display: none;
  }
}
</style>
