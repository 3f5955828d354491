<script setup lang="ts">
import { computed } from 'vue'
import { splitKey } from '../../../main/api/machinery/object.ts'
import { counted, countText } from '../../../main/text/number.ts'
import type { QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import PodChip from '../picture/PodChip.vue'
import WorkedPod from '../picture/WorkedPod.vue'
import QueueTray from '../picture/QueueTray.vue'
import { tense } from '../picture/tense.ts'
import type { PlacedPod } from './use-decision.ts'
import { draggedPodType, type Placement } from './use-placement.ts'

/** The pods that wait for the scheduler, and those that it placed for the subject. */
const props = defineProps<{
  /** The pods without a node, as `namespace/name`. */
  pending: readonly string[]
  /** A held scheduler's queues, which have the order of its next steps. */
  queues: QueuesView | undefined
  placed: readonly PlacedPod[]
  placedCount: number
  /** The pod that is drawn. */
  chosen: string | undefined
  isLit: boolean
  placement: Placement
  held: boolean
  rows: number
}>()
const listedMax = 300
const subject = useSubject()
const work = useWork()
const waiting = computed(() => {
  if (!props.queues) return { count: props.pending.length, pods: props.pending.slice(0, listedMax) }
  const { active, backoff, unschedulable, counts } = props.queues
  const pods = [...active, ...backoff, ...unschedulable].map(({ pod }) => pod)
  return { count: counts.active + counts.backoff + counts.unschedulable, pods }
})
/** The first of `pods`, with the chosen one among them. */
function firstOf(pods: readonly string[], count: number): readonly string[] {
  const { chosen } = props
  const first = pods.slice(0, count)
  if (!chosen || count === 0 || !pods.includes(chosen) || first.includes(chosen)) return first
  return [chosen, ...first.slice(0, -1)]
}
const shown = computed(() =>
  firstOf(waiting.value.pods, props.held ? Math.max(3, props.rows) : Math.max(1, props.rows - 2)),
)
const rest = computed(() => waiting.value.pods.filter((pod) => !shown.value.includes(pod)))
const unlisted = computed(() => waiting.value.count - waiting.value.pods.length)
const placedShown = computed(() => {
  const taken = Math.max(1, shown.value.length) + Number(waiting.value.count > shown.value.length)
  const room = Math.max(0, props.rows - taken)
  const pods = props.placed.map(({ pod }) => pod)
  const first = firstOf(pods, props.placedCount > room ? Math.max(0, room - 1) : room)
  return props.placed.filter(({ pod }) => first.includes(pod))
})
const placedRest = computed(() => props.placed.filter((each) => !placedShown.value.includes(each)))
const placedTitle = computed(() => `Placed ${counted(props.placedCount, 'pod')}`)

function pick({ item }: PlacedPod): void {
  props.placement.choose(undefined)
  work.pick(item)
}
function choose(pod: string): void {
  const canPlace = props.placement.pods.includes(pod)
  props.placement.choose(canPlace ? pod : undefined)
  const { namespace = '', name } = splitKey(pod)
  if (!canPlace) subject.followObject({ kind: 'Pod', namespace, name })
}
</script>

<template>
  <div class="pods" data-part="queue">
    <h2 class="heading">
      <i v-if="isLit" class="step">1</i>Queue {{ tense('now', 'then') }} <small>pods without a node</small>
    </h2>
    <DependencyFault component="api-server" />
    <QueueTray
      label="Waiting pods"
      :count="waiting.count"
      :shown="shown.length"
      :held="held"
      empty="No pod is waiting"
      data-anchor="tray"
    >
      <PodChip
        v-for="pod in shown"
        :key="pod"
        :pod="pod"
        mark="pending"
        :lit="isLit && pod === chosen"
        :data-anchor="pod === chosen ? 'source' : undefined"
        :draggable="placement.pods.includes(pod)"
        @choose="choose(pod)"
        @dragstart="$event.dataTransfer?.setData(draggedPodType, pod)"
      />
      <template #rest="{ close }">
        <PodChip v-for="pod in rest" :key="pod" :pod="pod" mark="pending" @choose="(choose(pod), close())" />
        <span v-if="unlisted > 0" class="second">Objects lists the other {{ countText(unlisted) }}.</span>
      </template>
    </QueueTray>
    <h2 v-if="placedShown.length > 0" class="heading placed">{{ placedTitle }}</h2>
    <WorkedPod
      v-for="each in placedShown"
      :key="each.item.pick.key"
      :pod="each.pod"
      :uid="each.uid"
      :lit="each.pod === chosen"
      :data-anchor="each.pod === chosen ? 'source' : undefined"
      @choose="pick(each)"
      ><span class="node second">→ {{ each.node }}</span></WorkedPod
    >
    <MoreItems
      v-slot="{ close }"
      :count="placedCount - placedShown.length"
      label="Other placed pods"
      :text="placedShown.length > 0 ? undefined : placedTitle"
    >
      <WorkedPod
        v-for="each in placedRest"
        :key="each.item.pick.key"
        :pod="each.pod"
        :uid="each.uid"
        @choose="(pick(each), close())"
        ><span class="node second">→ {{ each.node }}</span></WorkedPod
      >
      <span v-if="placedCount > placed.length" class="second"
        >Objects lists the other {{ countText(placedCount - placed.length) }}.</span
      >
    </MoreItems>
  </div>
</template>

<style scoped>
.pods {
  display: flex;
  flex-direction: column;
  gap: 4px;
  min-width: 0;
}
.placed {
  margin-top: 6px;
}
.node {
  flex: none;
  max-width: 50%;
  margin-left: auto;
  overflow: hidden;
  text-overflow: ellipsis;
}
@container picture (max-width: 960px) {
  .pods .queue-tray {
    flex-flow: row wrap;
    align-items: center;
    justify-content: start;
  }
}
</style>
