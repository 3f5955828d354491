<script setup lang="ts">
import { computed } from 'vue'
import { keyOf, splitKey } from '../../../main/api/machinery/object.ts'
import { isSystemNamespace } from '../../../main/api/machinery/system-namespace.ts'
import type { QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { countText } from '../../../main/text/number.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import PodChip from '../picture/PodChip.vue'
import QueueTray from '../picture/QueueTray.vue'
import { draggedPodType, type Placement } from './use-placement.ts'

/** The pods that wait for the scheduler, and those that it placed. Without `queues`, the API says which wait. */
const props = defineProps<{
  queues: QueuesView | undefined
  placed: readonly string[]
  placedTitle: string
  /** The pod whose decision is drawn. */
  chosen: string | undefined
  placement: Placement
  held: boolean
  rows: number
}>()
const listedMax = 300
const cluster = useCluster()
const subject = useSubject()
const waiting = computed(() => {
  if (!props.queues) {
    const pods = cluster.podsByNode.get('') ?? []
    return { count: pods.length, pods: pods.slice(0, listedMax).map(keyOf) }
  }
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
  const own = props.placed.filter((pod) => pod === props.chosen || !isSystemNamespace(pod))
  return firstOf(own, props.placed.length > room ? Math.max(0, room - 1) : room)
})
const placedRest = computed(() => props.placed.filter((pod) => !placedShown.value.includes(pod)))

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
      <i class="step">1</i>Queue <small>pods without a node {{ isPast ? 'then' : 'now' }}</small>
    </h2>
    <DependencyFault component="api-server" />
    <QueueTray label="Waiting pods" :count="waiting.count" :shown="shown.length" :held="held" empty="No pod is waiting">
      <PodChip
        v-for="pod in shown"
        :key="pod"
        :pod="pod"
        mark="pending"
        :lit="pod === chosen"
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
    <PodChip
      v-for="pod in placedShown"
      :key="pod"
      :pod="pod"
      mark="completed"
      :lit="pod === chosen"
      :data-anchor="pod === chosen ? 'source' : undefined"
      @choose="choose(pod)"
    />
    <MoreItems
      v-slot="{ close }"
      :count="placedRest.length"
      label="Other placed pods"
      :text="placedShown.length > 0 ? undefined : placedTitle"
    >
      <PodChip v-for="pod in placedRest" :key="pod" :pod="pod" mark="completed" @choose="(choose(pod), close())" />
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
@container picture (max-width: 960px) {
  .pods .queue-tray {
    flex-flow: row wrap;
    align-items: center;
    justify-content: start;
  }
}
</style>
