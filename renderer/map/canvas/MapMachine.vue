<script setup lang="ts">
import { Zap } from '@lucide/vue'
import { computed } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { MachineView } from '../../../preload/contract/observe.ts'
import { healthMarks } from '../../shared/api/health.ts'
import { referenceTo, type ApiObject } from '../../shared/api/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useImages } from '../../shared/stores/images.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { counted } from '../../shared/format/number.ts'
import { useFaults } from '../../shared/stores/faults.ts'
import { place, podRect, type MachineBox } from './layout.ts'
import { loadText, type Load } from './load.ts'
import LoadRate from './LoadRate.vue'
import MapComponent from './MapComponent.vue'
import { componentTitles } from './model.ts'
import VersionTag from './VersionTag.vue'
import { useVersions } from '../../shared/stores/versions.ts'
import { isSystem } from '../../shared/api/workloads.ts'

/** One machine on the map: its node status, agents and pods, in as much detail as fits. */
const props = defineProps<{
  box: MachineBox
  node: ApiObject | undefined
  pods: readonly ApiObject[]
  machine: MachineView | undefined
  highlighted: ReadonlySet<ApiObject> | undefined
  /** Hides live figures during an explanation. */
  quiet: boolean
  off: boolean
  /** Given only if requests go to this machine or its pods. */
  load?: Load | undefined
}>()

const faults = useFaults()
const cluster = useCluster()
const images = useImages()
const navigation = useNavigation()
const versions = useVersions()

const kubelet = computed(() => (props.quiet ? undefined : versions.of('kubelet', props.box.name)))
const health = computed(() => {
  if (props.off) return { mark: 'failed' as HealthMark, sentence: 'The machine is powered off.' }
  if (!props.machine && cluster.nodesUnknown)
    return { mark: 'unknown' as HealthMark, sentence: 'The node cannot be read.' }
  return props.node
    ? cluster.health(props.node)
    : { mark: 'pending' as HealthMark, sentence: 'Its kubelet has not registered a node yet.' }
})
const counts = computed(() => {
  const count = new Map<HealthMark, number>()
  for (const pod of props.pods) {
    const mark = cluster.health(pod).mark
    count.set(mark, (count.get(mark) ?? 0) + 1)
  }
  return healthMarks.filter((mark) => count.has(mark)).map((mark) => ({ mark, count: count.get(mark)! }))
})
const unhealthyPodMark = computed(
  () =>
    counts.value.find((entry) => entry.mark === 'failed')?.mark ??
    counts.value.find((entry) => entry.mark === 'pending')?.mark,
)
const tileMark = computed(() =>
  health.value.mark === 'running' && unhealthyPodMark.value ? unhealthyPodMark.value : health.value.mark,
)
const label = computed(
  () =>
    `${props.box.name}: ${health.value.sentence} ${counted(props.pods.length, 'pod')}${counts.value.length ? `, ${counts.value.map((entry) => `${entry.count} ${entry.mark}`).join(', ')}` : ''}`,
)
const reference = computed(() => ({ group: '', kind: 'Node', namespace: '', name: props.box.name }))
const lit = computed(() => props.pods.some((pod) => props.highlighted?.has(pod)))
const fault = computed(() => faults.active.find(({ machine }) => machine === props.box.name))
const isDown = (name: string): boolean => !props.machine?.processes.some((process) => process.name === name)
/** A static pod's name ends with its node's name, so only the prefix distinguishes it. */
const isStatic = (pod: ApiObject): boolean => pod.metadata.name.endsWith(`-${props.box.name}`)
const isPlaceholder = (pod: ApiObject): boolean => images.placeholdersOf(pod).length > 0
const nodeLoad = computed(() => props.load?.nodes.get(props.box.name))
const podLoad = ({ metadata }: ApiObject) => props.load?.pods.get(`${metadata.namespace}/${metadata.name}`)
const loadClass = (counts: { failed: number } | undefined) => counts && (counts.failed ? 'failing' : 'serving')
const podLabel = (pod: ApiObject): string =>
  `Pod ${pod.metadata.namespace}/${pod.metadata.name}: ${cluster.health(pod).sentence}` +
  (podLoad(pod) ? ` It gets ${loadText(podLoad(pod)!)}.` : '') +
  (isPlaceholder(pod) ? ' It runs a placeholder.' : '') +
  (props.off ? ' This is its last reported status: its machine is off.' : '')
</script>

<template>
  <button
    v-if="box.detail === 'tile'"
    class="tile"
    :data-load="loadClass(nodeLoad)"
    :class="[tileMark, { chosen: lit || navigation.isSelected(reference) }]"
    :style="place(box.rect)"
    data-map-item
    tabindex="-1"
    :aria-label="label"
    :title="label"
    @click="navigation.selectObject(reference)"
  >
    <StateMark
      v-if="tileMark !== 'running' || box.rect.width >= 18"
      :mark="tileMark"
      :size="Math.min(13, box.rect.width - 4)"
    />
  </button>
  <button
    v-else-if="box.detail === 'compact'"
    class="machine compact"
    :data-load="loadClass(nodeLoad)"
    :class="{ chosen: lit || navigation.isSelected(reference), off, system: pods.every(isSystem) }"
    :style="place(box.rect)"
    data-map-item
    tabindex="-1"
    :aria-label="label"
    :title="label"
    @click="navigation.selectObject(reference)"
  >
    <span class="name"
      ><StateMark :mark="health.mark" :size="10" /><span class="fact clip">{{ box.name }}</span></span
    >
    <span class="counts"
      ><span v-for="entry in counts" :key="entry.mark" class="fact"
        ><StateMark :mark="entry.mark" :size="9" />{{ entry.count }}</span
      ><VersionTag v-if="kubelet?.skew" :of="kubelet"
    /></span>
  </button>
  <template v-else>
    <div
      class="machine full"
      :class="{ chosen: navigation.isSelected(reference), off, control: box.controlPlane }"
      :style="place(box.rect)"
    >
      <button
        class="head"
        data-map-item
        tabindex="-1"
        :aria-label="label"
        :title="health.sentence"
        @click="navigation.selectObject(reference)"
      >
        <StateMark :mark="health.mark" :size="11" />
        <span class="fact name clip">{{ box.name }}</span>
        <VersionTag v-if="kubelet && (versions.isMixed || box.rect.width > 300)" :of="kubelet" />
        <span v-if="fault" class="fault">{{ off ? 'off' : 'partitioned' }}</span>
        <LoadRate v-if="nodeLoad" :counts="nodeLoad" />
        <span v-else-if="!fault && box.rect.width > (box.controlPlane ? 540 : 300)" class="third fact clip address">{{
          machine?.address
        }}</span>
        <span v-if="!box.controlPlane || box.rect.width > 540" class="third total">{{
          counted(pods.length, 'pod')
        }}</span>
      </button>
      <button
        v-if="machine && !quiet"
        class="icon-button"
        data-map-item
        tabindex="-1"
        :aria-label="`Faults on ${box.name}`"
        title="Power off, partition or kill"
        @click="navigation.go('map', 'faults', box.name)"
      >
        <Zap :size="12" />
      </button>
    </div>
    <MapComponent
      v-for="component in box.components"
      :key="component.name"
      :name="component.name"
      :title="componentTitles[component.name] ?? component.name"
      :machine="box.name"
      :quiet="quiet"
      :style="place(component.rect)"
      :height="component.rect.height"
    />
    <button
      v-for="agent in box.agents"
      :key="agent.name"
      class="agent clip"
      :class="{ down: isDown(agent.name) }"
      :style="place(agent.rect)"
      data-map-item
      tabindex="-1"
      :aria-label="`${agent.name} on ${box.name}${isDown(agent.name) ? ', not running' : ''}`"
      :title="`${agent.name} on ${box.name} ${versions.of(agent.name, box.name)?.version ?? ''}`.trim()"
      @click="navigation.selectProcess(`${agent.name}@${box.name}`)"
    >
      {{ componentTitles[agent.name] ?? agent.name }}
    </button>
    <template v-if="box.podGrid">
      <div v-if="box.podGrid.style === 'counts'" class="tally" :style="place(box.podGrid.area)">
        <span v-for="entry in counts" :key="entry.mark" class="fact"
          ><StateMark :mark="entry.mark" :size="12" />{{ entry.count
          }}<small class="third"> {{ entry.mark }}</small></span
        >
      </div>
      <template v-else>
        <button
          v-for="(pod, index) in pods"
          :key="pod.metadata.uid"
          class="pod"
          :data-load="loadClass(podLoad(pod))"
          :class="{
            named: index < box.podGrid.named,
            system: isSystem(pod),
            lit: highlighted?.has(pod),
            stale: off,
            placeholder: isPlaceholder(pod),
            chosen: navigation.isSelected(referenceTo(pod)),
          }"
          :style="place(podRect(box.podGrid, index))"
          data-map-item
          tabindex="-1"
          :aria-label="podLabel(pod)"
          :title="podLabel(pod)"
          @click="navigation.selectObject(referenceTo(pod))"
        >
          <StateMark
            :mark="cluster.health(pod).mark"
            :size="isSystem(pod) ? 8 : box.podGrid.style === 'named' ? 11 : box.podGrid.cellWidth - 6"
          />
          <template v-if="index < box.podGrid.named">
            <span v-if="isStatic(pod)" class="fact clip"
              >{{ pod.metadata.name.slice(0, -box.name.length - 1) }}<span class="third">-{{ box.name }}</span></span
            >
            <span v-else class="fact ends"
              ><span class="clip">{{ pod.metadata.name.slice(0, -6) }}</span
              ><span>{{ pod.metadata.name.slice(-6) }}</span></span
            >
            <LoadRate v-if="podLoad(pod)" class="rate" :counts="podLoad(pod)!" />
            <span v-else-if="isPlaceholder(pod) && podRect(box.podGrid, index).width > 150" class="tag"
              >placeholder</span
            >
          </template>
        </button>
      </template>
    </template>
  </template>
</template>

<style scoped>
.machine,
.tile,
.agent,
.pod,
.tally {
  position: absolute;
}
.agent,
.pod,
.tally {
  z-index: 2;
}
.machine {
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
}
.machine.chosen,
.tile.chosen {
  border-color: var(--accent);
}
.off {
  border-style: dashed;
  background: transparent;
}
.head {
  display: flex;
  align-items: center;
  gap: 7px;
  flex: 1;
  min-width: 0;
  height: 26px;
  padding: 0 10px;
  border-radius: var(--radius-large);
}
.head .name {
  font-weight: 600;
}
.head .address {
  flex: 1;
  font-size: var(--size-1);
}
.full {
  display: flex;
  align-items: flex-end;
}
.control {
  align-items: flex-start;
}
.full .icon-button {
  height: 26px;
}
.fault {
  color: var(--danger);
  font-size: var(--size-1);
}
.agent.down {
  border: 1px dashed var(--danger);
  text-decoration: line-through;
}
.total {
  margin-left: auto;
  flex: none;
  font-size: var(--size-1);
}
.compact {
  display: flex;
  flex-direction: column;
  justify-content: space-evenly;
  gap: 2px;
  padding: 3px 6px;
  border-radius: var(--radius);
  font-size: 11.5px;
  overflow: hidden;
}
.compact .name,
.compact .counts,
.compact .counts span {
  display: flex;
  align-items: center;
  gap: 5px;
  min-width: 0;
}
.compact .counts {
  gap: 8px;
  color: var(--text-second);
  font-size: var(--size-1);
}
.tile {
  display: grid;
  place-items: center;
  border: 1px solid var(--hairline);
  border-radius: 3px;
  background: var(--depth-2);
}
.tile.running {
  border-color: color-mix(in srgb, var(--state-running) 34%, var(--depth-2));
  background: color-mix(in srgb, var(--state-running) 17%, var(--depth-2));
}
.tile.failed {
  border-color: var(--state-failed);
  background: var(--danger-quiet);
}
.agent {
  padding: 0 3px;
  border: 1px solid var(--hairline);
  border-radius: 5px;
  background: var(--depth-2);
  color: var(--text-second);
  font-size: var(--size-1);
  text-align: center;
}
.machine button:hover,
.agent:hover,
.pod:hover,
.compact:hover,
.tile:hover {
  background: var(--depth-hover);
}
.pod {
  display: grid;
  place-items: center;
  border-radius: 4px;
}
.pod.named {
  display: flex;
  align-items: center;
  gap: 6px;
  padding: 0 5px;
  font-size: var(--size-2);
}
.stale :deep(.mark) {
  opacity: 0.45;
}
.stale .ends {
  color: var(--text-third);
}
.ends {
  display: flex;
  min-width: 0;
  white-space: pre;
}
.pod.named:not(.system) {
  border: 1px solid var(--depth-1);
  background: color-mix(in srgb, var(--state-pending) 14%, var(--depth-1));
}
.pod.placeholder,
.pod.named.placeholder {
  border: 1px dashed var(--warning);
}
.tag {
  flex: none;
  margin-left: auto;
  color: var(--text-second);
  font-size: var(--size-1);
}
.pod.system {
  color: var(--text-third);
  font-size: var(--size-1);
}
.pod.system.named {
  padding-left: 8px;
}
.compact:not(.system, .off) {
  background: color-mix(in srgb, var(--state-pending) 14%, var(--depth-1));
}
.system .counts :deep(.running),
.pod.system :deep(.running) {
  color: var(--traffic-heartbeat);
}
.rate {
  margin-left: auto;
}
[data-load='serving'] {
  box-shadow: inset 0 0 0 1px var(--traffic-user);
}
[data-load='failing'] {
  box-shadow: inset 0 0 0 2px var(--danger);
}
.tile.chosen {
  z-index: 2;
  box-shadow: 0 0 0 1px var(--accent);
}
.pod.lit,
.pod.chosen {
  background: var(--depth-chosen);
  box-shadow: inset 0 0 0 1px var(--accent);
}
.tally {
  display: flex;
  flex-wrap: wrap;
  align-content: flex-start;
  gap: 4px 14px;
  overflow: hidden;
}
.tally span {
  display: flex;
  align-items: center;
  gap: 5px;
}
</style>
