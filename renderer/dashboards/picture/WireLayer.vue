<script setup lang="ts">
import { useEventListener, useMutationObserver } from '@vueuse/core'
import { computed, onBeforeUnmount, shallowRef, useTemplateRef, watch } from 'vue'
import { onResize } from '../../shared/design/on-resize.ts'
import { wireShape, type Box, type Wire, type WireShape } from './wire.ts'

/** Draws wires between the anchors in its parent, so that CSS can lay a picture out. */
const props = defineProps<{ wires: readonly Wire[] }>()
const layer = useTemplateRef('layer')
const drawn = shallowRef<readonly (Wire & WireShape)[]>([])
let frame = 0

function measure(): void {
  frame = 0
  if (!layer.value) return
  const { x, y, width } = layer.value.getBoundingClientRect()
  // A large view zooms the picture.
  const zoom = width / layer.value.clientWidth || 1
  const elements = layer.value.parentElement!.querySelectorAll<HTMLElement>('[data-anchor]')
  const anchors = new Map([...elements].map((element) => [element.dataset['anchor'], element]))
  const isLimited = layer.value.closest('[data-shown]') !== null
  const boxOf = (name: string): Box | undefined => {
    const anchor = anchors.get(name)
    const box = anchor?.getBoundingClientRect()
    if (!anchor || !box || box.width + box.height === 0) return undefined
    // A lesson has left it out.
    if (isLimited && getComputedStyle(anchor).visibility === 'hidden') return undefined
    return {
      left: (box.left - x) / zoom,
      right: (box.right - x) / zoom,
      top: (box.top - y) / zoom,
      bottom: (box.bottom - y) / zoom,
    }
  }
  drawn.value = props.wires.flatMap((wire) => {
    const [from, to] = [boxOf(wire.from), boxOf(wire.to)]
    return from && to ? { ...wire, ...wireShape(from, to, wire.straight, wire.vertical) } : []
  })
}

const schedule = (): void => void (frame ||= requestAnimationFrame(measure))
const parent = computed(() => layer.value?.parentElement)
onResize(() => [parent.value], measure)
const onMutations = (records: MutationRecord[]): void => {
  if (records.some(({ target }) => !layer.value?.contains(target))) schedule()
}
const attributeFilter = ['data-anchor', 'data-shown', 'class']
useMutationObserver(parent, onMutations, { subtree: true, childList: true, attributeFilter })
useEventListener(parent, 'scroll', schedule, { capture: true, passive: true })
watch(() => JSON.stringify(props.wires), schedule)
onBeforeUnmount(() => cancelAnimationFrame(frame))
</script>

<template>
  <div ref="layer" class="wires" aria-hidden="true">
    <svg>
      <g v-for="wire in drawn" :key="`${wire.from} ${wire.to}`" :class="wire.tone ?? 'quiet'">
        <path class="line" :d="wire.line" :stroke-width="wire.width" />
        <path v-if="!wire.plain" :d="wire.head" />
        <circle v-if="wire.travelling" r="4.5" :style="{ offsetPath: `path('${wire.line}')` }" />
      </g>
    </svg>
  </div>
</template>

<style scoped>
.wires,
svg {
  position: absolute;
  inset: 0;
  z-index: -1;
  width: 100%;
  height: 100%;
  pointer-events: none;
}
g {
  color: var(--hairline-strong);
  fill: currentColor;
  stroke-width: 1.25;
}
.line {
  fill: none;
  stroke: currentColor;
}
.accent {
  color: var(--accent);
  stroke-width: 2;
}
.flow {
  color: var(--traffic-user);
  opacity: 0.5;
}
.failed {
  color: var(--state-failed);
  stroke-width: 1.5;
}
.failed,
.missing {
  stroke-dasharray: 4 4;
}
circle {
  offset-distance: 100%;
  animation: travel calc(var(--motion) * 8) ease-in-out;
}
@keyframes travel {
  from {
    offset-distance: 0%;
  }
}
</style>
