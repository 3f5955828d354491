<script setup lang="ts">
import { computed, reactive, ref, useTemplateRef, watch } from 'vue'
import type { Application, Call } from '../../../main/explain/application/application.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { counted } from '../../../main/text/number.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { onResize } from '../../shared/design/on-resize.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { isPictureSqueezed } from '../../shared/stores/picture-room.ts'
import type { Rect } from '../canvas/geometry.ts'
import { ensureTabStop, moveFocus, setTabStop } from '../canvas/spatial-focus.ts'
import ApplicationGround from './ApplicationGround.vue'
import ApplicationLegend from './ApplicationLegend.vue'
import { draws } from './card-of.ts'
import { drawnLines } from './drawn-lines.ts'
import { hubsOf } from './hubs.ts'
import { extentOf, scrolledTo } from './line-extent.ts'
import { legendOf, linesMax } from './layout/shape.ts'
import { around, shapeOf } from './shape-of.ts'
import { useLayout } from './use-layout.ts'

/** The application in the room that it has. What is beyond that scrolls, and is counted. */
const props = defineProps<{
  application: Application
  /** `whole`, `namespaces`, `in/NAMESPACE`, or `review` for a manifest that is not applied yet. */
  scope: string
  /** The objects of a story's chapter. */
  touched?: readonly ObjectReference[] | undefined
  chosenCall?: string | undefined
}>()
const emit = defineEmits<{ open: [call: Call] }>()
const navigation = useNavigation()
const panel = usePanel()

const scroller = useTemplateRef('scroller')
const view = reactive({ x: 0, y: 0, width: 0, height: 0 })
onResize(
  () => [scroller.value],
  () => Object.assign(view, { width: scroller.value!.offsetWidth, height: scroller.value!.offsetHeight }),
)
const onScroll = (): void => void Object.assign(view, { x: scroller.value!.scrollLeft, y: scroller.value!.scrollTop })

const cards = computed(() => new Map(props.application.cards.map((card) => [card.id, card])))
const lit = computed(() => {
  const selected = navigation.selection?.type === 'object' ? [navigation.selection.reference] : []
  const references = props.touched ?? selected
  const isLit = props.application.cards.filter((card) => references.some((each) => draws(card, each)))
  return new Set(isLit.map(({ id }) => id))
})
const pointed = ref<string>()
const focus = computed(() => pointed.value ?? (lit.value.size === 1 && !props.touched ? [...lit.value][0] : undefined))

const namespace = computed(() => (props.scope.startsWith('in/') ? props.scope.slice(3).replace('*', '') : undefined))
const hubs = computed(() => hubsOf(props.application, namespace.value))
const shape = computed(() => {
  const whole = shapeOf(props.application, hubs.value)
  return namespace.value === undefined ? whole : around(whole, namespace.value)
})
const hasMoreLines = computed(
  () => shape.value.lines.length > linesMax || shape.value.lines.some(({ isBackground }) => isBackground),
)
/** A panel that opens beside the picture moves no card. One that was there first has its room. */
const holdsStill = ref(false)
watch(
  () => panel.shown !== undefined,
  (isOpen) => (holdsStill.value = isOpen),
)
watch(
  () => props.scope,
  () => (holdsStill.value = false),
)
const scrollbar = 12
const { layout, error, isArranging, rearrange, touch } = useLayout(() => {
  const namespaces = new Set(shape.value.cards.map((card) => card.namespace))
  return view.width === 0 || shape.value.cards.length === 0
    ? undefined
    : {
        scope: props.scope,
        shape: shape.value,
        room: { width: view.width - scrollbar, height: view.height },
        folded: ['whole', 'review'].includes(props.scope)
          ? undefined
          : [...namespaces].filter((each) => each !== namespace.value),
        focus: hasMoreLines.value ? focus.value : undefined,
        chosen: hasMoreLines.value ? props.chosenCall : undefined,
        holdsStill: holdsStill.value,
        isSqueezed: isPictureSqueezed.value,
      }
})
const lines = computed(() => (layout.value ? drawnLines(layout.value, props.application, cards.value) : []))

const drawnHubs = computed(() => hubs.value.filter(({ calls }) => layout.value?.cards.some(({ id }) => calls.has(id))))

/** The line whose panel is open, with its two cards. */
const chosenExtent = computed(() => layout.value && extentOf(layout.value, props.chosenCall))
/** The picture shrinks only if scrolling cannot bring that line out from under its panel. */
const scale = computed(() =>
  Math.min(
    layout.value?.arrangement.grid.scale ?? 1,
    chosenExtent.value ? Math.max(0.5, (view.width - scrollbar) / chosenExtent.value.width) : Infinity,
  ),
)
/** The legend stands under the outside, and a squeezed picture may have no room for it there. */
const hasLegendRoom = computed(() => {
  const { y = 0, height = 0 } = layout.value?.outside ?? {}
  return !isPictureSqueezed.value || (y + height) * scale.value + legendOf(shape.value).height <= view.height + 1
})
const visible = computed((): Rect => {
  const by = scale.value
  return { x: view.x / by, y: view.y / by, width: view.width / by, height: view.height / by }
})
/** The keyboard can reach the rows just out of view. */
const near = computed(() => ({ x: 0, width: Infinity, y: visible.value.y - 200, height: visible.value.height + 400 }))
const outOfView = computed(() => {
  const { x, y, width, height } = visible.value
  const isIn = (rect: Rect): boolean =>
    rect.x >= x && rect.x + rect.width * 0.7 <= x + width && rect.y >= y && rect.y + rect.height * 0.5 <= y + height
  return (layout.value?.cards ?? []).filter(({ rect }) => !isIn(rect))
})
const leftOut = computed(() => {
  const [cardCount, lineCount] = [outOfView.value.length, layout.value?.linesLeftOut ?? 0]
  const elsewhere = cards.value.size - Number(cards.value.has('outside')) - shape.value.cards.length
  return [
    cardCount > 0 && `${counted(cardCount, 'card')} out of view`,
    lineCount > 0 && `${counted(lineCount, 'line')} shown on pointing`,
    elsewhere > 0 && `${counted(elsewhere, 'card')} in other namespaces`,
  ].filter((text) => text !== false)
})

function reveal(id: string | undefined): void {
  const rect = outOfView.value.find((card) => card.id === id)?.rect
  if (!rect) return
  const [left, top] = [(rect.x + rect.width / 2) * scale.value, (rect.y + rect.height / 2) * scale.value]
  scroller.value?.scrollTo({ left: left - view.width / 2, top: top - view.height / 2 })
}
watch(
  [() => [...lit.value][0], () => view.width, () => JSON.stringify(layout.value?.arrangement.room)],
  ([id]) => reveal(id),
  {
    flush: 'post',
  },
)
watch(
  [() => JSON.stringify(chosenExtent.value), () => view.width],
  () => {
    if (!chosenExtent.value) return
    const { x, y } = scrolledTo(chosenExtent.value, visible.value)
    scroller.value?.scrollTo({ left: x * scale.value, top: y * scale.value })
  },
  { flush: 'post' },
)
watch([layout, near], () => scroller.value && ensureTabStop(scroller.value), { flush: 'post' })

function focused({ target }: FocusEvent): void {
  if ((target as HTMLElement).matches('[data-map-item]')) setTabStop(scroller.value!, target as HTMLElement)
}

defineExpose({ layout, lines, leftOut, outOfView, rearrange, reveal, touch })
</script>

<template>
  <div class="canvas" :data-arranging="isArranging">
    <div
      ref="scroller"
      class="scroller"
      role="group"
      :tabindex="scope === 'review' ? 0 : undefined"
      aria-label="Application map. Arrow keys move between items, Enter opens them."
      @scroll="onScroll"
      @keydown.exact="moveFocus(scroller!, $event.key) && $event.preventDefault()"
      @focusin="focused"
      @click.self="navigation.clear()"
    >
      <EmptyState v-if="error" title="The picture could not be laid out">{{ error.message }}</EmptyState>
      <EmptyState v-else-if="shape.cards.length === 0" :title="`Namespace ${namespace} has no workloads`" />
      <EmptyState v-else-if="!layout" title="Arranging the cards" busy />
      <ApplicationGround
        v-else
        :inert="scope === 'review'"
        :layout="layout"
        :cards="cards"
        :lines="lines"
        :near="near"
        :lit="lit"
        :focus="focus"
        :pointed="pointed"
        :hubs="hubs"
        :scale="scale"
        :chosen-call="chosenCall"
        @click.capture="$event.target !== $event.currentTarget && touch()"
        @point="pointed = $event"
        @open="emit('open', $event)"
        @click.self="navigation.clear()"
      />
    </div>
    <ApplicationLegend
      v-if="layout && view.x === 0 && scale >= 1 && hasLegendRoom"
      :system="application.system"
      :calls="application.calls"
      :hubs="drawnHubs"
    />
  </div>
</template>

<style scoped>
.canvas {
  position: relative;
  min-height: 0;
}
.scroller {
  position: absolute;
  inset: 0;
  overflow: auto;
}
</style>
