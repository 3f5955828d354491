<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import { onResize } from '../../shared/design/on-resize.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { markOf } from '../../../main/explain/diagnosis/marks.ts'
import { windowFindings } from '../../objects/diagnosis/use-finding.ts'
import type { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import { moveFocus } from '../canvas/spatial-focus.ts'
import GraphCard from './GraphCard.vue'
import GraphLink from './GraphLink.vue'
import { layOut, shapeOf, type Shape } from './layout.ts'
import { routeLink } from './link-route.ts'
import { loadOf } from './load.ts'
import { linkKey, type Graph } from './model.ts'
import ProblemNote from './ProblemNote.vue'

/** A graph's cards and links, above its first problems. */
const props = defineProps<{ graph: Graph; snapshot: Snapshot }>()
const navigation = useNavigation()
const scroller = useTemplateRef('scroller')
const width = ref(1_000)
const height = ref(0)
onResize(
  () => [scroller.value],
  () => {
    width.value = scroller.value?.clientWidth || width.value
    height.value = scroller.value?.clientHeight ?? 0
  },
)

// Comparing the shape as text keeps status changes from running the layout again.
const shape = computed(() => JSON.stringify(shapeOf(props.graph)))
const layout = computed(() => layOut(JSON.parse(shape.value) as Shape))
const grid = computed(() => {
  const { columns } = layout.value
  const pitch = Math.floor(Math.max(138, Math.min(300, (width.value - 34) / (columns - 0.2))))
  const card = Math.floor(pitch * 0.8)
  return { pitch, card, width: (columns - 1) * pitch + card }
})

const diagnoses = computed(() => {
  const findingFor = windowFindings(props.snapshot)
  const objects = props.graph.nodes.flatMap((node) => node.objects)
  return objects.flatMap((object) => {
    const diagnosis = findingFor(object)
    return diagnosis ? [{ object, diagnosis }] : []
  })
})
const findings = computed(
  () => new Map(diagnoses.value.map(({ object, diagnosis }) => [object, markOf(object, diagnosis, props.snapshot)])),
)
const problemsMax = 3
const problems = computed(() => {
  const byCause = new Map(diagnoses.value.map(({ diagnosis }) => [diagnosis.cause, diagnosis]))
  return [...byCause.values()].slice(0, problemsMax)
})

const verbs = { traffic: 'Routes to', owns: 'Owns', scales: 'Scales', selects: 'Selects', uses: 'Uses' }
const cards = computed(() => {
  const { nodes, edges } = props.graph
  const references = new Map(nodes.map(({ id, reference }) => [id, reference]))
  return nodes
    .filter(({ id }) => layout.value.cards.has(id))
    .map((node) => ({
      node,
      ...layout.value.cards.get(node.id)!,
      target: references.get(
        node.missing
          ? (edges.find(({ to }) => to === node.id)?.from ?? edges.find(({ from }) => from === node.id)!.to)
          : node.id,
      )!,
      links: edges
        .filter(({ from }) => from === node.id)
        .map(({ type, to, broken }) => {
          const { kind, name } = references.get(to)!
          return `${verbs[type]} ${kind} ${name}${broken ? ` (broken: ${broken})` : ''}.`
        })
        .join(' '),
    }))
    .sort((a, b) => a.column - b.column || a.top - b.top)
})
const links = computed(() =>
  props.graph.edges.flatMap((edge) => {
    const [from, to] = [layout.value.cards.get(edge.from), layout.value.cards.get(edge.to)]
    const passages = layout.value.passages.get(linkKey(edge)) ?? []
    return from && to ? [{ edge, route: routeLink([from, ...passages, to], grid.value) }] : []
  }),
)
const traffic = useTraffic()
const load = computed(() => loadOf(props.graph, traffic.flows))
// An object with many links is in the middle of a tall picture.
watch(
  [scroller, width, height, layout],
  () => scroller.value?.querySelector('.centre')?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
  { flush: 'post' },
)
const hovered = ref<string>()
</script>

<template>
  <div class="linked">
    <div ref="scroller" class="scroller" @keydown.exact="moveFocus(scroller!, $event.key) && $event.preventDefault()">
      <div class="canvas" :style="{ width: `${grid.width}px`, height: `${layout.height}px` }">
        <svg overflow="visible" width="100%" height="100%" aria-hidden="true">
          <GraphLink
            v-for="link in links"
            :key="linkKey(link.edge)"
            v-bind="link"
            :load="load.get(linkKey(link.edge))"
            :opacity="hovered && hovered !== link.edge.from && hovered !== link.edge.to ? 0.3 : 1"
          />
        </svg>
        <GraphCard
          v-for="card in cards"
          :key="card.node.id"
          class="placed"
          :style="{
            translate: `${card.column * grid.pitch}px ${card.top}px`,
            width: `${grid.card}px`,
            height: `${card.height}px`,
          }"
          :node="card.node"
          :target="card.target"
          :links="card.links"
          :is-centre="card.node === graph.nodes[0]"
          :load="load"
          :diagnoses="findings"
          @pointerenter="hovered = card.node.id"
          @pointerleave="hovered = undefined"
        />
      </div>
    </div>
    <p v-if="graph.nodes.length > cards.length" class="note second">
      Showing {{ cards.length }} of {{ graph.nodes.length }} cards. Objects lists the rest.
    </p>
    <ProblemNote
      v-for="problem in problems"
      :key="unmarked(problem.cause)"
      class="note"
      :problem="problem"
      @click="navigation.selectObject(referenceTo(problem.origin))"
    />
  </div>
</template>

<style scoped>
.linked {
  display: flex;
  flex-direction: column;
  min-height: 0;
}
.scroller {
  display: flex;
  flex: 1;
  min-height: 0;
  padding: var(--space-2) 16px;
  overflow: auto;
}
.canvas {
  position: relative;
  flex: none;
  margin: auto;
}
.placed {
  position: absolute;
  top: 0;
  left: 0;
  transition:
    translate var(--motion),
    height var(--motion);
}
.note {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  gap: 2px var(--space-3);
  padding: 5px 16px;
  border-top: 1px solid var(--hairline);
  outline-offset: -2px;
}
button.note:hover {
  background: var(--depth-hover);
}
</style>
