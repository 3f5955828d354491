<script setup lang="ts">
import { ArrowDown } from '@lucide/vue'
import { computed, ref, toRaw } from 'vue'
import type { Namespace, NetworkPolicy, Pod } from '../../../../main/api/generated/types.ts'
import { cachedSelectorOf, matchesSelector } from '../../../../main/api/machinery/labels.ts'
import { isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import PodChip from '../../../dashboards/picture/PodChip.vue'
import type { Wire } from '../../../dashboards/picture/wire.ts'
import WireLayer from '../../../dashboards/picture/WireLayer.vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { counted, countText } from '../../../../main/text/number.ts'
import { useEvidence } from '../../../shared/stores/evidence.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { unenforcedText } from '../../../shared/stores/unenforced-policies.ts'
import { useLists } from '../../parts/use-lists.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import { checkConnection } from './connection.ts'
import ConnectionCheck from './ConnectionCheck.vue'
import { enforcementGaps } from './enforcement.ts'
import { Peers } from './peers.ts'
import PolicySide from './PolicySide.vue'
import { sideOf } from './sides.ts'

/** The policies of a pod, or of one that a NetworkPolicy selects. */
const props = defineProps<{ object: ApiObject }>()
const lab = useLab()
const evidence = useEvidence()
const { reader, loading, gaps: listGaps } = useLists()
const home = props.object.metadata.namespace ?? ''
const pods = computed(() => (reader.listOf('Pod') ?? []) as readonly Pod[])
const policies = computed(
  () => reader.listOf('NetworkPolicy.networking.k8s.io') as readonly NetworkPolicy[] | undefined,
)
const peers = computed(
  () =>
    new Peers(
      policies.value ?? [],
      (reader.listOf('Namespace') ?? []) as readonly Namespace[],
      pods.value,
      evidence.unenforced,
    ),
)

const candidates = computed(() => {
  const object = toRaw(props.object)
  if (object.kind === 'Pod') return [object as Pod]
  const selector = cachedSelectorOf((object as NetworkPolicy).spec?.podSelector ?? {})
  const isSelected = (each: Pod): boolean => matchesSelector(selector, each.metadata.labels)
  return pods.value.filter((each) => each.metadata.namespace === home && !isPodTerminal(each) && isSelected(each))
})
const chosen = ref('')
const pod = computed(
  () => candidates.value.find(({ metadata }) => metadata.name === chosen.value) ?? candidates.value[0],
)

/** Why there is nothing to draw. */
const obstacle = computed(() => {
  if (!policies.value || !lab.covers(home)) return `The NetworkPolicies of ${home} could not be read.`
  if (!pod.value) return `This ${props.object.kind} selects no running pod.`
  if (isPodTerminal(pod.value)) return 'The pod has ended, so nothing can reach it.'
  return pod.value.spec?.hostNetwork ? "The pod uses its node's network, so NetworkPolicies do not isolate it." : ''
})
const picture = computed(() => {
  if (obstacle.value) return undefined
  const own = peers.value.of(pod.value!)
  const { uid } = pod.value!.metadata
  const classes = peers.value.classes(
    own,
    pods.value.filter(({ metadata }) => metadata.uid !== uid),
  )
  const total = classes.reduce((sum, { count }) => sum + count, 0)
  return { own, total, ingress: sideOf('ingress', own, classes), egress: sideOf('egress', own, classes) }
})
const verdict = computed(() => {
  if (!picture.value) return obstacle.value
  const { own, total, ingress, egress } = picture.value
  const servers = pods.value.filter(({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-dns')
  const isBlocked = (server: Pod): boolean =>
    checkConnection(own, peers.value.of(server), { protocol: 'udp', number: 53 }).some(({ allowed }) => !allowed)
  const share = `${countText(ingress.allowedPods)} of ${counted(total, 'other pod')}`
  return [
    own.address ? '' : 'It has no IP address yet.',
    unenforcedText([pod.value?.spec?.nodeName]) || (own.policies.length === 0 ? 'No NetworkPolicy selects it.' : ''),
    total === 0
      ? 'No other pod has an address.'
      : `${share} may reach it, and it may reach ${egress.allowedPods > 0 ? countText(egress.allowedPods) : 'none'} of them.`,
    servers.length > 0 && servers.every(isBlocked) ? 'Its DNS lookups are denied.' : '',
  ]
    .filter(Boolean)
    .join(' ')
})
const gaps = computed(() => [...listGaps.value, ...enforcementGaps([pod.value?.spec?.nodeName])])
const wires = computed((): Wire[] => [
  ...(picture.value?.ingress.openings ?? []).map((_, index): Wire => ({
    from: `ingress-${index}`,
    to: 'pod',
    tone: 'accent',
  })),
  ...(picture.value?.egress.openings ?? []).map((_, index): Wire => ({
    from: 'pod',
    to: `egress-${index}`,
    tone: 'accent',
  })),
  { from: 'ingress-denied', to: 'pod', tone: 'failed', plain: true },
  { from: 'pod', to: 'egress-denied', tone: 'failed', plain: true },
])
</script>

<template>
  <AnswerFrame
    :verdict="object.kind !== 'Pod' && pod ? `Pod ${pod.metadata.name}: ${verdict}` : verdict"
    :loading="loading"
    :gaps="gaps"
  >
    <div v-if="candidates.length > 1">
      <select
        class="field fact"
        aria-label="Pod"
        :value="pod?.metadata.name"
        @change="chosen = ($event.target as HTMLSelectElement).value"
      >
        <option v-for="{ metadata } in candidates.slice(0, 100)" :key="metadata.name">{{ metadata.name }}</option>
      </select>
    </div>
    <template v-if="picture && pod">
      <div class="stack sides">
        <WireLayer class="lines" :wires="wires" />
        <PolicySide :side="picture.ingress" :home="home" />
        <ArrowDown class="down third" :size="16" />
        <div class="tile lit stack centre" data-anchor="pod">
          <PodChip :pod="picture.own.key" />
          <span class="fact second selectable">{{ picture.own.address }}</span>
          <span class="label">{{
            picture.own.policies.length
              ? 'Selected by'
              : peers.isEnforcedOn(pod)
                ? 'No policy'
                : 'No policy is enforced'
          }}</span>
          <ObjectLink
            v-for="{ name } in picture.own.policies"
            :key="name"
            :reference="{ group: 'networking.k8s.io', kind: 'NetworkPolicy', namespace: home, name }"
          />
        </div>
        <ArrowDown class="down third" :size="16" />
        <PolicySide :side="picture.egress" :home="home" />
      </div>
      <ConnectionCheck :pod="pod" :pods="pods" :peers="peers" />
      <p class="third">Its own node can always reach it. Host-network pods count as their node's address.</p>
    </template>
  </AnswerFrame>
</template>

<style scoped>
.sides {
  position: relative;
  isolation: isolate;
}
.lines {
  --accent: var(--added);
  display: none;
}
.down {
  justify-self: center;
}
.centre {
  justify-items: center;
  gap: 2px;
}
@container answer (min-width: 640px) {
  .sides {
    grid-template-columns: minmax(0, 1fr) 17% minmax(0, 1fr);
    align-items: start;
    column-gap: 5%;
  }
  .centre {
    margin-top: 44px;
  }
  .lines {
    display: block;
  }
  .down {
    display: none;
  }
}
</style>
