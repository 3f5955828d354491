<script setup lang="ts">
import { ref } from 'vue'

/** A divider that resizes the panel on its `side`, by dragging or with the arrow keys. */
const props = defineProps<{ label: string; side: 'left' | 'right' | 'bottom'; min: number; max: number }>()
const size = defineModel<number>({ required: true })
const dragging = ref(false)

/** A click moves the pointer a little, and must not count as a chosen size. */
const dragMinPx = 3
const growKeys = { left: 'ArrowRight', right: 'ArrowLeft', bottom: 'ArrowUp' }
const shrinkKeys = { left: 'ArrowLeft', right: 'ArrowRight', bottom: 'ArrowDown' }
/** The pointer coordinate, signed so that it increases as the panel grows. */
const positionOf = ({ clientX, clientY }: PointerEvent): number =>
  ({ left: clientX, right: -clientX, bottom: -clientY })[props.side]
const clamp = (value: number): number => Math.round(Math.min(props.max, Math.max(props.min, value)))

function start(event: PointerEvent): void {
  const from = positionOf(event)
  const before = size.value
  const target = event.currentTarget as HTMLElement
  target.setPointerCapture(event.pointerId)
  dragging.value = true
  let hasMoved = false
  const move = (moved: PointerEvent): void => {
    hasMoved ||= Math.abs(positionOf(moved) - from) >= dragMinPx
    if (hasMoved) size.value = clamp(before + positionOf(moved) - from)
  }
  const stop = (): void => {
    dragging.value = false
    target.removeEventListener('pointermove', move)
  }
  target.addEventListener('pointermove', move)
  target.addEventListener('lostpointercapture', stop, { once: true })
}

function nudge(event: KeyboardEvent): void {
  const grow = growKeys[props.side]
  const shrink = shrinkKeys[props.side]
  if (event.key !== grow && event.key !== shrink) return
  event.preventDefault()
  size.value = clamp(size.value + (event.key === grow ? 16 : -16))
}
</script>

<template>
  <div
    class="splitter"
    :class="[side, { dragging }]"
    role="separator"
    tabindex="0"
    :aria-label="label"
    :aria-orientation="side === 'bottom' ? 'horizontal' : 'vertical'"
    :aria-valuenow="size"
    :aria-valuemin="min"
    :aria-valuemax="max"
    @pointerdown.prevent="start"
    @keydown="nudge"
  />
</template>

<style scoped>
.splitter {
  position: absolute;
  z-index: 5;
  background: var(--hairline);
  touch-action: none;
}
.splitter::after {
  content: '';
  position: absolute;
  inset: -3px;
}
.left {
  inset: 0 0 0 auto;
}
.right {
  inset: 0 auto 0 0;
}
.left,
.right {
  width: 1px;
  cursor: col-resize;
}
.bottom {
  inset: 0 0 auto;
  height: 1px;
  cursor: row-resize;
}
.splitter:hover,
.dragging {
  background: var(--accent);
}
</style>
