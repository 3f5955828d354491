<script setup lang="ts">
import { computed, ref } from 'vue'
import { idleRefreshMs } from '../../../preload/contract/time.ts'
import { pressesKeyOf } from '../../shared/design/keys.ts'
import { beforeMark } from '../../shared/stores/branches.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import { clockText } from '../../../main/text/time.ts'
import { isPast, viewedAt } from '../../shared/bridge/past.ts'
import { useTimeline } from './store.ts'

const lab = useLab()
const time = useTime()
const timeline = useTimeline()

interface Scale {
  readonly from: number
  readonly length: number
}

const liveScale = computed<Scale>((before) => {
  const end = Math.ceil(time.present / 1_000) * 1_000
  if (before && time.isIdle && !isPast.value && Math.abs(end - before.from - before.length) < idleRefreshMs)
    return before
  return { from: timeline.from, length: Math.max(1, end - timeline.from) }
})
/** The scale is frozen during a drag, or the thumb would slide from under the pointer. */
const frozenScale = ref<Scale>()
const scale = computed(() => frozenScale.value ?? liveScale.value)
const percent = (at: number): number => Math.min(100, Math.max(0, ((at - scale.value.from) / scale.value.length) * 100))

function seek(at: number): void {
  timeline.seek(at >= time.present ? undefined : at)
}

function onInput(event: Event): void {
  const share = (event.target as HTMLInputElement).valueAsNumber / 100
  seek(share === 1 ? Infinity : scale.value.from + share * scale.value.length)
}

const keySeconds: Record<string, number> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -60,
  PageUp: 60,
  Escape: Infinity,
}

function onKey(event: KeyboardEvent): void {
  const seconds = keySeconds[event.key]
  if (seconds) seek(time.now + seconds * 1_000)
  else if (pressesKeyOf('time.previous', event)) timeline.step('previous')
  else if (pressesKeyOf('time.next', event)) timeline.step('next')
  else return
  event.preventDefault()
}
</script>

<template>
  <div class="timeline" :class="{ past: isPast }">
    <input
      type="range"
      step="any"
      aria-label="Timeline"
      title="Drag to look back"
      :value="viewedAt === undefined ? 100 : percent(viewedAt)"
      :aria-valuetext="viewedAt === undefined ? 'Now' : clockText(viewedAt)"
      :disabled="!lab.connected"
      @input="onInput"
      @keydown.exact="onKey"
      @pointerdown="frozenScale = scale"
      @pointerup="frozenScale = undefined"
      @pointercancel="frozenScale = undefined"
      @blur="frozenScale = undefined"
    />
    <!-- Lately has the same commands and faults, for the keyboard and screen readers. -->
    <div class="marks" aria-hidden="true">
      <span
        v-for="(mark, index) in timeline.marks"
        :key="index"
        :class="mark.type"
        :style="{ left: `${percent(mark.time)}%` }"
        :title="`${clockText(mark.time)} ${mark.text}`"
        @click="timeline.seek(mark.time, mark.text, { type: mark.type, before: beforeMark(mark) })"
      />
    </div>
  </div>
</template>

<style scoped>
.timeline {
  --thumb: var(--accent);
  position: relative;
  flex: 1;
  min-width: 80px;
}
.past {
  --thumb: var(--state-pending);
}
input {
  display: block;
  width: 100%;
  height: 24px;
  margin: 0;
  border-radius: var(--radius);
  background: linear-gradient(var(--hairline-strong) 0 0) center / 100% 3px no-repeat;
  cursor: pointer;
  appearance: none;
}
input::-webkit-slider-thumb {
  width: 12px;
  height: 12px;
  border-radius: 50%;
  background: var(--thumb);
  appearance: none;
}
input::-moz-range-thumb {
  width: 12px;
  height: 12px;
  border: 0;
  background: var(--thumb);
}
.marks {
  position: absolute;
  inset: -7px 6px auto;
}
.marks span {
  position: absolute;
  display: grid;
  place-items: center;
  width: 10px;
  height: 14px;
  cursor: pointer;
  transform: translateX(-50%);
}
.command::before {
  width: 3px;
  height: 9px;
  background: var(--accent);
  content: '';
}
.fault::before {
  width: 10px;
  height: 9px;
  background: var(--danger);
  clip-path: polygon(0 0, 100% 0, 50% 100%);
  content: '';
}
</style>
