<script setup lang="ts">
import { computed, shallowRef, useTemplateRef, watch } from 'vue'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { counted, countText } from '../../../main/text/number.ts'
import { targetId } from '../../../preload/contract/debugger.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import { ruleConnections, type ConnectionLabel } from '../../../preload/contract/topics/network-tallies.ts'
import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import { useCore } from '../../shared/api/collection.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { vDraws } from '../../shared/design/v-draws.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CallerList from '../node/CallerList.vue'
import { coreReference, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { callersOf, callerWires, fittingLines, periodHeading, periodOf, pitchFor, rowsOf } from '../node/traffic.ts'
import TrafficTile from '../node/TrafficTile.vue'
import CountBars from '../now/CountBars.vue'
import CountButton from '../now/CountButton.vue'
import { flowWidth, groupOf, isGap } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import TrendLine from '../now/TrendLine.vue'
import { useTally } from '../now/use-tally.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting, useSize } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import OtherRules from './OtherRules.vue'
import PickMark from './PickMark.vue'
import {
  describeConnection,
  endpointCounts,
  failureWord,
  isFailing,
  nodeCounts,
  ruleLines,
  trafficText,
} from './proxy-figures.ts'
import type { RuleLine } from './proxy-figures.ts'
import type { Scene } from './proxy-scene.ts'
import { addressOf, keyOfRule, standingStory } from './proxy-story.ts'
import RuleName from './RuleName.vue'
import ServedPods from './ServedPods.vue'

/** The rules as they stand, with the last minute's connections through them. */
const props = defineProps<{
  view: NodeRulesView
  isViewPartial: boolean
  scene: Scene
  machine: string
  /** The counts are of all nodes. */
  isAll: boolean
  /** The user chose the scene's rule. */
  isChosen: boolean
}>()
const emit = defineEmits<{ choose: [key: string] }>()
const navigation = useNavigation()
const components = useComponents()
const size = useSize(useTemplateRef('drawing'))
const trendRule = shallowRef('')
const latest = useTally(ruleConnections, () => ({
  place: props.isAll ? undefined : props.machine,
  trendOf: { rule: [trendRule.value] },
}))
// The counts choose the trend's rule, so they must stay while that trend loads.
const tally = computed<TallyView<ConnectionLabel> | undefined>((before) =>
  isAvailable('observe.tally') ? (latest.value ?? before) : undefined,
)
const isCounted = computed(() => tally.value !== undefined && !isGap(tally.value))

const services = useCore('services')
const addons = computed(() => services.items.value.filter(isSystem).map(keyOf))
const lines = useSteadyOrder(() => ruleLines(props.view.rules, tally.value?.rows ?? [], addons.value))
const chosen = computed(() => {
  const usual = lines.value.find(({ key }) => key === (props.scene.rule && keyOfRule(props.scene.rule)))
  if (props.isChosen) return usual
  const own = lines.value.filter((line) => line.rule && !line.isSystem)
  return own.find(({ count }) => count > 0) ?? own.find((line) => line === usual) ?? own[0] ?? usual
})
watch(chosen, (line) => (trendRule.value = line?.key ?? ''), { immediate: true })
/** The system's rules are folded away, unless they fail or are all that there is. */
const listed = computed(() => {
  const hasOwn = lines.value.some((line) => !line.isSystem)
  return lines.value.filter((line) => !hasOwn || !line.isSystem || line === chosen.value || isFailing(line))
})

const hasFoot = computed(() => size.height >= 230)
const hasTrend = computed(() => size.height >= 230 && tally.value !== undefined && chosen.value !== undefined)
/** Below the headings. */
const room = computed(() => size.height - 36)
const ruleRoom = computed(() => room.value - 24 - (hasFoot.value ? 28 : 0))
const shown = computed(() => fittingLines(listed.value, fitting(ruleRoom.value, 30), chosen.value))
const pitch = computed(() => pitchFor(ruleRoom.value, shown.value.length))
const hidden = computed(() => lines.value.filter((line) => !shown.value.includes(line)))
const rest = computed(() => groupOf(hidden.value.flatMap(rowsOf)))
const callers = computed(() => callersOf(listed.value))

const podRoom = computed(() => room.value - (hasTrend.value ? 124 : 0))
const counts = computed(() => (chosen.value && isCounted.value ? endpointCounts(chosen.value) : undefined))
const podCount = computed(() => chosen.value?.rule?.endpointCount ?? 0)
const podPitch = computed(() => [70, 52].find((each) => podCount.value * each + 24 <= podRoom.value) ?? 28)
const nodeRoom = computed(() => podRoom.value - Math.max(1, podCount.value) * podPitch.value - 72)
const gapCount = computed(() => {
  const { value: view } = tally
  if (!props.isAll || !view || isGap(view)) return 0
  return components.instancesOf('kube-proxy').filter(({ machine }) => isGap(view, machine)).length
})
const endpoints = computed(() => chosen.value?.rule?.endpoints.slice(0, fitting(podRoom.value - 24, 28)) ?? [])

const story = computed((): Story => {
  const { mode, standing } = props.scene
  const usual = standingStory(chosen.value?.rule, mode, standing)
  if (props.isChosen || standing?.upkeep || !tally.value) return usual
  const text = trafficText(lines.value, props.isAll, periodOf(tally.value))
  if (text === undefined) return usual
  return { ...usual, mark: lines.value.some(isFailing) ? 'failed' : 'running', text }
})
const playback = usePlayback(
  () => chosen.value?.key ?? '',
  () => story.value.steps,
)
const wires = computed((): Wire[] => {
  const line = chosen.value
  const largest = Math.max(0, ...shown.value.map(({ count }) => count))
  const leg = (from: string, to: string, count = 0): Wire =>
    count > 0 ? { from, to, tone: 'flow', width: flowWidth(count, largest), plain: true } : { from, to }
  return [
    ...callerWires(shown.value),
    ...(line ? [leg('no caller', `line ${line.key}`), leg(`line ${line.key}`, 'pick', line.served.count)] : []),
    ...endpoints.value.map(({ text }) =>
      leg('pick', `pod ${text}`, counts.value?.find(({ key }) => key === text)?.count),
    ),
  ]
})

function noteOf(line: RuleLine | undefined): string | undefined {
  if (!line) return undefined
  if (!line.rule) return props.isViewPartial || props.view.total > props.view.rules.length ? undefined : 'removed'
  if (line.rule.endpointCount > 0) return undefined
  return line.rule.localOnly ? 'no local pod' : 'no ready pod'
}

function choose(line: RuleLine): void {
  if (line === chosen.value && props.isChosen) navigation.selectObject(coreReference('Service', line.name))
  else emit('choose', line.key)
}
</script>

<template>
  <StoryCard
    label="How a connection to a Service reaches a pod"
    :story="story"
    :playback="playback"
    :wires="wires"
    :target="isAll ? undefined : targetId('kube-proxy', machine)"
  >
    <div ref="drawing" class="now" :style="{ '--pitch': `${pitch}px` }">
      <div class="kernel" />
      <span class="heading at-callers">Callers<span v-if="!isAll" class="wide"> on this node</span></span>
      <span class="one-line at-rules">
        <span class="heading">Match the address</span>
        <span v-if="isViewPartial" class="second">some rules are not recorded</span>
        <span v-else class="second" data-part="detail">{{ periodHeading(tally) }}</span>
      </span>
      <span class="heading at-pick">Pick one</span>
      <span class="heading at-pods"
        >Pods<template v-if="chosen?.rule">
          of <RuleName :name="chosen.name" :cluster-ip="chosen.rule.clusterIp" :among="view.rules" /></template
      ></span>

      <CallerList
        class="callers"
        data-part="client"
        :callers="callers"
        :lines="shown"
        :room="room"
        label="Connections"
        :describe="describeConnection"
        >Any client</CallerList
      >
      <div class="rules" role="group" aria-label="Rules" data-part="rules">
        <TrafficTile
          v-for="line in shown"
          :key="line.key"
          v-draws="coreReference('Service', line.name)"
          :class="{
            rule: line.rule,
            missing: !line.rule,
            lit: line === chosen && playback.reached(1),
            muted: line.isSystem,
          }"
          :aria-current="line === chosen || undefined"
          :title="line.rule ? `${line.name}, ${addressOf(line.rule)}/${line.rule.protocol}` : line.name"
          :line="line"
          :label="`Connections to ${line.name}`"
          :failure="failureWord(line.failed.rows)"
          :is-counted="isCounted"
          :describe="describeConnection"
          :on-choose="line.rule && (() => choose(line))"
        >
          <RuleName :name="line.name" :cluster-ip="line.rule?.clusterIp" :among="view.rules" />
          <span v-if="line.rule" class="fact second address">{{ addressOf(line.rule) }}</span>
        </TrafficTile>
        <span v-if="shown.length === 0" class="tile missing">No rules</span>
        <p class="rest second">
          <OtherRules
            :rules="hidden.flatMap(({ rule }) => rule ?? [])"
            :count="view.total - shown.filter(({ rule }) => rule).length"
            :system-count="hidden.filter((line) => line.rule && line.isSystem).length"
            @choose="$emit('choose', $event)"
          />
          <CountButton
            v-if="rest.count > 0"
            data-part="detail"
            :group="rest"
            :text="countText(rest.count)"
            label="Connections through the other rules"
            :describe="describeConnection"
          />
        </p>
      </div>
      <div class="picks">
        <div v-for="(line, index) in shown" :key="line.key" class="beside">
          <PickMark
            v-if="line === chosen && line.rule"
            :rule="line.rule"
            :is-dropped="line.rule.localOnly"
            :is-reached="playback.reached(2)"
            :is-crowded="noteOf(shown[index + 1]) !== undefined"
          />
          <span v-else :class="line.failed.count > 0 ? 'error' : 'second'" data-part="detail">{{ noteOf(line) }}</span>
        </div>
      </div>
      <div class="side">
        <ServedPods
          v-if="chosen?.rule"
          :rule="chosen.rule"
          :shown="endpoints"
          :counts="counts"
          :machine="isAll ? undefined : machine"
          :pitch="podPitch"
        />
        <TrendLine v-if="hasTrend && tally" :view="tally" heading="Its connections a minute" counts-minutes />
        <div v-if="isAll && chosen?.count && nodeRoom >= 52" data-part="nodes">
          <span class="heading">By the node whose rule matched</span>
          <CountBars
            :groups="nodeCounts([chosen])"
            :limit="fitting(nodeRoom, 26)"
            noun="node"
            label="Connections by node"
            :describe="describeConnection"
          />
        </div>
      </div>
      <span v-if="hasFoot" class="foot one-line second" data-part="proxy">
        <span v-if="gapCount > 0">{{ counted(gapCount, 'node') }} not counted.</span>
        <span>Rules in {{ isAll ? 'each' : 'the' }} node’s kernel ({{ view.mode }}).</span>
        <span data-part="explanation">Packets never pass through kube-proxy.</span>
      </span>
    </div>
  </StoryCard>
</template>

<style scoped>
.now {
  display: grid;
  grid-template:
    36px minmax(0, 1fr) auto / [callers] minmax(0, 0.95fr) 5cqw [rules] minmax(0, 2fr)
    [pick] 108px 3.5cqw [pods] minmax(0, 1.5fr);
  height: calc(100cqh - 2 * var(--space-2));
}
.kernel {
  z-index: -2;
  grid-area: 1 / rules / -1 / span 2;
  margin-left: -12px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-0);
}
.at-callers,
.at-rules,
.at-pick,
.at-pods {
  grid-row: 1;
  margin-top: 8px;
}
.at-callers,
.callers {
  grid-column: callers;
}
.at-rules,
.rules {
  grid-column: rules;
  min-width: 0;
}
.at-pick,
.picks {
  grid-column: pick;
  text-align: center;
}
.at-pods,
.side {
  display: flex;
  grid-column: pods;
  min-width: 0;
}
.at-pods {
  align-items: baseline;
  gap: 4px;
}
.rules,
.picks {
  grid-row: 2;
}
.callers,
.side {
  grid-row: 2 / -1;
}
.rest {
  display: flex;
  justify-content: space-between;
  padding-inline: 9px;
}
.beside {
  display: grid;
  place-content: center;
  height: min(38px, var(--pitch) - 4px);
  margin-bottom: max(4px, var(--pitch) - 38px);
  white-space: nowrap;
  --pick: min(52px, var(--pitch) + 6px);
}
.side {
  flex-direction: column;
  gap: 16px;
}
.side > .trend {
  flex: 1;
}
.now > .foot {
  grid-area: 3 / rules / auto / span 2;
  justify-content: end;
  margin: 0 10px 6px 0;
}
@container picture (max-width: 900px) {
  .now {
    grid-template-columns:
      [callers] minmax(0, 1.1fr) 4.5cqw [rules] minmax(0, 1.6fr) [pick] 98px 2cqw
      [pods] minmax(0, 1.4fr);
  }
  .wide {
    display: none;
  }
}
@container picture (max-width: 760px) {
  .now {
    grid-template-columns:
      [callers] minmax(0, 1fr) 4.5cqw [rules] minmax(0, 1.5fr) [pick] 72px 2cqw
      [pods] minmax(0, 1.5fr);
  }
  .beside {
    line-height: 1;
    white-space: normal;
  }
  .beside :deep(.how) {
    display: none;
  }
}
</style>
