<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import type { ChangeLabel } from '../../../preload/contract/topics/node-work.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { resourceNames, resources, type Resource } from '../node/use-figures.ts'
import { isGap, periodText } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import MeterBar from '../picture/MeterBar.vue'
import PodChip from '../picture/PodChip.vue'
import ShortName from '../picture/ShortName.vue'
import ChangeCounts from './ChangeCounts.vue'
import { amountOf, amountText, changesIn, failuresOf, peakOf } from './runtime-figures.ts'
import type { ContainerFigures, PodFigures } from './runtime-figures.ts'

/** As many sandboxes as fit, each a box around its containers. Those that use most of the chosen resource come first. */
const props = defineProps<{
  pods: readonly PodFigures[]
  tally: TallyView<ChangeLabel> | undefined
  /** Whether it is known which containers run. */
  isMeasured: boolean
  namesNodes: boolean
  width: number
  height: number
}>()
const resource = defineModel<Resource>({ required: true })
const emit = defineEmits<{ choose: [pod: PodFigures] }>()
/** In px. */
const [lineHeight, boxMargin, headAndFoot] = [26, 5, 56]
const listedMax = 200
/** The least that a whole bar stands for, so that idle containers have short bars. */
const floors = { cpu: 100, memory: 2 ** 27 }

const weights = computed(() =>
  props.pods
    .map((pod) => {
      const count = peakOf(pod, resource.value) / (resource.value === 'cpu' ? 1 : 2 ** 20)
      // With a new key, the other resource's order is forgotten.
      return { key: `${resource.value} ${pod.key}`, count, pod }
    })
    .sort((a, b) => Number(isSystemPod(a.pod.pod)) - Number(isSystemPod(b.pod.pod))),
)
const ordered = useSteadyOrder(() => weights.value)
const scales = computed(() => {
  const scaleOf = (name: Resource): number => Math.max(floors[name], ...props.pods.map((pod) => peakOf(pod, name)))
  return { cpu: scaleOf('cpu'), memory: scaleOf('memory') }
})
const linesMax = computed(() => Math.max(1, Math.floor((props.height - headAndFoot) / lineHeight / 2)))
const shown = computed(() => {
  const pods = ordered.value.map(({ pod }) => pod)
  const top = weights.value.reduce((a, b) => (b.count > a.count ? b : a), weights.value[0]!)?.pod
  const kept = new Set<PodFigures>()
  let room = props.height - headAndFoot
  // The sentence is about the pods that failed, or else the one that uses most.
  for (const pod of new Set([...pods.filter(failuresOf).slice(0, 3), ...(top ? [top] : []), ...pods])) {
    room -= Math.min(pod.containers.length, linesMax.value + 1) * lineHeight + boxMargin
    if (room < 0 && kept.size > 0) break
    kept.add(pod)
  }
  return pods.filter((pod) => kept.has(pod))
})
const hidden = computed(() => ordered.value.map(({ pod }) => pod).filter((pod) => !shown.value.includes(pod)))
const hasNodes = computed(() => props.namesNodes && props.width > 880)
/** Bars give way before names do, and that of the chosen resource last. */
const hasBar = (name: Resource): boolean => props.width > (name === resource.value ? 620 : 850)
const useColumns = computed(() => resources.map((name) => (hasBar(name) ? 'minmax(96px, 1.2fr)' : '66px')).join(' '))

const runs = ({ containers }: PodFigures): boolean => containers.some(({ use }) => use)
/** A pod that does not run may have no sandbox to draw, so its chip opens the inspector. */
const opening = (pod: PodFigures): { onChoose?: () => void } =>
  runs(pod) ? { onChoose: () => emit('choose', pod) } : {}

/** Of a pod with very many containers, those that use most. */
function containersOf({ containers }: PodFigures): readonly ContainerFigures[] {
  if (containers.length <= linesMax.value + 1) return containers
  const byUse = containers.toSorted((a, b) => amountOf(b, resource.value) - amountOf(a, resource.value))
  return containers.filter((each) => byUse.indexOf(each) < linesMax.value)
}
function useLabel(container: ContainerFigures, name: Resource): string {
  const limit = name === 'cpu' ? container.use?.cpuLimitMillis : container.use?.memoryLimitBytes
  const used = `${amountText(amountOf(container, name), name)} of ${resourceNames[name]}`
  return `${used}, with ${limit ? `a limit of ${amountText(limit, name)}` : 'no limit'}`
}
const lineOf = (container: ContainerFigures): string =>
  `${container.name}: ${container.use ? resources.map((name) => amountText(amountOf(container, name), name)).join(', ') : 'not running'}`
</script>

<template>
  <div class="sandbox-list" :style="{ '--uses': useColumns }" data-part="sandboxes">
    <div class="head">
      <span class="heading">Pod <small>(sandbox)</small></span>
      <span class="heading">Container</span>
      <button
        v-for="name in resources"
        :key="name"
        class="heading"
        :aria-pressed="resource === name"
        :title="`Sort by ${resourceNames[name]}`"
        @click="resource = name"
      >
        {{ capitalized(resourceNames[name]) }}<span aria-hidden="true"> ▾</span>
      </button>
      <span class="heading end">Starts</span>
      <span class="heading end">Exits</span>
    </div>
    <div
      v-for="pod in shown"
      :key="pod.key"
      class="box"
      :class="{ system: isSystemPod(pod.pod), ended: isMeasured && !runs(pod) }"
      role="group"
      :title="`On ${pod.node}`"
      :aria-label="`Sandbox of ${pod.pod} on ${pod.node}`"
    >
      <span class="pod">
        <PodChip :pod="pod.pod" v-bind="opening(pod)" />
        <ShortName v-if="hasNodes" class="node third" :name="pod.node" />
      </span>
      <div v-for="container in containersOf(pod)" :key="container.name" class="container">
        <span class="name">
          <StateMark
            :mark="container.use ? 'running' : container.failed ? 'failed' : isMeasured ? 'completed' : 'unknown'"
            :size="8"
          /><ShortName :name="container.name" />
        </span>
        <template v-if="container.use">
          <span v-for="name in resources" :key="name" class="use" :title="useLabel(container, name)">
            <span>{{ amountText(amountOf(container, name), name) }}</span>
            <MeterBar
              v-if="hasBar(name)"
              :label="useLabel(container, name)"
              :used="amountOf(container, name)"
              :total="scales[name]"
            />
          </span>
        </template>
        <span v-else class="idle third">{{ isMeasured ? 'not running' : 'not recorded' }}</span>
        <ChangeCounts :changes="container" :of="`${container.name} in ${pod.pod}`" none="" />
      </div>
      <MoreItems
        class="more"
        :count="pod.containers.length - containersOf(pod).length"
        label="Other containers"
        :items="pod.containers.filter((each) => !containersOf(pod).includes(each)).map(lineOf)"
      />
    </div>
    <div class="foot">
      <span class="rest">
        <MoreItems
          v-slot="{ close }"
          :count="hidden.length"
          label="Other pods"
          :text="`+ ${counted(hidden.length, 'more pod')}`"
        >
          <span v-for="pod in hidden.slice(0, listedMax)" :key="pod.key" class="other">
            <PodChip :pod="pod.pod" v-bind="opening(pod)" @click="close" />
            <span class="second">{{ pod.containers.map(lineOf).join(' · ') }}</span>
          </span>
          <span v-if="hidden.length > listedMax" class="second">and {{ hidden.length - listedMax }} that use less</span>
        </MoreItems>
        <span v-if="tally" class="second period">{{
          isGap(tally) ? 'Starts and exits were not counted' : `All, ${periodText(tally)}`
        }}</span>
      </span>
      <ChangeCounts v-if="tally && !isGap(tally)" :changes="changesIn(tally.rows)" of="all containers" none="none" />
    </div>
  </div>
</template>

<style scoped>
.sandbox-list {
  display: grid;
  grid-template-columns:
    minmax(120px, 3.4fr) minmax(84px, 2fr) var(--uses)
    minmax(42px, max-content) minmax(44px, max-content);
  align-content: start;
  gap: 3px var(--space-2);
  font-variant-numeric: tabular-nums;
}
.head,
.box,
.container,
.foot {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
}
.head,
.box,
.foot {
  padding-right: var(--space-2);
}
.head button {
  min-height: 24px;
  text-align: left;
}
.head [aria-pressed='true'],
.head button:hover {
  color: var(--text);
}
.head [aria-pressed='false']:not(:hover) span {
  visibility: hidden;
}
.end {
  justify-self: end;
}
.box {
  grid-auto-rows: 26px;
  row-gap: 0;
  border: 1px solid var(--hairline-strong);
  border-radius: 14px;
  background: var(--depth-2);
  --meter-colour: var(--accent);
}
.system {
  border-color: var(--hairline);
  background: none;
  color: var(--text-second);
  --meter-colour: var(--text-third);
}
.ended {
  border-style: dashed;
  background: none;
}
.pod,
.name,
.use,
.rest,
.other {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}
.pod {
  padding-left: 1px;
}
.node {
  flex: none;
  max-width: 36%;
  margin-left: auto;
}
.container,
.more {
  grid-column: 2 / -1;
}
.use > :first-child {
  min-width: 5ch;
  text-align: right;
}
.use > .meter {
  flex: 1;
}
.idle {
  grid-column: span 2;
}
.rest {
  grid-column: span 4;
}
.rest :deep(.more-items > button) {
  min-height: 24px;
}
.period {
  margin-left: auto;
  line-height: 24px;
  white-space: nowrap;
}
</style>
