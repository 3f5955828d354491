<script setup lang="ts">
import { Globe, Network, Send } from '@lucide/vue'
import { computed } from 'vue'
import type { ServiceSpec, ServiceStatus } from '../../../main/api/generated/types.ts'
import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import { defaultRate, referenceOf, sendTraffic } from '../../experiments/traffic/actions.ts'
import ShortName from '../../dashboards/picture/ShortName.vue'
import { perSecondText } from '../../experiments/traffic/format.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { chapterAt } from '../../shared/bridge/past.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useImages } from '../../shared/stores/images.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { loadText, targetKey } from './load.ts'
import { behindText } from './past-counts.ts'
import type { MapService } from './use-map-services.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

/** A Service under the nodes, with the state of its endpoints and of its traffic. */
const props = defineProps<{ service: MapService; load: TrafficCounts | undefined; width: number }>()
const emit = defineEmits<{ point: [isPointed: boolean] }>()
const cluster = useCluster()
const images = useImages()
const navigation = useNavigation()
const traffic = useTraffic()

const reference = computed(() => referenceOf(props.service.target))
const spec = computed(() => props.service.object?.spec as ServiceSpec | undefined)
const title = computed(() => {
  const { kind, namespace, name } = props.service.target
  return `${kind} ${navigation.foreign(namespace) ? `${namespace}/` : ''}${name}`
})
/** One of many in a row has only its name and a count. */
const isChip = computed(() => props.width < 380)
const tally = computed(() => {
  const { endpoints } = props.service
  if (props.load) return perSecondText(props.load.ok + props.load.failed)
  return endpoints && endpointsText.value && `${endpoints.filter(({ ready }) => ready).length}/${endpoints.length}`
})
const address = computed(() => {
  const { externalName, clusterIP, ports } = spec.value ?? {}
  if (externalName || clusterIP === 'None') return externalName ?? 'headless'
  return clusterIP && ports?.[0] ? `${clusterIP.includes(':') ? `[${clusterIP}]` : clusterIP}:${ports[0].port}` : ''
})
const external = computed(() => {
  const [ingress] = (props.service.object?.status as ServiceStatus | undefined)?.loadBalancer?.ingress ?? []
  const pending = spec.value?.type === 'LoadBalancer' ? ' · load balancer pending' : ''
  return ingress ? ` · load balancer ${ingress.ip ?? ingress.hostname}` : pending
})
const endpointsText = computed(() => {
  const { endpoints } = props.service
  if (!endpoints || spec.value?.externalName) return ''
  if (endpoints.length === 0) return 'no endpoints'
  const arePlaceholders = endpoints.every(({ pod }) => pod && images.hasPlaceholder(pod))
  const noun = arePlaceholders ? 'placeholder' : endpoints.every(({ pod }) => pod) ? 'pod' : 'endpoint'
  return `${endpoints.filter(({ ready }) => ready).length} of ${endpoints.length} ${noun}${endpoints.length > 1 ? 's' : ''} ready`
})
const health = computed(() => props.service.object && cluster.health(props.service.object))
/** Without a ready endpoint, a Service refuses every connection. */
const refuses = computed(() => endpointsText.value !== '' && !props.service.endpoints!.some(({ ready }) => ready))
/** A chapter has no `load`, whose last seconds would span several chapters. */
const losesRequests = computed(
  () =>
    chapterAt.value !== undefined &&
    refuses.value &&
    traffic.runs.some(({ run, wasFailing }) => wasFailing && targetKey(run.target) === props.service.key),
)
const isFailing = computed(() => Boolean(props.load?.failed) || losesRequests.value || health.value?.mark === 'failed')
const canSend = computed(
  () =>
    isAvailable('traffic.start') &&
    !props.load &&
    !spec.value?.externalName &&
    spec.value?.ports?.some(({ protocol = 'TCP' }) => protocol === 'TCP'),
)
const facts = computed(() =>
  [
    endpointsText.value,
    props.service.isBehind && behindText,
    losesRequests.value && 'requests fail',
    props.load && loadText(props.load),
  ]
    .filter(Boolean)
    .join(' · '),
)
</script>

<template>
  <div
    v-draws="reference"
    class="service"
    :class="{ chip: isChip, refuses, failing: isFailing, chosen: navigation.isSelected(reference) }"
  >
    <button
      class="open"
      data-map-item
      tabindex="-1"
      :aria-label="`${title}: ${facts || address}`"
      :title="health && `Service ${service.target.namespace}/${service.target.name}: ${health.sentence}`"
      @click="navigation.selectObject(reference)"
      @pointerenter="emit('point', true)"
      @focus="emit('point', true)"
      @pointerleave="emit('point', false)"
      @blur="emit('point', false)"
    >
      <StateMark
        v-if="isFailing || refuses || health?.mark === 'pending'"
        :mark="isFailing ? 'failed' : 'pending'"
        :size="11"
      />
      <component
        :is="service.object ? Network : Globe"
        v-else-if="isChip"
        class="mark second"
        :size="12"
        aria-hidden="true"
      />
      <ShortName v-if="isChip" :name="service.target.name" :namespace="service.target.namespace" />
      <b v-else class="clip">{{ title }}</b>
      <span v-if="width >= 700" class="second address">{{ address }}{{ width >= 860 ? external : '' }}</span>
      <span class="facts clip">{{ isChip ? tally : facts }}</span>
    </button>
    <button
      v-if="canSend && width >= 260"
      class="send"
      data-map-item
      tabindex="-1"
      :aria-label="`Send traffic to ${title}`"
      :title="`Send ${defaultRate} requests a second, until you stop them`"
      @click="sendTraffic(service.target)"
    >
      <Send :size="13" /><template v-if="width >= 520">Send traffic</template>
    </button>
  </div>
</template>

<style scoped>
.service {
  position: absolute;
  z-index: 2;
  display: flex;
  border: 1px solid color-mix(in srgb, var(--workload) 80%, transparent);
  border-radius: 15px;
  background: color-mix(in srgb, var(--workload) 15%, var(--depth-1));
  white-space: nowrap;
}
.refuses {
  border: 1px dashed var(--text-third);
  background: var(--depth-0);
}
.failing {
  border-color: var(--danger);
  background: var(--danger-quiet);
}
.chosen {
  border-color: var(--accent);
  box-shadow: 0 0 0 1px var(--accent);
}
button {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  padding: 0 14px;
  border-radius: 14px;
  cursor: pointer;
}
.open {
  flex: 1;
  min-width: 0;
}
.open .mark {
  flex: none;
}
b {
  font-size: var(--size-lead);
  font-weight: 600;
}
.address {
  font-family: var(--face-facts);
}
.facts {
  margin-left: auto;
  color: var(--text-second);
}
.chip button {
  gap: 6px;
  padding: 0 9px;
}
.chip .facts {
  flex: none;
}
.send {
  flex: none;
  gap: 6px;
  margin: 2px;
  padding: 0 12px;
  background: var(--depth-1);
}
.send:hover {
  color: var(--accent-text);
}
</style>
