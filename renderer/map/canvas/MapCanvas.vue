<script setup lang="ts">
import { Minus, Plus, Scan } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { StoryStep } from '../../../preload/contract/story.ts'
import { referenceOf } from '../../experiments/traffic/actions.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import { nameKey, type ApiObject } from '../../../main/explain/objects/object.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { reuseEqual } from '../../shared/bridge/reuse-equal.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { onResize } from '../../shared/design/on-resize.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { TrafficGroup } from '../../shared/stores/traffic-groups.ts'
import { rangeName, type CloseUp } from './close-up.ts'
import { drawnWires } from './drawn-wires.ts'
import { place } from './geometry.ts'
import { fitScale, layOut, type MapInput } from './layout.ts'
import { isOfControlPlane } from './lit-shapes.ts'
import { sumLoad } from './load.ts'
import MapControlPlane from './MapControlPlane.vue'
import MapHeading from './MapHeading.vue'
import MapHighlight from './MapHighlight.vue'
import MapMachine from './MapMachine.vue'
import MapNodeGroup from './MapNodeGroup.vue'
import MapNodeTile from './MapNodeTile.vue'
import MapServices from './MapServices.vue'
import MapSpotlight from './MapSpotlight.vue'
import MapWires from './MapWires.vue'
import MessageFilter from './MessageFilter.vue'
import { cloudMachine } from './model.ts'
import { finderHeight, type MachineBox } from './node-layout.ts'
import NodeFinder from './NodeFinder.vue'
import OtherServices from './OtherServices.vue'
import PathNumbers from './PathNumbers.vue'
import type { PathId } from './paths.ts'
import { useRevisions } from './revisions.ts'
import type { Route } from './route.ts'
import { isPodOf } from './selected-pods.ts'
import { servicesMax } from './service-layout.ts'
import { serviceLines } from './service-lines.ts'
import { ensureTabStop, setTabStop, moveFocus } from './spatial-focus.ts'
import { useApproach } from './use-approach.ts'
import { useArrangement } from './use-arrangement.ts'
import { useFlowPainter } from './use-flow-painter.ts'
import { useMapMachines } from './use-map-machines.ts'
import { useMapServices, useServiceCandidates } from './use-map-services.ts'
import { useNodeClaims } from './use-node-claims.ts'
import { goCloser } from './use-node-health.ts'
import { useNodeMarks } from './use-node-marks.ts'
import { usePanZoom } from './use-pan-zoom.ts'
import { usePodCells } from './use-pod-cells.ts'
import WireFailure from './WireFailure.vue'
import { Wiring, type HeadingAgent } from './wiring.ts'

const props = defineProps<{
  pods: readonly ApiObject[]
  highlighted?: ReadonlySet<ApiObject> | undefined
  path?: PathId | undefined
  closeUp?: CloseUp | undefined
  /** Drawn instead of live traffic. */
  step?: StoryStep | undefined
}>()

const ControlPlaneStrip = defineAsyncComponent(() => import('../../shell/remote/ControlPlaneStrip.vue'))
const cluster = useCluster()
const components = useComponents()
const lab = useLab()
const lesson = useLesson()
const navigation = useNavigation()
const traffic = useTraffic()

const scroller = useTemplateRef('scroller')
const tools = useTemplateRef('tools')
const { view, zoom, zoomTo, onScroll } = usePanZoom(scroller)
const pictureSwitch = useTemplateRef('pictureSwitch')
const [toolsWidth, switchWidth] = [ref(0), ref(0)]
onResize(
  () => [tools.value, pictureSwitch.value],
  () => {
    toolsWidth.value = tools.value?.offsetWidth ?? 0
    switchWidth.value = pictureSwitch.value?.offsetWidth ?? 0
  },
)
const pointedService = ref<string>()
const hidden = ref<ReadonlySet<TrafficGroup>>(new Set())

const { machines, podsByNode, nodeByName, machineOf } = useMapMachines(() => props.pods)
const noPods: readonly ApiObject[] = []
const podsOf = (machine: string): readonly ApiObject[] => podsByNode.value.get(machine) ?? noPods
const machineByName = computed(() => new Map(lab.machines.map((machine) => [machine.name, machine])))
const candidates = useServiceCandidates()
/** When it is deleted, the map moves out, to where its replacement appears. */
const openPod = computed(() => {
  const { closeUp } = props
  return closeUp?.type === 'pod'
    ? props.pods.find((pod) => nameKey(pod) === `${closeUp.namespace}/${closeUp.name}`)
    : undefined
})
const closeMachine = computed(() =>
  props.closeUp?.type === 'node' ? props.closeUp.machine : openPod.value && machineOf(openPod.value),
)
/** Keeps the previous value if it is equal, so that a pod status change does not rerun the layout. */
const overview = computed<MapInput>((previous) => {
  const next: MapInput = {
    machines: machines.value,
    services: Math.min(candidates.value.length, servicesMax),
    hasProvider: cloudMachine(lab.machines) !== undefined,
  }
  return previous && JSON.stringify(previous) === JSON.stringify(next) ? previous : next
})
const revisionOf = useRevisions(() => props.pods)
const { arrangement, squeeze } = useArrangement(
  view,
  () => overview.value,
  () => podsByNode.value,
)
/** The control plane keeps its orbits while it is the subject, and in the guide, which explains no other picture. */
const needsOrbit = computed(
  () =>
    props.step !== undefined ||
    props.path !== undefined ||
    lesson.presentation.tellsOnMap ||
    lesson.litParts.some(isOfControlPlane),
)
const closeName = computed(() => overview.value.machines.find(({ name }) => name === closeMachine.value)?.name)
const hasOpenPod = computed(() => openPod.value !== undefined && closeName.value !== undefined)
const range = computed(() => (props.closeUp?.type === 'nodes' ? props.closeUp : undefined))
const shape = computed<MapInput>(() => ({
  ...overview.value,
  arrangement: needsOrbit.value || closeName.value !== undefined ? 'orbit' : arrangement.value,
  squeeze: needsOrbit.value && closeName.value === undefined ? squeeze.value : undefined,
  closeUp: closeName.value,
  hasOpenPod: hasOpenPod.value,
  range: range.value,
}))
const scale = computed(() => (view.height ? fitScale(view.width, view.height, shape.value) : 1))
/** Zooming in gives the parts more room, and so more detail, at the same size of text. */
const zoomed = computed(() => Math.min(Math.max(1, scale.value), scale.value * zoom.value))
const layout = computed(() => {
  const stretch = zoom.value / zoomed.value
  return layOut(Math.floor(view.width * stretch), Math.floor(view.height * stretch), shape.value)
})
const services = useMapServices(candidates, () => layout.value.services.length)
const otherServices = computed(() =>
  candidates.value.filter(({ key }) => !services.value.some((each) => each.key === key)),
)

const boxes = computed<readonly MachineBox[]>((previous) => {
  // Reuses unchanged boxes, so that Vue does not re-render them.
  const known = new Map(previous?.map((box) => [JSON.stringify(box), box]))
  return layout.value.machines.map((box) => known.get(JSON.stringify(box)) ?? box)
})
const marks = useNodeMarks(() => {
  const [nodes, pods, known] = [nodeByName.value, podsByNode.value, machineByName.value]
  return boxes.value
    .flatMap(({ members = [] }) => members)
    .map((name) => ({
      name,
      node: nodes.get(name),
      pods: pods.get(name) ?? noPods,
      off: known.get(name)?.poweredOn === false,
    }))
})
const trail = computed(() => {
  const { closeUp } = shape.value
  const names = boxes.value.flatMap(({ name, members }) => members ?? name)
  if (range.value && names[0] === range.value.first) return [{ text: rangeName(names), path: [] }]
  const node = closeUp === undefined ? [] : [{ text: closeUp, path: ['node', closeUp] }]
  return hasOpenPod.value ? [...node, { text: openPod.value!.metadata.name, path: [] }] : node
})
// Fewer nodes are closer, and a pod is closest.
useApproach(scroller, () => (shape.value.closeUp ? trail.value.length : -(shape.value.range?.count ?? Infinity)))
watch(
  () => JSON.stringify(trail.value),
  () => zoomTo(1),
)
const headingControls = computed(() =>
  layout.value.controls.filter(({ name }) => !layout.value.machines.some((box) => box.name === name)),
)

const headingAgents = shallowRef<readonly HeadingAgent[]>([])
const wiring = computed(() => new Wiring(layout.value, headingAgents.value))
const wires = computed(() =>
  drawnWires(
    wiring.value,
    layout.value,
    props.step ? components.links?.map(({ path, machine }) => ({ path, machine })) : components.links,
    (machine) => podsByNode.value.has(machine),
  ),
)
/** A story's arrows follow the messages, whereas a number stands for who opens a connection. */
const isNumbered = computed(() => !props.step && (props.path !== undefined || lesson.litParts.includes('paths')))
const isOnWire = ({ points }: Route): boolean =>
  wires.value.some(({ route }) => route.points[0] === points[0] || route.points[0] === points.at(-1))

const load = computed(() => (props.step || traffic.flows.length === 0 ? undefined : sumLoad(traffic.flows)))
/** The Service that the user points at or has selected. */
const focusedService = computed(() => {
  const all = props.step ? [] : services.value
  return (
    all.find(({ key }) => key === pointedService.value) ??
    all.find(({ target }) => navigation.isSelected(referenceOf(target)))
  )
})
const selectedPods = computed(() => {
  const { selection } = navigation
  const pods = selection?.type === 'object' ? props.pods.filter((pod) => isPodOf(selection.reference, pod)) : []
  return pods.length > 0 ? new Set(pods) : undefined
})
const lit = computed(() => {
  const endpoints = focusedService.value?.endpoints
  if (!endpoints) return props.highlighted ?? selectedPods.value
  const ready = new Set(endpoints.flatMap(({ pod, ready }) => (ready && pod) || []))
  return new Set(props.pods.filter((pod) => ready.has(nameKey(pod))))
})
const claimsOn = useNodeClaims()
const cellsByNode = usePodCells(
  () => boxes.value,
  podsOf,
  (pod) =>
    (shape.value.closeUp !== undefined && !openPod.value) ||
    Boolean(lit.value?.has(pod) || load.value?.pods.has(nameKey(pod))),
  () => (shape.value.hasOpenPod ? openPod.value : undefined),
)
const lines = computed(() =>
  serviceLines(layout.value, services.value, cellsByNode.value, load.value, focusedService.value?.key),
)
defineExpose({
  /** Those that have a place, or are in the count of the rest. */
  drawnServices: computed(
    () => new Set(hasOpenPod.value ? [] : candidates.value.flatMap(({ object }) => object ?? [])),
  ),
})

/** Includes a busy Service's lines without requests, so that the canvas keeps its size when a pod gets none for a while. */
const links = computed(() =>
  lines.value.flatMap(({ service, route, load: own }) =>
    load.value?.targets.has(service) ? { route, ok: 0, failed: 0, ...own } : [],
  ),
)
const stayLive = useFlowPainter(useTemplateRef('messages'), useTemplateRef('requests'), {
  view,
  scale: () => zoomed.value,
  layout: () => layout.value,
  route: (flow) => wiring.value.legs(flow.from, flow.to).find((leg) => !components.assembly || isOnWire(leg)),
  links: () => links.value,
  hidden: () => hidden.value,
  isLive: () => !props.step,
})

function focused(event: FocusEvent): void {
  const item = event.target as HTMLElement
  if (item.matches('[data-map-item]')) setTabStop(scroller.value!, item)
}
watch([boxes, cellsByNode], () => scroller.value && ensureTabStop(scroller.value), { flush: 'post' })

function keydown(event: KeyboardEvent): void {
  if (event.key === '0' && zoom.value !== 1) zoomTo(1)
  else if (!moveFocus(scroller.value!, event.key)) return
  event.preventDefault()
}
</script>

<template>
  <div class="map" :class="{ explaining: step, lighting: lesson.litParts.length > 0 }" @pointermove="stayLive">
    <!-- It shrinks with the map's first line, and never grows. -->
    <div v-if="$slots.switch" ref="pictureSwitch" class="switch" :style="{ zoom: Math.min(1, zoomed) }">
      <slot name="switch" />
    </div>
    <div
      ref="scroller"
      class="scroller"
      :class="{ zoomed: zoom > 1 }"
      @scroll="onScroll"
      @keydown="keydown"
      @focusin="focused"
      @click.self="navigation.clear()"
    >
      <div
        class="ground"
        role="group"
        aria-label="Cluster map. Arrow keys move between items, Enter opens them."
        :style="{
          width: `${layout.width}px`,
          height: `${layout.height}px`,
          zoom: zoomed,
          '--tools-width': `${(toolsWidth + 16) / zoomed}px`,
          '--heading-left': `${(switchWidth ? switchWidth + 28 : 16) / (switchWidth ? Math.max(1, zoomed) : 1)}px`,
          '--hub-left': `${layout.bodies[0]?.x ?? layout.width - toolsWidth / zoomed}px`,
        }"
        @click.self="navigation.clear()"
      >
        <MapControlPlane :layout="layout" :quiet="!!step || isPast" />
        <MapHeading
          :controls="headingControls"
          :has-control-plane="layout.controls.length > 0"
          :trail="trail"
          :node-by-name="nodeByName"
          :pods-of="podsOf"
          :step="step"
          :quiet="!!step || isPast"
          @place="headingAgents = reuseEqual(headingAgents, $event)"
        />
        <ControlPlaneStrip v-if="lab.remote && !shape.closeUp" />
        <div v-if="layout.pool" class="pool" :style="place(layout.pool)" />
        <MapWires v-if="isOffered('observe.machinery')" :wires="wires" :chosen="path" />
        <NodeFinder
          v-if="layout.pool && marks.size > 0"
          :style="
            place({ x: layout.pool.x + 8, y: layout.pool.y + 4, width: layout.pool.width - 16, height: finderHeight })
          "
          :marks="marks"
          @choose="goCloser({ name: $event, node: nodeByName.get($event) })"
        />
        <MapHighlight
          v-if="!step && lesson.litParts.length > 0"
          :parts="lesson.litParts"
          :layout="layout"
          :cells="cellsByNode"
        />
        <MapSpotlight v-if="step" :wiring="wiring" :wires="wires" :layout="layout" :step="step" />
        <template v-for="box in boxes" :key="box.name">
          <MapMachine
            v-if="box.detail === 'full'"
            :box="box"
            :node="nodeByName.get(box.name)"
            :pods="podsOf(box.name)"
            :claims="claimsOn(nodeByName.get(box.name), podsOf(box.name))"
            :cells="cellsByNode.get(box.name)!"
            :machine="machineByName.get(box.name)"
            :highlighted="lit"
            :revision-of="revisionOf"
            :load="load"
            :is-step="!!step"
            :quiet="!!step || isPast"
            :is-close-up="shape.closeUp !== undefined"
          />
          <MapNodeGroup
            v-else-if="box.members"
            :box="box"
            :members="box.members"
            :marks="marks"
            :pods-of="podsOf"
            :highlighted="lit"
            :load="load"
          />
          <MapNodeTile
            v-else
            :box="box"
            :name="box.name"
            :node="nodeByName.get(box.name)"
            :pods="podsOf(box.name)"
            :claims="claimsOn(nodeByName.get(box.name), podsOf(box.name))"
            :off="machineByName.get(box.name)?.poweredOn === false"
            :highlighted="lit"
            :load="load?.nodes.get(box.name)"
          />
        </template>
        <MapServices
          :services="services"
          :places="layout.services"
          :lines="lines"
          :load="load"
          @point="pointedService = $event"
        />
        <OtherServices v-if="layout.otherServices" :services="otherServices" :style="place(layout.otherServices)" />
        <PathNumbers v-if="isNumbered" :wires="wires" :layout="layout" :chosen="path" />
        <WireFailure v-for="wire in wires.filter(({ failing }) => failing)" :key="wire.key" :wire="wire" />
      </div>
    </div>
    <div v-show="!step" aria-hidden="true">
      <canvas ref="requests" class="flow" />
      <canvas ref="messages" class="flow" />
    </div>
    <EmptyState v-if="lab.machineryKnown && shape.machines.length === 0" class="nothing" title="No machines yet"
      >The lab has not started any machine.</EmptyState
    >
    <template v-if="lab.remote">
      <EmptyState v-if="cluster.podsError && pods.length === 0" class="nothing" title="Pods could not be read">{{
        cluster.podsError.message
      }}</EmptyState>
      <EmptyState
        v-else-if="shape.machines.length === 0"
        class="nothing"
        :busy="cluster.state === 'loading'"
        :title="
          cluster.state === 'loading' ? 'Reading the cluster' : cluster.nodesUnknown ? 'No scheduled pods' : 'No nodes'
        "
      />
    </template>
    <div v-if="!step" ref="tools" class="tools">
      <slot name="tools" />
      <MessageFilter v-if="isOffered('observe.messages')" v-model:hidden="hidden" />
      <template v-if="zoom > 1">
        <button class="icon-button" aria-label="Fit" title="Fit (0)" @click="zoomTo(1)"><Scan :size="15" /></button>
        <button class="icon-button" aria-label="Zoom out" title="Zoom out" data-repeats @click="zoomTo(zoom / 1.5)">
          <Minus :size="15" />
        </button>
      </template>
      <button
        class="icon-button"
        aria-label="Zoom in"
        title="Zoom in (Ctrl + wheel)"
        data-repeats
        @click="zoomTo(zoom * 1.5)"
      >
        <Plus :size="15" />
      </button>
    </div>
  </div>
</template>

<style scoped>
.map {
  position: relative;
  height: 100%;
  overflow: hidden;
}
.scroller {
  position: relative;
  height: 100%;
  overflow: auto;
}
.zoomed {
  cursor: grab;
}
.ground {
  position: relative;
  overflow: clip;
}
.pool {
  position: absolute;
  border: 1px solid var(--hairline-strong);
  border-radius: 16px;
}
.flow {
  position: absolute;
  z-index: 1;
  top: 0;
  left: 0;
  pointer-events: none;
}
.nothing {
  position: absolute;
  inset: 0;
}
.switch {
  position: absolute;
  z-index: 4;
  top: 3px;
  left: 16px;
  display: flex;
}
.tools {
  position: absolute;
  z-index: 4;
  top: 4px;
  right: 12px;
  display: flex;
  align-items: center;
  gap: 2px;
  border-radius: var(--radius);
  background: var(--depth-0);
}
</style>
