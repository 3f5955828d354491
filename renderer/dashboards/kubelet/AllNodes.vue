<script setup lang="ts">
import { computed } from 'vue'
import { code, prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { targetId } from '../../../preload/contract/debugger.ts'
import { kubeletWork } from '../../../preload/contract/topics/node-work.ts'
import { conditionsOf } from '../../../main/explain/objects/health.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CpuTrend from '../node/CpuTrend.vue'
import { plainStory, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { resourceNames } from '../node/use-figures.ts'
import { countedMs, isGap, periodText } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import { useTally } from '../now/use-tally.ts'
import ShortName from '../picture/ShortName.vue'
import { tense } from '../picture/tense.ts'
import BusiestPods from './BusiestPods.vue'
import { fullest, fullestText, fullnessOf, loadOf, nodeWork, roomOf, workOf, type Load } from './kubelet-figures.ts'
import LoadMeters from './LoadMeters.vue'
import { layOutNodes } from './node-layout.ts'
import WorkCounts from './WorkCounts.vue'

/** All nodes side by side. `machine` is the one whose kubelet the menu offers to hold. */
defineProps<{ machine: string }>()
const cluster = useCluster()
const navigation = useNavigation()
const { value: use } = useLatest('observe.use', () => ({}))
const tally = useTally(kubeletWork, () => ({}))
const rooms = computed(() =>
  cluster.nodes
    .map((node) => {
      const pods = cluster.podsByNode.get(node.metadata.name) ?? []
      const isReady = conditionsOf(node).some(({ type, status }) => type === 'Ready' && status === 'True')
      return { room: roomOf(node, pods), podCount: pods.length, isReady, health: cluster.health(node) }
    })
    .sort((a, b) => a.room.name.localeCompare(b.room.name, 'en', { numeric: true })),
)
const cards = computed(() => {
  const uses = new Map(use.value?.nodes.map((each) => [each.name, each]))
  return rooms.value.map(({ room, ...rest }) => {
    const load = loadOf(room, uses.get(room.name))
    const count = Math.max(fullnessOf(load, 'used')?.percent ?? 0, fullnessOf(load, 'requested')!.percent)
    return { ...rest, key: room.name, count, load, use: uses.get(room.name) }
  })
})
type Card = (typeof cards.value)[number]
const loads = computed(() => cards.value.map(({ load }) => load))
const byFullness = useSteadyOrder(() => cards.value)
/** The nodes that the sentence is about come before the others. */
const ranked = computed(() => {
  const named = [fullest(loads.value, 'used'), fullest(loads.value, 'requested')].filter(({ length }) => length === 1)
  const rank = ({ key, isReady }: Card): number => (named.some(([first]) => first!.node === key) ? 0 : isReady ? 2 : 1)
  return byFullness.value.toSorted((a, b) => rank(a) - rank(b))
})
const story = computed((): Story => {
  if (cluster.state === 'loading') return plainStory('Loading…')
  const text = fullestText(loads.value, tense('is', 'was'))
  const [first, ...others] = cards.value.filter(({ isReady }) => !isReady)
  if (!first) return plainStory(text)
  const who =
    others.length > 0
      ? `${counted(others.length + 1, 'node')} ${tense('are', 'were')}`
      : prose`Node ${code(first.key)} ${tense('is', 'was')}`
  return { ...plainStory(prose`${who} not ready. ${text}`), mark: 'failed' }
})

function arrange(width: number, height: number) {
  const layout = layOutNodes(cards.value.length, width, height, use.value !== undefined)
  const shown = layout.shownCount < cards.value.length ? ranked.value.slice(0, layout.shownCount) : cards.value
  return [{ ...layout, shown, hidden: ranked.value.slice(layout.shownCount) }]
}
const summary = (load: Load): string =>
  (['used', 'requested'] as const)
    .flatMap((measure) => {
      const fullness = fullnessOf(load, measure)
      return fullness ? `${fullness.percent}% of ${resourceNames[fullness.resource]} ${measure}` : []
    })
    .join(', ')
const open = (on: string): void => navigation.adjust({ on, path: [] })
</script>

<template>
  <StoryCard
    v-slot="{ width, height }"
    label="How full each node is"
    :story="story"
    :is-last-known="cluster.state === 'stale'"
    :target="targetId('kubelet', machine)"
  >
    <div
      v-for="({ shown, hidden, columns, isBrief, hasCounts, podCount, isWide, hasTrend }, index) in arrange(
        width,
        height,
      )"
      :key="index"
      class="all-nodes"
    >
      <div class="cards" data-part="nodes" :style="{ '--columns': columns }">
        <div v-for="card in shown" :key="card.key" class="tile card" role="group" :aria-label="`Node ${card.key}`">
          <button class="name" :title="`${card.health.sentence}. Open its kubelet`" @click="open(card.key)">
            <StateMark :mark="card.health.mark" :size="10" /><ShortName :name="card.key" />
            <span v-if="card.isReady" class="pods second">{{ counted(card.podCount, 'pod') }}</span>
            <span v-else class="pods error">not ready</span>
          </button>
          <LoadMeters :load="card.load" :is-brief="isBrief" />
          <BusiestPods v-if="card.use && podCount > 0" :use="card.use" :limit="podCount" :has-memory="isWide" />
          <template v-if="tally && hasCounts">
            <span v-if="isGap(tally, card.key)" class="work third">Its work was not counted</span>
            <WorkCounts
              v-else
              class="work"
              :work="nodeWork(tally, card.key)!"
              :of="card.key"
              none="No probe, restart or pull"
            >
              <span v-if="countedMs(tally, card.key) < countedMs(tally) - 5_000" class="third"
                >In {{ Math.ceil(countedMs(tally, card.key) / 1_000) }} s:</span
              >
            </WorkCounts>
          </template>
        </div>
      </div>
      <div class="rest">
        <WorkCounts
          v-if="tally && !isGap(tally)"
          :work="workOf(tally.rows)"
          of="all nodes"
          none="nothing"
          names-no-restart
        >
          <span class="second">All kubelets, {{ periodText(tally).replace('it ran', 'they ran') }}:</span>
        </WorkCounts>
        <MoreItems :count="hidden.length" label="Other nodes" :text="`+ ${counted(hidden.length, 'more node')}`">
          <button v-for="{ key, load, isReady } in hidden" :key="key" class="other" @click="open(key)">
            <span class="fact">{{ key }}</span>
            <span class="second">{{ isReady ? '' : 'not ready, ' }}{{ summary(load) }}</span>
          </button>
        </MoreItems>
      </div>
      <CpuTrend v-if="use && hasTrend" class="cpu" :view="use" />
    </div>
  </StoryCard>
</template>

<style scoped>
.all-nodes {
  display: flex;
  flex-direction: column;
  gap: 4px;
}
.cards {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 460px));
  gap: 8px;
}
.card {
  display: flex;
  flex-direction: column;
  gap: 5px;
}
.name {
  display: flex;
  align-items: center;
  gap: 6px;
  min-height: 24px;
  font-weight: 600;
}
.name:hover {
  color: var(--accent-text);
}
.pods {
  margin-left: auto;
  font-weight: 400;
  white-space: nowrap;
}
.work {
  margin-top: auto;
  line-height: 24px;
}
.rest {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-3);
  min-height: 24px;
}
.rest :deep(button),
.other {
  min-height: 24px;
}
.other {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.cpu {
  flex: 1;
}
</style>
