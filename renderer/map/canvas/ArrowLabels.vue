<script setup lang="ts">
import { onBeforeUnmount, onMounted, shallowRef, useTemplateRef, watch } from 'vue'
import { textWidth } from '../../../main/explain/story/storyboard/text-width.ts'
import { placeLabels, type ArrowLabel } from './arrow-labels.ts'
import { place, squareAround, type Rect } from './geometry.ts'
import type { MapLayout } from './layout.ts'
import type { Route } from './route.ts'
import type { Wire } from './wiring.ts'

/** The words of the lit arrows. It measures the map's other words, which CSS has placed. */
const props = defineProps<{
  arrows: readonly { readonly route: Route; readonly text: string }[]
  wires: readonly Wire[]
  layout: MapLayout
}>()
const layer = useTemplateRef('layer')
const labels = shallowRef<readonly ArrowLabel[]>([])

function wordsOn(ground: HTMLElement): Rect[] {
  const origin = ground.getBoundingClientRect()
  const scale = origin.width / props.layout.width
  const texts = document.createTreeWalker(ground, NodeFilter.SHOW_TEXT)
  const range = new Range()
  const words: Rect[] = []
  while (texts.nextNode()) {
    if (layer.value!.contains(texts.currentNode)) continue
    range.selectNodeContents(texts.currentNode)
    for (const { x, y, width, height } of range.getClientRects())
      words.push({ x: (x - origin.x) / scale, y: (y - origin.y) / scale, width: width / scale, height: height / scale })
  }
  return words
}

function update(): void {
  const { arrows, wires, layout } = props
  const parts = [
    ...layout.bodies.map(squareAround),
    ...layout.machines.flatMap(({ agents }) => agents.map(({ rect }) => rect)),
  ]
  labels.value = placeLabels(
    arrows.map((arrow) => ({ ...arrow, width: textWidth(arrow.text) + 10 })),
    // The pods' own wires are hidden unless they are lit.
    wires.flatMap(({ role, route }) => (role === 'pod' || role === 'probe' ? [] : route)),
    [...parts, ...wordsOn(layer.value!.parentElement!)],
    layout,
  )
}

// The cluster of a chapter arrives after its arrows.
const changes = new MutationObserver((all) => all.every(({ target }) => layer.value?.contains(target)) || update())
onMounted(() => {
  update()
  changes.observe(layer.value!.parentElement!, { subtree: true, childList: true, characterData: true })
})
onBeforeUnmount(() => changes.disconnect())
watch(() => [props.arrows, props.wires, props.layout], update, { flush: 'post' })
</script>

<template>
  <div ref="layer" aria-hidden="true">
    <svg class="stems">
      <g v-for="{ text, stem: [from, to] } in labels" :key="text">
        <line :x1="from.x" :y1="from.y" :x2="to.x" :y2="to.y" />
        <circle :cx="from.x" :cy="from.y" r="2.5" />
      </g>
    </svg>
    <span v-for="label in labels" :key="label.text" class="arrow-label" :style="place(label)">{{ label.text }}</span>
  </div>
</template>

<style scoped>
.stems {
  position: absolute;
  z-index: 3;
  width: 100%;
  height: 100%;
  fill: var(--accent);
  pointer-events: none;
  stroke: var(--accent);
}
.arrow-label {
  position: absolute;
  z-index: 3;
  border-radius: 4px;
  box-shadow: 0 0 0 1px var(--accent);
  background: var(--depth-0);
  color: var(--accent-text);
  font-size: 13px;
  line-height: 20px;
  text-align: center;
  white-space: nowrap;
}
</style>
