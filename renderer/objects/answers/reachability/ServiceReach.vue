<script setup lang="ts">
import { computed, toRaw } from 'vue'
import type { Service } from '../../../../main/api/generated/types.ts'
import type { CompiledPolicy } from '../../../../main/api/kinds/networking/policy-rules.ts'
import { peerText } from '../../../../main/explain/diagnosis/judges/policy-text.ts'
import PodChip from '../../../dashboards/picture/PodChip.vue'
import type { ApiObject, ObjectReference } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { useEvidence } from '../../../shared/stores/evidence.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { unenforcedText } from '../../../shared/stores/unenforced-policies.ts'
import { backendsOf } from '../../candidates/service-backends.ts'
import { useLists } from '../../parts/use-lists.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import FirstFew from '../frame/FirstFew.vue'
import { enforcementGaps } from './enforcement.ts'
import PeerNames from './PeerNames.vue'
import { accessVerdict, isClosed, portAccess, ServiceAccess } from './service-access.ts'

/** Who the policies let through to a Service's endpoints, on each of its target ports. */
const props = defineProps<{ object: ApiObject }>()
const lab = useLab()
const evidence = useEvidence()
const { reader, loading, gaps: listGaps } = useLists()
const home = props.object.metadata.namespace ?? ''
const service = computed(() => toRaw(props.object) as Service)

const ports = computed(() => {
  const access = new ServiceAccess(service.value, reader, evidence.unenforced)
  return (service.value.spec?.ports ?? []).map((port) => {
    const { protocol = 'TCP' } = port
    const { all, cluster } = backendsOf(service.value, port, reader)
    const result = portAccess(access.clients(all), access.targets(cluster, protocol.toLowerCase(), port.port))
    const title = `${port.port}/${protocol}`
    const isShut = result.targets.length === 0 || result.targets.some(isClosed)
    return { ...result, title, isShut, verdict: accessVerdict(result, port.port, `port ${title}`) }
  })
})
/** Why policies cannot be judged. */
const obstacle = computed(() => {
  if (service.value.spec?.type === 'ExternalName')
    return 'A Service of type ExternalName is only a DNS name, and has no pods.'
  if (!reader.listOf('NetworkPolicy.networking.k8s.io') || !lab.covers(home))
    return `The NetworkPolicies of ${home} could not be read.`
  if (!reader.listOf('EndpointSlice.discovery.k8s.io', home)) return 'Its EndpointSlices could not be read.'
  return ports.value.length === 0 ? 'The Service has no ports. Ask this of one of its pods.' : ''
})
const worst = computed(
  () => ports.value.find(({ isShut }) => isShut) ?? ports.value.find(({ denied }) => denied.length) ?? ports.value[0],
)
const nodes = computed(() =>
  ports.value.flatMap(({ targets }) => targets.flatMap(({ backends }) => backends.map(({ node }) => node))),
)
const verdict = computed(() => `${worst.value?.verdict ?? ''} ${unenforcedText(nodes.value)}`.trim())
const gaps = computed(() => [...listGaps.value, ...enforcementGaps(nodes.value)])
const policyLink = ({ namespace, name }: CompiledPolicy): ObjectReference => ({
  group: 'networking.k8s.io',
  kind: 'NetworkPolicy',
  namespace,
  name,
})
const admitted = ({ ingress, namespace }: CompiledPolicy, rule: number): string =>
  (ingress?.[rule]?.peers ?? [undefined]).map((peer) => peerText(peer, namespace)).join('; ')
</script>

<template>
  <AnswerFrame
    :verdict="obstacle || verdict"
    :mark="!obstacle && worst?.isShut ? 'failed' : undefined"
    :loading="loading"
    :gaps="gaps"
  >
    <template v-if="!obstacle">
      <section v-for="port in ports" :key="port.title" class="stack" :aria-label="`Port ${port.title}`">
        <p class="heading">Port {{ port.title }}</p>
        <p v-if="port !== worst" class="selectable">{{ port.verdict }}</p>
        <div v-if="port.targets.length" class="cards">
          <div class="stack" role="group" aria-label="Sources">
            <div v-if="port.allowed.length" class="tile stack">
              <p class="spread"><b>Sources</b><span class="tag good">✓ allowed</span></p>
              <p class="flow">
                <FirstFew v-slot="{ shown }" :items="port.allowed" :count="6">
                  <PeerNames v-for="peer in shown" :key="peer.key" :peer="peer" :home="home" />
                </FirstFew>
              </p>
            </div>
            <div v-if="port.denied.length" class="tile stack missing">
              <p class="spread"><b>Sources</b><span class="tag bad">✕ denied</span></p>
              <FirstFew v-slot="{ shown }" :items="port.denied" :count="3">
                <p v-for="{ peer, denial, isPartial } in shown" :key="peer.key" class="flow">
                  <PeerNames :peer="peer" :home="home" />
                  <span v-if="isPartial" class="tag">at some endpoints</span>
                  <span class="second selectable"
                    ><ObjectLink :reference="policyLink(denial.policy)" />: {{ denial.reason }}.</span
                  >
                </p>
              </FirstFew>
            </div>
          </div>
          <div class="stack" role="group" aria-label="Endpoints">
            <FirstFew v-slot="{ shown: targets }" :items="port.targets" :count="4">
              <div
                v-for="(target, index) in targets"
                :key="index"
                class="tile stack"
                :class="{ broken: isClosed(target) }"
              >
                <p class="spread">
                  <b>Target port {{ target.port }}</b>
                  <span v-if="isClosed(target)" class="tag bad">✕ no rule opens it</span>
                  <span v-else-if="!target.isolating.length" class="tag">not isolated</span>
                </p>
                <p class="flow">
                  <FirstFew v-slot="{ shown }" :items="target.backends" :count="4">
                    <template v-for="{ pod, text } in shown" :key="text">
                      <PodChip v-if="pod" :pod="pod" /><span v-else class="fact">{{ text }}</span>
                    </template>
                  </FirstFew>
                </p>
                <p v-for="{ policy, rule } in target.openings" :key="`${policy.name} ${rule}`" class="flow">
                  <ObjectLink :reference="policyLink(policy)" /><span class="fact second"
                    >spec.ingress[{{ rule }}]</span
                  >
                  <span class="selectable">{{ admitted(policy, rule) }}</span>
                </p>
                <p v-if="isClosed(target)" class="flow">
                  Isolated by
                  <ObjectLink v-for="policy in target.isolating" :key="policy.name" :reference="policyLink(policy)" />
                </p>
              </div>
            </FirstFew>
          </div>
        </div>
      </section>
      <p class="third">
        A policy sees the pod's address and target port, and not the Service's. A node can always reach its own pods.
      </p>
    </template>
  </AnswerFrame>
</template>

<style scoped>
.missing b,
.missing :deep(.workload) {
  color: var(--text);
}
</style>
