<script setup lang="ts">
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { SpanView } from '../../../preload/contract/observe.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { componentTitles } from '../canvas/model.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { counted } from '../../../main/text/number.ts'
import { requestText } from '../../shared/format/request.ts'
import { clockText, durationText } from '../../../main/text/time.ts'
import { processOf, rangeOf, spanRows, timeScale, withoutRoutine, type TimeRange } from './span-tree.ts'

/** Shows a trace as a span tree beside a waterfall chart. */
const props = defineProps<{ rootId: number; highlight: number }>()
const navigation = useNavigation()
const { value: spans, ended } = useLatest('observe.trace', () => ({ rootId: props.rootId }))

const rowHeight = 24
const overscan = 10
const folded = ref<ReadonlySet<number>>(new Set())
const chosen = shallowRef<SpanView>()
const lane = useTemplateRef('lane')
/** Suppresses selection by the click that ends a drag. */
let dragged = false
const scrollTop = ref(0)
const viewHeight = ref(800)

const showAll = ref(false)
const listed = computed(() =>
  showAll.value ? (spans.value ?? []) : withoutRoutine(spans.value ?? [], props.highlight),
)
const rows = computed(() => spanRows(listed.value, folded.value))
const whole = computed(() => rangeOf(spans.value ?? []))
/** The zoomed time range. Undefined shows the whole trace as it grows. */
const zoomed = shallowRef<TimeRange>()
const range = computed(() => zoomed.value ?? whole.value)
/** The range being dragged, as fractions (0 to 1) of the lanes' width. */
const dragging = shallowRef<{ readonly from: number; readonly to: number }>()
const scale = computed(() => timeScale(listed.value, range.value))
const shown = computed(() => {
  const first = Math.max(0, Math.floor(scrollTop.value / rowHeight) - overscan)
  return rows.value
    .slice(first, first + Math.ceil(viewHeight.value / rowHeight) + 2 * overscan)
    .map((row, index) => ({ ...row, top: (first + index) * rowHeight }))
})
const machines = computed(
  () => new Set((spans.value ?? []).map((span) => span.where.split('@')[1]).filter((name) => name !== 'outside')).size,
)

watch(useTemplateRef('scroller'), (element) => {
  const index = rows.value.findIndex(({ span }) => span.id === props.highlight)
  if (element) element.scrollTop = index * rowHeight - element.clientHeight / 2
})

const colours: Readonly<Record<string, string>> = {
  'kube-apiserver': 'var(--accent)',
  etcd: 'var(--traffic-storage)',
  'kube-scheduler': 'var(--traffic-read)',
  'kube-controller-manager': 'var(--traffic-write)',
  kubelet: 'var(--traffic-watch)',
  containerd: 'var(--traffic-node)',
  crio: 'var(--traffic-node)',
  dockerd: 'var(--traffic-node)',
}
const colourOf = (span: SpanView): string => colours[processOf(span.where)] ?? 'var(--text-third)'
const percent = (at: number): number => scale.value.position(at) * 100

function bar(span: SpanView) {
  const left = Math.max(-1, percent(span.start))
  return {
    left: `${left}%`,
    width: `max(3px, ${Math.min(101, percent(span.end ?? whole.value.to)) - left}%)`,
    background: colourOf(span),
  }
}
const inSight = (span: SpanView): boolean => percent(span.start) <= 100 && percent(span.end ?? whole.value.to) >= 0
/** Places the label after the bar if it fits, otherwise before it, otherwise inside it. */
function labelPlace(span: SpanView) {
  const start = Math.max(0, percent(span.start))
  const end = Math.min(100, percent(span.end ?? whole.value.to))
  if (end < 76) return { inside: false, style: { left: `calc(${end}% + 6px)` } }
  if (start > 25) return { inside: false, style: { right: `calc(${100 - start}% + 6px)` } }
  return { inside: true, style: { right: `calc(${100 - end}% + 6px)` } }
}
/** The mouse position as a fraction (0 to 1) of the lanes' width, excluding the name column. */
function alongLanes(event: MouseEvent): number {
  const lanes = lane.value!.getBoundingClientRect()
  return (event.clientX - lanes.left) / lanes.width
}
function dragFrom(event: PointerEvent): void {
  const begun = alongLanes(event)
  if (event.button !== 0 || begun < -0.02 || begun > 1.05) return
  const at = Math.min(1, Math.max(0, begun))
  dragged = false
  const element = event.currentTarget as HTMLElement
  const move = (moved: PointerEvent): void => {
    const to = Math.min(1, Math.max(0, alongLanes(moved)))
    if (Math.abs(to - at) > 0.01 || dragging.value) dragging.value = { from: Math.min(at, to), to: Math.max(at, to) }
  }
  const finish = (): void => {
    element.removeEventListener('pointermove', move)
    window.removeEventListener('pointerup', finish)
    const part = dragging.value
    dragging.value = undefined
    dragged = part !== undefined
    if (!part || part.to - part.from < 0.005) return
    zoomed.value = { from: scale.value.time(part.from), to: scale.value.time(part.to) }
  }
  element.addEventListener('pointermove', move)
  window.addEventListener('pointerup', finish)
}
function choose(span: SpanView): void {
  if (!dragged) chosen.value = span
  dragged = false
}
function fold(id: number): void {
  const next = new Set(folded.value)
  if (!next.delete(id)) next.add(id)
  folded.value = next
}
function onScroll(event: Event): void {
  const element = event.target as HTMLElement
  scrollTop.value = element.scrollTop
  viewHeight.value = element.clientHeight
}
</script>

<template>
  <section class="trace" aria-label="Trace">
    <EmptyState v-if="ended && !spans" title="This trace has expired">The lab keeps only its newest traces.</EmptyState>
    <EmptyState v-else-if="!spans" title="Reading the trace" busy />
    <template v-else>
      <header>
        <p class="second">
          {{ listed.length }} of {{ counted(spans.length, 'span') }} on {{ counted(machines, 'machine') }} in
          {{ durationText(whole.to - whole.from) }}, from {{ clockText(whole.from, 3) }}
        </p>
        <button v-if="zoomed" class="button" title="Or double-click the bars" @click="zoomed = undefined">
          Reset zoom
        </button>
        <label class="second"><input v-model="showAll" type="checkbox" />Include reads, etcd calls and Events</label>
      </header>
      <div class="scale label">
        <span class="note">Long waits are compressed. Drag over the bars to zoom.</span
        ><span ref="lane" class="marks"
          ><i v-for="mark in [0, 0.25, 0.5, 0.75]" :key="mark" :style="{ left: `${mark * 100}%` }">{{
            durationText(scale.time(mark) - whole.from)
          }}</i></span
        >
      </div>
      <div
        ref="scroller"
        class="scroll"
        :class="{ dragging }"
        @scroll.passive="onScroll"
        @pointerdown="dragFrom"
        @dblclick="zoomed = undefined"
      >
        <div class="rows" role="tree" aria-label="Steps" :style="{ height: `${rows.length * rowHeight}px` }">
          <div
            v-for="row in shown"
            :key="row.span.id"
            class="row"
            role="treeitem"
            tabindex="0"
            :aria-level="row.depth + 1"
            :aria-expanded="row.children ? !row.folded : undefined"
            :class="{ chosen: row.span.id === chosen?.id || (!chosen && row.span.id === highlight) }"
            :style="{ transform: `translateY(${row.top}px)` }"
            @click="choose(row.span)"
            @keydown.enter="chosen = row.span"
            @keydown.left.prevent="row.children && !row.folded && fold(row.span.id)"
            @keydown.right.prevent="row.folded && fold(row.span.id)"
          >
            <span class="what" :style="{ paddingLeft: `${Math.min(row.depth, 12) * 7}px` }">
              <button
                v-if="row.children"
                class="fold"
                tabindex="-1"
                :aria-label="row.folded ? 'Expand' : 'Collapse'"
                @click.stop="fold(row.span.id)"
              >
                {{ row.folded ? '▸' : '▾' }}
              </button>
              <span v-else class="fold" />
              <span class="dot" :style="{ background: colourOf(row.span) }" />
              <span class="fact clip" :title="row.span.name" :class="{ bad: row.span.attributes['error'] }">{{
                requestText(row.span.name).replace(/ in default$/, '')
              }}</span>
              <span class="third clip where" :title="row.span.where">{{
                componentTitles[processOf(row.span.where)] ?? processOf(row.span.where)
              }}</span>
            </span>
            <span class="lane"
              ><template v-if="inSight(row.span)"
                ><i :class="{ open: row.span.end === undefined }" :style="bar(row.span)" /><em
                  class="fact"
                  :class="labelPlace(row.span).inside ? 'inside' : 'third'"
                  :style="labelPlace(row.span).style"
                  >{{ row.span.end === undefined ? 'running' : durationText(row.span.end - row.span.start) }}</em
                ></template
              ></span
            >
          </div>
        </div>
      </div>
      <div v-if="dragging" class="scale part" aria-hidden="true">
        <span /><span class="marks"
          ><b :style="{ left: `${dragging.from * 100}%`, width: `${(dragging.to - dragging.from) * 100}%` }"
        /></span>
      </div>
      <footer v-if="chosen" class="selectable">
        <p>
          <strong class="fact">{{ chosen.name }}</strong>
        </p>
        <p class="second">
          at {{ clockText(chosen.start, 3) }} by
          <button class="link fact" @click="navigation.selectProcess(chosen.where)">{{ chosen.where }}</button>,
          {{ durationText(chosen.start - whole.from) }} after the start
        </p>
        <p class="fact facts">
          <span v-for="(value, key) in chosen.attributes" :key="key"
            ><span class="third">{{ key }}=</span>{{ value }}</span
          >
        </p>
      </footer>
    </template>
  </section>
</template>

<style scoped>
.trace {
  position: relative;
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: hidden;
}
header {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: space-between;
  gap: 10px;
  min-height: 38px;
  padding: 8px var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
.scale,
.row {
  display: grid;
  grid-template-columns: minmax(180px, min(63%, 720px)) minmax(0, 1fr);
  gap: 10px;
  padding-right: 16px;
}
.scale {
  flex: none;
  height: 22px;
  border-bottom: 1px solid var(--hairline);
}
.marks,
.lane {
  position: relative;
}
.lane {
  overflow: hidden;
  cursor: crosshair;
}
.part {
  position: absolute;
  inset: 39px 0 0;
  width: 100%;
  height: auto;
  border: 0;
  pointer-events: none;
}
.part b {
  position: absolute;
  inset: 0 auto;
  border: solid var(--accent);
  border-width: 0 1px;
  background: color-mix(in srgb, var(--accent) 14%, transparent);
}
.dragging {
  user-select: none;
}
.marks i {
  position: absolute;
  padding-left: 4px;
  border-left: 1px solid var(--hairline-strong);
  font-style: normal;
  line-height: 22px;
  white-space: nowrap;
}
.note {
  padding-left: 12px;
  line-height: 22px;
  overflow: hidden;
}
header label {
  display: flex;
  flex: none;
  align-items: center;
  accent-color: var(--accent);
}
.scroll {
  flex: 1;
  min-height: 0;
  overflow: hidden auto;
}
.rows {
  position: relative;
}
.row {
  position: absolute;
  top: 0;
  left: 0;
  width: 100%;
  height: 24px;
}
.row:hover {
  background: var(--depth-hover);
}
.row:focus-visible {
  outline-offset: -2px;
}
.chosen {
  background: var(--depth-chosen);
}
.what {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
  margin-left: 6px;
}
.what .where {
  flex: none;
  margin-left: auto;
}
.fold {
  flex: none;
  width: 12px;
  color: var(--text-third);
}
.dot {
  flex: none;
  width: 7px;
  height: 7px;
  border-radius: 2px;
}
.bad {
  color: var(--danger);
}
.lane i {
  position: absolute;
  top: 5px;
  height: 14px;
  border-radius: 3px;
}
.lane i.open {
  opacity: 0.5;
}
.lane em {
  position: absolute;
  font-style: normal;
  line-height: 24px;
  white-space: nowrap;
}
.lane .inside {
  color: var(--on-accent);
  font-weight: 600;
}
footer {
  flex: none;
  max-height: 130px;
  padding: 8px var(--space-3);
  border-top: 1px solid var(--hairline);
  overflow: auto;
}
.link {
  color: var(--accent-text);
}
.facts {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 14px;
}
</style>
