import { computed, nextTick, onBeforeUnmount, onMounted, ref, shallowRef, watch, watchEffect, type Ref } from 'vue'
import { liveMs } from '../../../preload/contract/eventful.ts'
import type { MessageFlow } from '../../../preload/contract/observe.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { usePageHidden } from '../../shared/bridge/page-hidden.ts'
import { useActivity } from '../../shared/stores/activity.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTime } from '../../shared/stores/time.ts'
import { trafficGroups, type TrafficGroup } from '../../shared/stores/traffic-groups.ts'
import { FlowPainter } from './flow-painter.ts'
import { LoadPainter } from './load-painter.ts'
import type { LoadLink } from './load.ts'
import type { Route } from './route.ts'
import { RoutineTraffic } from './routine-traffic.ts'

export interface PaintedMap {
  /** The part that is on screen. Its height is 0 while the map is covered. */
  readonly view: { readonly x: number; readonly y: number; readonly width: number; readonly height: number }
  readonly scale: () => number
  /** Its identity changes when boxes move. */
  readonly layout: () => unknown
  readonly route: (flow: MessageFlow) => Route | undefined
  readonly links: () => readonly LoadLink[]
  readonly hidden: () => ReadonlySet<TrafficGroup>
  /** False while a story's step is drawn instead. */
  readonly isLive: () => boolean
}

type Canvas = Readonly<Ref<HTMLCanvasElement | null>>

/** Draws the cluster's messages and requests. Returns a function that asks for each message separately. */
export function useFlowPainter(messages: Canvas, requests: Canvas, map: PaintedMap): () => void {
  const settings = useSettings()
  const time = useTime()
  const pageHidden = usePageHidden()
  const routine = new RoutineTraffic()
  const isPointedAt = ref(false)
  let pointerTimer: ReturnType<typeof setTimeout> | undefined
  // A user who pauses or slows the clock wants to see each message.
  const wantsRoutine = (): boolean => isPointedAt.value || time.paused || (time.speed > 0 && time.speed < 1)
  const activity = useActivity(wantsRoutine)
  let painter: FlowPainter | undefined
  let loadPainter: LoadPainter | undefined
  const colours = shallowRef<Record<string, string>>({})
  const view = computed(() => ({ ...map.view, scale: map.scale() }))

  function readColours(): void {
    const style = getComputedStyle(document.documentElement)
    const read = (name: string): string => style.getPropertyValue(`--${name}`).trim()
    colours.value = {
      ...Object.fromEntries(trafficGroups.map(({ group }) => [group, read(`traffic-${group}`)])),
      failed: read('danger'),
    }
  }

  onMounted(() => {
    readColours()
    painter = new FlowPainter(messages.value!, {
      route: map.route,
      colour: (group) => colours.value[group] ?? '#888',
      hidden: (group) => map.hidden().has(group),
    })
    painter.setView(view.value)
    painter.reduceMotion(settings.reducedMotion)
    painter.freeze(time.paused)
    const leave = activity.onBatch(({ flows }) => {
      if (!map.isLive() || !map.view.height) return
      if (routine.isWorthDrawing(flows) || wantsRoutine()) painter?.add(flows)
    })
    onBeforeUnmount(() => {
      leave()
      clearTimeout(pointerTimer)
      painter?.stop()
      loadPainter?.stop()
    })
  })
  watch(
    () => settings.theme,
    () => nextTick(readColours),
  )
  watch(
    () => settings.reducedMotion,
    (reduced) => painter?.reduceMotion(reduced),
  )
  watch(
    () => time.paused,
    (paused) => painter?.freeze(paused),
  )
  watch(view, (next) => painter?.setView(next))
  const isLive = (): boolean => isAvailable('observe.messages')
  watch([map.layout, isLive, pageHidden], () => painter?.clear())
  watchEffect(() => {
    const isShown = isLive() && !map.hidden().has('user') && !settings.reducedMotion && !pageHidden.value
    const links = isShown ? map.links() : []
    if (links.length > 0 && requests.value) loadPainter ??= new LoadPainter(requests.value)
    loadPainter?.show({ links, view: view.value, colours: colours.value, isPaused: time.paused })
  })
  return () => {
    isPointedAt.value = true
    clearTimeout(pointerTimer)
    pointerTimer = setTimeout(() => (isPointedAt.value = false), liveMs)
  }
}
