<script setup lang="ts">
import { Check, X } from '@lucide/vue'
import { computed } from 'vue'
import type { Node, Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { counted } from '../../../main/text/number.ts'
import { fillOf, type NodeFill } from '../../shared/api/node-fill.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { memoryText } from '../../shared/format/resources.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import CountButton from '../now/CountButton.vue'
import { groupOf } from '../now/counts.ts'
import MeterBar from '../picture/MeterBar.vue'
import NodeName from '../picture/NodeName.vue'
import PodChip from '../picture/PodChip.vue'
import { millicoreText } from './node-rows.ts'
import { describePlacement, type PlacementFigures } from './placement-figures.ts'
import { isUsersPod, nodeBarrier } from './standing.ts'

/** The nodes as they stand: their free room, whether they take new pods, and the pods that they have. */
const props = defineProps<{
  max: number
  width: number
  height: number
  /** The last minute's placements by node, if they are known. */
  placed: PlacementFigures['byNode']
  hasWires: boolean
}>()
const cluster = useCluster()
const resources = [
  { name: 'CPU', key: 'cpu', text: millicoreText },
  { name: 'Memory', key: 'memory', text: memoryText },
] as const
const podsOn = ({ metadata }: Node): Pod[] => (cluster.podsByNode.get(metadata.name!) ?? []) as Pod[]
const byName = new Intl.Collator('en', { numeric: true })
const nodes = computed(() => (cluster.nodes as Node[]).toSorted((a, b) => byName.compare(keyOf(a), keyOf(b))))
/** The nodes with the user's pods come first for a place. */
const shown = computed(() => {
  const used = nodes.value.filter((node) => podsOn(node).some(isUsersPod))
  const kept = new Set([...new Set([...used, ...nodes.value])].slice(0, props.max))
  return nodes.value.filter((node) => kept.has(node))
})
const rest = computed(() => nodes.value.filter((node) => !shown.value.includes(node)).map(keyOf))

const metersOf = ({ requested, allocatable }: NodeFill) =>
  resources.map(({ name, key, text }) => {
    const [used, total] = [requested[key], allocatable[key]]
    const label = `${name} requests: ${text(used)} of ${text(total)}`
    return { name, free: text(Math.max(0, total - used)), bar: { label, used, total } }
  })
const isNarrow = computed(() => props.width < 720)
/** Where a pod's name would not be readable, the pods are only counted. */
const podColumns = computed(() => Math.max(0, Math.floor((props.width - (isNarrow.value ? 440 : 540)) / 170)))
/** The places for pods in a node's row. The last one counts the rest. */
const podsMax = computed(() => {
  const lines = Math.floor(((props.height - 60) / shown.value.length - 8) / 26)
  return Math.max(0, podColumns.value * Math.min(3, Math.max(1, lines)) - 1)
})
const rows = computed(() =>
  shown.value.map((node) => {
    const fill = fillOf(node, podsOn(node))
    const own = fill.pods.filter(isUsersPod).map(keyOf)
    const systemCount = fill.pods.length - own.length
    return { name: keyOf(node), meters: metersOf(fill), barrier: nodeBarrier(node), own, systemCount }
  }),
)
</script>

<template>
  <div
    class="standing-nodes"
    :class="{ narrow: isNarrow, counted: placed, nameless: podColumns === 0 }"
    data-part="nodes"
  >
    <div class="row headings">
      <h2 class="heading">Nodes</h2>
      <span class="heading" title="Allocatable resources, less the requests of the node’s pods"
        >Free room <small v-if="!isNarrow">after pods’ requests</small></span
      >
      <span v-if="placed" class="heading" title="Pods that it placed here in the counted minute">Placed</span>
      <span class="heading">Pods</span>
    </div>
    <div
      v-for="row in rows"
      :key="row.name"
      class="tile row node"
      role="group"
      :aria-label="`Node ${row.name}`"
      :data-anchor="hasWires ? `node ${row.name}` : undefined"
    >
      <div>
        <NodeName :name="row.name" />
        <p class="barrier second" :title="row.barrier" data-part="filter">
          <component :is="row.barrier ? X : Check" :size="14" :class="{ open: !row.barrier }" />
          <span class="clip">{{ row.barrier || 'Open to new pods' }}</span>
        </p>
      </div>
      <div class="meters">
        <template v-for="meter in row.meters" :key="meter.name">
          <span class="second">{{ meter.name }}</span>
          <MeterBar v-bind="meter.bar" />
          <span class="free"
            ><span class="fact">{{ meter.free }}</span> free</span
          >
        </template>
      </div>
      <CountButton
        v-if="placed"
        :group="placed.get(row.name) ?? groupOf([])"
        :label="`Pods placed on ${row.name}`"
        :describe="describePlacement"
      />
      <div class="pods" :style="{ '--pod-columns': Math.max(1, podColumns) }">
        <PodChip v-for="pod in row.own.slice(0, podsMax)" :key="pod" :pod="pod" />
        <MoreItems
          :count="row.own.length - podsMax"
          :label="`Other pods on ${row.name}`"
          :text="podsMax > 0 ? undefined : `${row.own.length} of your pods`"
        >
          <PodChip v-for="pod in row.own.slice(podsMax)" :key="pod" :pod="pod" />
          <span class="second">{{ counted(row.systemCount, 'system pod') }}</span>
        </MoreItems>
        <span v-if="row.own.length <= podsMax" class="third">{{ counted(row.systemCount, 'system pod') }}</span>
      </div>
    </div>
    <p v-if="rows.length === 0" class="tile missing node">No node has registered.</p>
    <MoreItems :count="rest.length" label="Other nodes">
      <NodeName v-for="name in rest" :key="name" :name="name" />
    </MoreItems>
  </div>
</template>

<style scoped>
.standing-nodes {
  display: flex;
  flex-direction: column;
  gap: 4px;
}
.row {
  display: grid;
  grid-template-columns: minmax(120px, 190px) 220px var(--placed,) minmax(100px, 1fr);
  align-items: center;
  gap: var(--space-4);
}
.row > * {
  min-width: 0;
}
.headings {
  padding: 0 9px;
}
.picture .node {
  flex: 1 0 auto;
  max-height: 110px;
  padding-block: 1px;
}
.barrier {
  display: flex;
  align-items: center;
  gap: 6px;
  line-height: 15px;
}
.barrier svg {
  flex: none;
}
.open {
  color: var(--state-running);
}
.meters {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr) 82px;
  align-items: center;
  gap: 0 6px;
  white-space: nowrap;
}
.pods {
  display: grid;
  grid-template-columns: repeat(var(--pod-columns), minmax(0, 1fr));
  place-items: center start;
  gap: 2px 6px;
  white-space: nowrap;
}
.counted {
  --placed: 46px;
}
.narrow .row {
  grid-template-columns: minmax(96px, 1.1fr) minmax(176px, 1.2fr) var(--placed,) minmax(100px, 1fr);
  gap: var(--space-2);
}
.narrow.nameless .row {
  grid-template-columns: minmax(96px, 1fr) minmax(176px, 1fr) var(--placed,) 100px;
}
</style>
