<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { counted } from '../../../main/text/number.ts'
import { targetId } from '../../../preload/contract/debugger.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CallerList from '../node/CallerList.vue'
import { coreReference, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { callersOf, callerWires, fittingLines, periodHeading, periodOf, pitchFor } from '../node/traffic.ts'
import CountBars from '../now/CountBars.vue'
import { flowWidth, isGap } from '../now/counts.ts'
import TrendLine from '../now/TrendLine.vue'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting, useSize } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import { describeConnection, endpointCounts, isFailing, nodeCounts, trafficText } from './proxy-figures.ts'
import type { RuleLine } from './proxy-figures.ts'
import { standingStory } from './proxy-story.ts'
import RuleName from './RuleName.vue'
import RulePicks from './RulePicks.vue'
import RuleTiles from './RuleTiles.vue'
import ServedPods from './ServedPods.vue'
import { useRuleLines, type RuleSource } from './use-rule-lines.ts'

/** The rules as they stand, with the last minute's connections through them. */
const props = defineProps<RuleSource & { isViewPartial: boolean }>()
const emit = defineEmits<{ choose: [key: string] }>()
const navigation = useNavigation()
const components = useComponents()
const size = useSize(useTemplateRef('drawing'))
const { tally, isCounted, lines, chosen, listed } = useRuleLines(props)

const hasFoot = computed(() => size.height >= 230)
const hasTrend = computed(() => size.height >= 230 && tally.value !== undefined && chosen.value !== undefined)
/** Below the headings. */
const room = computed(() => size.height - 36)
const ruleRoom = computed(() => room.value - 24 - (hasFoot.value ? 28 : 0))
const shown = computed(() => fittingLines(listed.value, fitting(ruleRoom.value, 30), chosen.value))
const pitch = computed(() => pitchFor(ruleRoom.value, shown.value.length))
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
      <RuleTiles
        class="rules"
        :view="view"
        :lines="lines"
        :shown="shown"
        :chosen="chosen"
        :is-counted="isCounted"
        :is-reached="playback.reached(1)"
        @choose="choose"
        @choose-other="$emit('choose', $event)"
      />
      <RulePicks
        class="picks"
        :shown="shown"
        :chosen="chosen"
        :has-all-rules="!isViewPartial && view.total <= view.rules.length"
        :is-reached="playback.reached(2)"
      />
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
    36px minmax(0, 1fr) auto / [callers] minmax(170px, 0.95fr) 5cqw [rules] minmax(0, 2fr)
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
}
</style>
