<script setup lang="ts">
import { computed, toRaw } from 'vue'
import type { Node, Pod } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useLists } from '../../parts/use-lists.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import FirstFew from '../frame/FirstFew.vue'
import { fillOf, requestsOf, type NodeFill } from '../../../shared/api/node-fill.ts'
import NodeCard from './NodeCard.vue'
import { capacityVerdict } from './verdicts.ts'

/** All nodes side by side, seen from one of them or from a pod that waits for one. */
const props = defineProps<{ object: ApiObject }>()
const cluster = useCluster()
const { reader, loading, gaps } = useLists()
const shownMax = 12
const wanted = computed(() => (props.object.kind === 'Pod' ? requestsOf(toRaw(props.object) as Pod) : undefined))
const isOwn = ({ node }: NodeFill): boolean => node.metadata.uid === props.object.metadata.uid
const fills = computed(() => {
  const nodes = ((reader.listOf('Pod') && reader.listOf('Node')) ?? []) as readonly Node[]
  const all = nodes.map((node) => fillOf(node, (cluster.podsByNode.get(node.metadata.name) ?? []) as readonly Pod[]))
  // A few nodes keep their places. Of many, a waiting pod needs the emptiest, and otherwise the fullest matter.
  const order = all.length <= shownMax ? 0 : wanted.value ? -1 : 1
  return all.sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)) || order * (b.fullness - a.fullness))
})
const verdict = computed(() => {
  if (fills.value.length > 0) return capacityVerdict(fills.value, fills.value.find(isOwn), wanted.value)
  return gaps.value.length > 0 ? 'The nodes and their pods could not be read.' : 'The cluster has no nodes.'
})
</script>

<template>
  <AnswerFrame :verdict="verdict" :loading="loading" :gaps="gaps">
    <FirstFew v-slot="{ shown }" :items="fills" :count="shownMax">
      <ul class="cards" aria-label="Nodes">
        <NodeCard
          v-for="fill in shown"
          :key="fill.node.metadata.name"
          :class="{ lit: isOwn(fill) }"
          :fill="fill"
          :wanted="wanted"
        />
      </ul>
    </FirstFew>
    <p v-if="fills.length" class="third">
      The scheduler counts requests, not usage. Each colour is a workload, and system pods are grey.
      {{ wanted ? 'Stripes show what this pod requests.' : '' }}
    </p>
  </AnswerFrame>
</template>

<style scoped>
.cards {
  --card-width: 200px;
}
</style>
