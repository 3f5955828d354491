<script setup lang="ts">
import { computed } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import type { HeartbeatView } from '../../../preload/contract/topics/pod-lanes.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'
import { clockText } from '../../../main/text/time.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ComponentTile from '../node/ComponentTile.vue'
import { memoryText } from '../../shared/format/resources.ts'

/** The node's memory with its eviction line, and the kubelet's heartbeat. `saysNow` sets them apart from earlier lanes. */
const props = defineProps<{ machine: string; heartbeat: HeartbeatView | undefined; down: boolean; saysNow: boolean }>()
const navigation = useNavigation()
const { value: eviction } = useTopic(() => `kubelet@${props.machine}`, 'eviction')
const memory = computed(() => {
  if (!eviction.value) return undefined
  const { signals, thresholds, ranking, conditions } = eviction.value
  const { available, capacity } = signals['memory.available']
  const workloads = new Map<string, number>()
  let system = capacity - available
  for (const { namespace, name, memoryBytes } of ranking) {
    if (isSystemPod(`${namespace}/${name}`)) continue
    const colour = workloadColour(namespace, workloadOfPod(name))
    workloads.set(colour, (workloads.get(colour) ?? 0) + memoryBytes)
    system -= memoryBytes
  }
  const share = (bytes: number): string => `${(100 * bytes) / capacity}%`
  const reserve = Math.max(
    0,
    ...thresholds.filter(({ signal }) => signal === 'memory.available').map(({ amount }) => amount),
  )
  return {
    text: `${memoryText(capacity - available)} of ${memoryText(capacity)}`,
    parts: [['var(--text-third)', system] as const, ...[...workloads].sort()].map(([background, bytes]) => ({
      background,
      width: share(bytes),
    })),
    reserve: reserve > 0 ? { text: memoryText(reserve), width: share(reserve) } : undefined,
    pressure: conditions.join(', '),
  }
})

const slots = 8
const isSilent = computed(() => props.down || props.heartbeat?.apiProblem !== undefined)
const lastRenewal = computed(() => props.heartbeat?.renewals.findLast(({ renewed }) => renewed))
/** A spike for each renewal, and a flat line for each miss. */
const pulse = computed(() => {
  const renewals = [
    ...(props.heartbeat?.renewals ?? []).map(({ renewed }) => renewed),
    ...(props.down ? [false, false, false] : []),
  ].slice(-slots)
  return `M0 14h${(slots - renewals.length) * 30}${renewals.map((renewed) => (renewed ? 'h9l3-12l4 18l2-6h12' : 'h30')).join('')}`
})
const selectLease = (): void =>
  navigation.selectObject({
    group: 'coordination.k8s.io',
    kind: 'Lease',
    namespace: 'kube-node-lease',
    name: props.machine,
  })
</script>

<template>
  <div class="vitals">
    <button v-if="memory" class="memory" data-part="memory" @click="navigation.selectObject(nodeReference(machine))">
      <span class="heading"
        >Node memory{{ saysNow ? ' now' : '' }} <small>{{ memory.text }}</small></span
      >
      <b v-if="memory.pressure" class="error clip">{{ memory.pressure }}</b>
      <span v-else class="third clip">{{
        memory.reserve ? `evicts below ${memory.reserve.text} free` : 'no eviction threshold'
      }}</span>
      <span class="tank">
        <i v-for="part in memory.parts" :key="part.background" :style="part" />
        <i v-if="memory.reserve" class="reserve" :style="{ width: memory.reserve.width }" />
      </span>
    </button>
    <div class="heartbeat" data-part="heartbeat">
      <button
        class="pulse"
        :class="{ silent: isSilent }"
        title="The kubelet renews the node’s Lease every 10 s"
        @click="selectLease"
      >
        <span class="heading clip"
          >Heartbeat{{ saysNow ? ' now' : '' }}
          <small v-if="isSilent"
            ><b class="error">{{ down ? 'stopped' : 'failing' }}</b></small
          >
          <small v-else-if="heartbeat?.notReady"><b class="error">node NotReady</b></small>
          <small v-else>every 10 s</small>
          <small v-if="lastRenewal" class="last">· last at {{ clockText(lastRenewal.time) }}</small>
        </span>
        <svg viewBox="0 0 240 22" preserveAspectRatio="none" aria-hidden="true"><path :d="pulse" /></svg>
      </button>
      <ComponentTile
        component="api-server"
        name="API server"
        :problem="!down && heartbeat?.apiProblem ? 'no contact' : undefined"
      />
    </div>
  </div>
</template>

<style scoped>
.vitals {
  display: grid;
  grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
  gap: 4cqw;
  padding-top: 5px;
  border-top: 1px solid var(--hairline);
}
.memory {
  display: grid;
  grid-template-columns: auto auto;
  align-content: space-between;
  justify-content: space-between;
  gap: 0 var(--space-2);
}
.tank {
  position: relative;
  display: flex;
  grid-column: 1 / -1;
  height: 16px;
  border: 1px solid var(--hairline-strong);
  border-radius: 3px;
  background: var(--depth-0);
}
.tank i {
  min-width: 3px;
}
.reserve {
  position: absolute;
  inset: -5px 0 0 auto;
  border-left: 2px solid var(--text);
  background: repeating-linear-gradient(135deg, var(--text-third) 0 1px, transparent 1px 4px) 0 5px no-repeat;
}
.heartbeat {
  display: flex;
  align-items: end;
}
.pulse {
  display: grid;
  flex: 1;
  min-width: 90px;
  padding-bottom: 3px;
}
.pulse svg {
  width: 100%;
  height: 20px;
  fill: none;
  stroke: var(--text-third);
  stroke-width: 1.5;
  stroke-linejoin: round;
}
.silent svg {
  stroke: var(--danger);
}
path {
  vector-effect: non-scaling-stroke;
}
@container picture (max-width: 960px) {
  .last {
    display: none;
  }
}
</style>
