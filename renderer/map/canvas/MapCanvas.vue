<script setup lang="ts">
import { Cloud, Minus, Plus, Scan } from '@lucide/vue'
import {
  computed,
  defineAsyncComponent,
  nextTick,
  onBeforeUnmount,
  onMounted,
  reactive,
  ref,
  useTemplateRef,
  watch,
} from 'vue'
import { onResize } from '../../shared/design/on-resize.ts'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { ExplainStep } from '../../../preload/contract/explain.ts'
import type { ApiObject } from '../../shared/api/object.ts'
import { useActivity } from '../../shared/stores/activity.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePageHidden } from '../../shared/bridge/page-hidden.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTime } from '../../shared/stores/time.ts'
import { isPast } from '../../shared/bridge/past.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useTraffic } from '../../experiments/traffic/store.ts'
import { drawnWires } from './drawn-wires.ts'
import { useSelectedEndpoints } from './endpoints.ts'
import { FlowPainter } from './flow-painter.ts'
import { fitScale, layOut, place, type MachineBox } from './layout.ts'
import { loadLinks, sumLoad } from './load.ts'
import MapEndpoints from './MapEndpoints.vue'
import MapLoad from './MapLoad.vue'
import MapMachine from './MapMachine.vue'
import MapSpotlight from './MapSpotlight.vue'
import MapWires from './MapWires.vue'
import { cloudMachine } from './model.ts'
import NodeFinder from './NodeFinder.vue'
import NodeOverview from './NodeOverview.vue'
import type { PathId } from './paths.ts'
import { useRevisions } from './revisions.ts'
import { joined, type Route } from './route.ts'
import { RoutineTraffic } from './routine-traffic.ts'
import { ensureTabStop, setTabStop, moveFocus } from './spatial-focus.ts'
import { trafficGroups, type TrafficGroup } from '../../shared/stores/traffic-groups.ts'
import TrafficLegend from './TrafficLegend.vue'
import UnscheduledPods from './UnscheduledPods.vue'
import { useMapMachines } from './use-map-machines.ts'
import { elementsMax, visibleBoxes } from './visible-boxes.ts'
import WireFailure from './WireFailure.vue'
import { Wiring } from './wiring.ts'

const props = defineProps<{
  pods: readonly ApiObject[]
  highlighted?: ReadonlySet<ApiObject> | undefined
  path?: PathId | undefined
  /** Drawn instead of live traffic. */
  step?: ExplainStep | undefined
}>()

const ControlPlaneStrip = defineAsyncComponent(() => import('../../shell/remote/ControlPlaneStrip.vue'))
const cluster = useCluster()
const components = useComponents()
const visibility = useDiagnosisVisibility()
const lab = useLab()
const activity = useActivity()
const settings = useSettings()
const time = useTime()
const navigation = useNavigation()
const traffic = useTraffic()
const pageHidden = usePageHidden()

const scroller = useTemplateRef('scroller')
const canvas = useTemplateRef('canvas')
const visible = reactive({ width: 0, height: 0 })
onResize(
  () => [scroller.value],
  () => {
    const element = scroller.value!
    const { width, height } = element.getBoundingClientRect()
    // Rounded down, and without the scrollbars, so that a map that fits gets none.
    visible.width = Math.floor(width) - (element.offsetWidth - element.clientWidth)
    visible.height = Math.floor(height) - (element.offsetHeight - element.clientHeight)
  },
)
const zoom = ref(1)
const scrolled = reactive({ x: 0, y: 0 })
const pointed = ref<string>()
const hidden = ref<ReadonlySet<TrafficGroup>>(new Set())

const { machines, podsByNode, nodeByName } = useMapMachines(() => props.pods)
/** Keeps the previous value if it is equal, so that a pod status change does not rerun the layout. */
const shape = computed<typeof machines.value>((previous) =>
  previous && JSON.stringify(previous) === JSON.stringify(machines.value) ? previous : machines.value,
)
const load = computed(() => (props.step || traffic.flows.length === 0 ? undefined : sumLoad(traffic.flows)))
const hasClients = computed(() => load.value !== undefined)
const scale = computed(() =>
  visible.height ? fitScale(visible.width, visible.height, shape.value, hasClients.value) : 1,
)
const zoomed = computed(() => Math.min(1, scale.value * zoom.value))
const layout = computed(() => {
  const stretch = zoom.value / zoomed.value
  const [width, height] = [Math.floor(visible.width * stretch), Math.floor(visible.height * stretch)]
  return layOut(width, height, shape.value, hasClients.value)
})
const links = computed(() => (load.value ? loadLinks(layout.value, load.value) : []))
const large = computed(() => shape.value.length > elementsMax)
const tiles = computed(() => (large.value ? layout.value.machines.filter(({ detail }) => detail === 'tile') : []))
const chosen = computed(() =>
  large.value ? shape.value.find(({ name }) => navigation.isSelected(nodeReference(name)))?.name : undefined,
)
const marks = computed(() => new Map(large.value ? shape.value.map(({ name }) => [name, markOf(name)]) : []))
const boxes = computed<readonly MachineBox[]>((previous) => {
  const [x, y] = large.value ? [scrolled.x, scrolled.y] : [0, 0]
  const view = {
    x: x / zoomed.value,
    y: y / zoomed.value,
    width: visible.width / zoomed.value,
    height: visible.height / zoomed.value,
  }
  // Reuses unchanged boxes, so that Vue does not re-render them.
  const known = new Map(previous?.map((box) => [JSON.stringify(box), box]))
  const next = visibleBoxes(layout.value.machines, view, marks.value, [chosen.value, pointed.value])
  return next.map((box) => known.get(JSON.stringify(box)) ?? box)
})
const machineByName = computed(() => new Map(lab.machines.map((machine) => [machine.name, machine])))
const wiring = computed(() => new Wiring(layout.value))
const wires = computed(() =>
  drawnWires(
    wiring.value,
    boxes.value,
    visibility.visible && !props.step
      ? components.links
      : components.links?.map(({ path, machine }) => ({ path, machine })),
    (machine) => podsByNode.value.has(machine),
  ),
)
const isOnWire = ({ points }: Route): boolean =>
  wires.value.some(({ route }) => route.points[0] === points[0] || route.points[0] === points.at(-1))
const revisionOf = useRevisions(() => props.pods)
const selectedService = useSelectedEndpoints()
const lit = computed(() => {
  const endpoints = selectedService.value?.endpoints
  if (!endpoints || props.step) return props.highlighted
  return new Set(props.pods.filter(({ metadata }) => endpoints.get(metadata.uid ?? '')?.ready))
})
const noPods: readonly ApiObject[] = []
const unscheduled = computed(() => podsByNode.value.get('') ?? noPods)

const nodeReference = (name: string) => ({ group: '', kind: 'Node', namespace: '', name })

/** The node's health or, if the node is healthy, the worst health of its pods. */
function markOf(name: string): HealthMark {
  if (machineByName.value.get(name)?.poweredOn === false) return 'failed'
  const node = nodeByName.value.get(name)
  const own = node ? cluster.health(node).mark : 'pending'
  const ofPods = (podsByNode.value.get(name) ?? noPods).map((pod) => cluster.health(pod).mark)
  return own === 'running' ? ((['failed', 'pending'] as const).find((mark) => ofPods.includes(mark)) ?? own) : own
}

function chooseNode(name: string): void {
  navigation.selectObject(nodeReference(name))
  void nextTick(() => scroller.value?.querySelector('.chosen')?.scrollIntoView({ block: 'nearest', inline: 'nearest' }))
}

function onScroll(): void {
  Object.assign(scrolled, { x: scroller.value!.scrollLeft, y: scroller.value!.scrollTop })
  painter?.scrollTo(scrolled.x, scrolled.y)
}

const routine = new RoutineTraffic((flows, asWave) => painter?.add(flows, asWave))
let painter: FlowPainter | undefined
let colours: Record<string, string> = {}

function readColours(): void {
  const style = getComputedStyle(document.documentElement)
  colours = Object.fromEntries(
    trafficGroups.map(({ group }) => [group, style.getPropertyValue(`--traffic-${group}`).trim()]),
  )
  colours.failed = style.getPropertyValue('--danger').trim()
}

onMounted(() => {
  readColours()
  const element = scroller.value!
  painter = new FlowPainter(canvas.value!, {
    route: (flow) => {
      const legs = wiring.value.legs(flow.from, flow.to)
      if (components.assembly && !legs.every(isOnWire)) return undefined
      return legs.length > 1 ? joined(legs) : legs[0]
    },
    colour: (group) => colours[group] ?? '#888',
    hidden: (group) => hidden.value.has(group),
  })
  painter.reduceMotion(settings.reducedMotion)
  painter.freeze(time.paused)
  const leave = activity.onBatch(({ flows }) => {
    if (props.step || !element.clientHeight) return
    // A user who pauses or slows the clock wants to see each message.
    if (time.paused || (time.speed > 0 && time.speed < 1)) routine.stayLive()
    routine.add(flows)
  })
  onBeforeUnmount(() => {
    leave()
    routine.clear()
    painter?.stop()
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
// Watches getters, because watching the reactive object would resize and clear the canvas at every pod update.
watch([() => visible.width, () => visible.height, zoomed], () =>
  painter?.resize(visible.width, visible.height, zoomed.value),
)
watch(
  [() => visible.width, () => visible.height, zoom, isPast, pageHidden, hasClients, () => machines.value.length],
  () => {
    routine.clear()
    painter?.clear()
  },
)
watch([links, isPast, hidden, () => visible.height], () =>
  painter?.showLoad(isPast.value || hidden.value.has('user') || !visible.height ? [] : links.value),
)

function zoomTo(next: number, at?: { readonly x: number; readonly y: number }): void {
  const element = scroller.value!
  const before = zoom.value
  zoom.value = Math.min(large.value ? 32 : 8, Math.max(1, next))
  const point = at ?? { x: element.clientWidth / 2, y: element.clientHeight / 2 }
  const ratio = zoom.value / before
  void nextTick(() =>
    element.scrollTo((element.scrollLeft + point.x) * ratio - point.x, (element.scrollTop + point.y) * ratio - point.y),
  )
}

function wheel(event: WheelEvent): void {
  if (!event.ctrlKey && !event.metaKey) return
  event.preventDefault()
  const bounds = scroller.value!.getBoundingClientRect()
  zoomTo(zoom.value * Math.exp(-event.deltaY * 0.004), {
    x: event.clientX - bounds.left,
    y: event.clientY - bounds.top,
  })
}

function focused(event: FocusEvent): void {
  const item = event.target as HTMLElement
  if (item.matches('[data-map-item]')) setTabStop(scroller.value!, item)
}
watch([boxes, () => props.pods], () => scroller.value && ensureTabStop(scroller.value), { flush: 'post' })

function keydown(event: KeyboardEvent): void {
  if (event.key === '0' && zoom.value !== 1) zoomTo(1)
  else if (!moveFocus(scroller.value!, event.key)) return
  event.preventDefault()
}
</script>

<template>
  <div class="map" :class="{ explaining: step, large }" @pointermove="routine.stayLive()">
    <NodeFinder v-if="large" :marks="marks" :chosen="chosen" @choose="chooseNode" />
    <div
      ref="scroller"
      class="scroller"
      @scroll="onScroll"
      @wheel="wheel"
      @keydown="keydown"
      @focusin="focused"
      @click.self="navigation.clear()"
    >
      <div
        class="ground"
        role="group"
        aria-label="Cluster map. Arrow keys move between items, Enter opens them."
        :style="{ width: `${layout.width}px`, height: `${layout.height}px`, zoom: zoomed }"
        @click.self="navigation.clear()"
      >
        <div v-if="layout.pool" class="pool" :style="place(layout.pool)" />
        <div v-if="layout.junction" class="junction label" :style="place(layout.junction)">
          Node network{{ components.assembly?.byHand ? '' : ' and API load balancer' }}
        </div>
        <ControlPlaneStrip v-if="lab.remote" />
        <div v-else-if="layout.machines.length" class="outside" :style="place(layout.outside)">
          <b>You</b
          ><span class="second fact clip">{{
            components.assembly?.jumpBox ?? (components.awaitsApiServer ? 'terminal' : 'kubectl')
          }}</span>
        </div>
        <button
          v-if="cloudMachine(lab.machines)"
          class="outside"
          :style="place(layout.provider)"
          @click="navigation.go('cloud')"
        >
          <Cloud :size="14" /><b>Cloud provider</b>
        </button>
        <MapWires v-if="lab.can('simulation')" :wires="wires" :chosen="path" :class="{ faint: selectedService }" />
        <MapLoad v-if="load && layout.clients" :load="load" :links="links" :at="layout.clients" />
        <NodeOverview
          v-if="tiles.length"
          :boxes="tiles"
          :marks="marks"
          @point="pointed = $event"
          @choose="chooseNode"
        />
        <MapEndpoints
          v-if="selectedService && !step"
          :of="selectedService"
          :layout="layout"
          :pods-by-node="podsByNode"
        />
        <MapSpotlight v-if="step" :wiring="wiring" :step="step" />
        <MapMachine
          v-for="box in boxes"
          :key="box.name"
          :box="box"
          :node="nodeByName.get(box.name)"
          :pods="podsByNode.get(box.name) ?? noPods"
          :machine="box.detail === 'full' ? machineByName.get(box.name) : undefined"
          :highlighted="lit"
          :revision-of="revisionOf"
          :load="box.detail === 'full' || load?.nodes.has(box.name) ? load : undefined"
          :quiet="!!step || isPast"
          :off="machineByName.get(box.name)?.poweredOn === false"
        />
        <WireFailure v-for="wire in wires.filter(({ failing }) => failing)" :key="wire.key" :wire="wire" />
      </div>
    </div>
    <canvas v-show="!step" ref="canvas" class="flow" aria-hidden="true" />
    <EmptyState v-if="lab.machineryKnown && layout.machines.length === 0" class="nothing" title="No machines yet"
      >The lab has not started any machine.</EmptyState
    >
    <template v-if="lab.remote">
      <EmptyState v-if="cluster.podsError && pods.length === 0" class="nothing" title="Pods could not be read">{{
        cluster.podsError.message
      }}</EmptyState>
      <EmptyState
        v-else-if="layout.machines.length === 0"
        class="nothing"
        :busy="cluster.state === 'loading'"
        :title="
          cluster.state === 'loading' ? 'Reading the cluster' : cluster.nodesUnknown ? 'No scheduled pods' : 'No nodes'
        "
      />
    </template>
    <UnscheduledPods v-if="unscheduled.length" class="waiting" :pods="unscheduled" :wide="visible.width > 1500" />
    <TrafficLegend v-if="!step && lab.can('simulation')" v-model:hidden="hidden" />
    <div v-if="!step" class="zoom" role="group" aria-label="Zoom">
      <template v-if="zoom > 1">
        <button class="icon-button" aria-label="Fit" title="Fit (0)" @click="zoomTo(1)"><Scan :size="15" /></button>
        <button class="icon-button" aria-label="Zoom out" title="Zoom out" @click="zoomTo(zoom / 1.5)">
          <Minus :size="15" />
        </button>
      </template>
      <button class="icon-button" aria-label="Zoom in" title="Zoom in (Ctrl + wheel)" @click="zoomTo(zoom * 1.5)">
        <Plus :size="15" />
      </button>
    </div>
  </div>
</template>

<style scoped>
.map {
  position: relative;
  height: 100%;
  padding-bottom: 30px;
  overflow: hidden;
}
.scroller {
  position: relative;
  height: 100%;
  overflow: auto;
}
.large .scroller {
  height: calc(100% - 34px);
}
.large .flow {
  top: 34px;
  height: calc(100% - 64px);
}
.large .waiting {
  top: 40px;
}
.ground {
  position: relative;
}
.faint {
  opacity: 0.3;
}
.pool,
.junction {
  position: absolute;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
}
.junction {
  z-index: 2;
  background: var(--depth-1);
  line-height: 14px;
  text-align: center;
}
.explaining .waiting {
  border-color: var(--accent);
}
.map.explaining {
  padding-bottom: 0;
}
.flow {
  position: absolute;
  z-index: 1;
  inset: 0 0 30px;
  width: 100%;
  height: calc(100% - 30px);
  pointer-events: none;
}
.outside {
  position: absolute;
  z-index: 2;
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 8px;
  border: 1px solid var(--hairline-strong);
  border-radius: 6px;
  background: var(--depth-2);
  font-size: var(--size-2);
}
.nothing {
  position: absolute;
  inset: 0;
}
.waiting {
  position: absolute;
  z-index: 4;
  top: 6px;
  left: 16px;
}
.zoom {
  position: absolute;
  right: 10px;
  bottom: 2px;
  display: flex;
}
</style>
