<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import { foldedValue } from '../../../preload/contract/tally.ts'
import { dnsLookups, dnsQueries } from '../../../preload/contract/topics/network-tallies.ts'
import type { DnsServer, DnsServiceRecord } from '../../../preload/contract/topics/node-network.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { vDraws } from '../../shared/design/v-draws.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CallerList from '../node/CallerList.vue'
import { coreReference, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { callersOf, callerWires, fittingLines, periodHeading, periodOf, pitchFor, rowsOf } from '../node/traffic.ts'
import TrafficTile from '../node/TrafficTile.vue'
import CountButton from '../now/CountButton.vue'
import { flowWidth, groupOf, isGap } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import TrendLine from '../now/TrendLine.vue'
import { useTally } from '../now/use-tally.ts'
import ShortName from '../picture/ShortName.vue'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting, useSize } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import { describeLookup, lookupResults, missesOf, nameLines, totalsOf, trafficText } from './dns-figures.ts'
import { answerOf, isSystemRecord, standingStory } from './dns-story.ts'
import PluginCounts from './PluginCounts.vue'

/** The names that CoreDNS knows, with the last minute's lookups in the whole cluster. */
const props = defineProps<{ server: DnsServer | undefined }>()
const navigation = useNavigation()
const size = useSize(useTemplateRef('drawing'))
const lookups = useTally(dnsLookups, () => ({ trendOf: { result: lookupResults } }))
const queries = useTally(dnsQueries, () => ({}))
const isCounted = computed(() => lookups.value !== undefined && !isGap(lookups.value))
const lines = useSteadyOrder(() => nameLines(props.server, lookups.value?.rows ?? []))
/** The system's names are folded away, unless they were asked for or are all that there is. */
const listed = computed(() => {
  const hasOwn = props.server?.services.some((each) => !isSystemRecord(each))
  return lines.value.filter(({ service, count }) => !hasOwn || count > 0 || !(service && isSystemRecord(service)))
})
/** Below the headings, and above the last line. */
const room = computed(() => size.height - 36 - 24)
const shown = computed(() => fittingLines(listed.value, fitting(room.value, 30)))
const hidden = computed(() => lines.value.filter((line) => !shown.value.includes(line)))
const rest = computed(() => groupOf(hidden.value.flatMap(rowsOf)))
const hasTrend = computed(() => size.height >= 220 + 28 * (props.server?.plugins.length ?? 0))

const story = computed((): Story => {
  const usual = standingStory(props.server)
  const text = usual.mark === 'running' && lookups.value && trafficText(lines.value, periodOf(lookups.value))
  return text ? { mark: totalsOf(lines.value).failed > 0 ? 'failed' : 'running', text, steps: [] } : usual
})
const playback = usePlayback(
  () => '',
  () => [],
)
const wires = computed((): Wire[] => {
  const largest = Math.max(0, ...shown.value.map(({ count }) => count))
  const onward = shown.value.map(({ key, count, served }): Wire => {
    const ends = { from: `line ${key}`, to: 'server', plain: true }
    if (served.count > 0) return { ...ends, tone: 'flow', width: flowWidth(served.count, largest) }
    return { ...ends, tone: count > 0 ? 'failed' : 'quiet' }
  })
  return [...callerWires(shown.value), ...onward]
})
const referenceOf = ({ namespace, name }: DnsServiceRecord): ObjectReference =>
  coreReference('Service', `${namespace}/${name}`)
</script>

<template>
  <StoryCard
    label="How a pod looks up a name"
    :story="story"
    :playback="playback"
    :wires="wires"
    :is-last-known="server?.running === false"
  >
    <div ref="drawing" class="now" :style="{ '--pitch': `${pitchFor(room, shown.length)}px` }">
      <span class="heading at-callers">Callers</span>
      <span class="one-line at-names">
        <span class="heading">Names</span>
        <span class="second" data-part="detail">lookups, {{ periodHeading(lookups) }}</span>
      </span>
      <div class="callers" data-part="search-list">
        <CallerList
          :callers="callersOf(lines)"
          :lines="shown"
          :room="room - 28"
          label="Lookups"
          :describe="describeLookup"
          >Any pod</CallerList
        >
        <p class="second" data-part="explanation">A short name works within its namespace.</p>
      </div>
      <div class="names" role="group" aria-label="Names" data-part="services">
        <TrafficTile
          v-for="line in shown"
          :key="line.key"
          v-draws="line.service && referenceOf(line.service)"
          :class="{ muted: line.service && isSystemRecord(line.service) }"
          :title="line.service ? `${line.key}.svc.${server?.domain}` : line.key"
          :line="line"
          :label="`Lookups of ${line.key}`"
          failure="failed"
          :is-counted="isCounted"
          :describe="describeLookup"
          :on-choose="line.service && (() => navigation.selectObject(referenceOf(line.service!)))"
        >
          <ShortName :name="line.key === foldedValue ? 'many others' : line.key" />
          <span v-if="line.service" class="fact second answer">{{ answerOf(line.service) }}</span>
          <span v-else-if="line.failed.count > 0" class="second">{{ line.failed.rows[0]!.labels.result }}</span>
        </TrafficTile>
        <p class="rest second">
          <MoreItems
            :count="hidden.length"
            :text="`+ ${counted(hidden.length, 'other name')}`"
            label="Other names"
            :items="hidden.map(({ key }) => key)"
          />
          <CountButton
            v-if="rest.count > 0"
            data-part="detail"
            :group="rest"
            :text="countText(rest.count)"
            label="Lookups of the other names"
            :describe="describeLookup"
          />
        </p>
      </div>
      <div class="side">
        <PluginCounts :server="server" :queries="queries" :misses="missesOf(lookups?.rows ?? [])" />
        <TrendLine v-if="hasTrend && lookups" :view="lookups" heading="Lookups a minute" counts-minutes />
      </div>
    </div>
  </StoryCard>
</template>

<style scoped>
.now {
  display: grid;
  grid-template: 36px minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1.8fr) minmax(0, 1.9fr);
  column-gap: 5cqw;
  height: calc(100cqh - 2 * var(--space-2));
}
.at-callers,
.at-names {
  margin-top: 8px;
}
.callers {
  display: flex;
  grid-area: 2 / 1;
  flex-direction: column;
  justify-content: space-between;
}
.names {
  grid-area: 2 / 2;
}
.rest {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  padding-inline: 9px;
  white-space: nowrap;
}
.rest > .count {
  margin-left: auto;
}
.side {
  display: flex;
  grid-area: 1 / 3 / -1;
  flex-direction: column;
  gap: 16px;
}
.side > .trend {
  flex: 1;
}
@container picture (max-width: 900px) {
  .now {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.5fr) minmax(0, 1.5fr);
    column-gap: 3.5cqw;
  }
}
</style>
