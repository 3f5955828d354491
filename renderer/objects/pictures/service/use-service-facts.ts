import { computed, toRaw, type ComputedRef } from 'vue'
import type { Service } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { whyUnavailable } from '../../../shared/bridge/availability.ts'
import { useLatest } from '../../../shared/bridge/stream.ts'
import { useComponents } from '../../../shared/stores/components.ts'
import { useEvidence } from '../../../shared/stores/evidence.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useRouting } from '../../../shared/stores/routing.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import { useFinding } from '../../diagnosis/use-finding.ts'
import { useLists } from '../../parts/use-lists.ts'
import type { ServiceFacts } from './service-facts.ts'

export function useServiceFacts(object: () => ApiObject): {
  readonly facts: ComputedRef<ServiceFacts>
  readonly loading: ComputedRef<boolean>
  readonly gaps: ComputedRef<readonly string[]>
} {
  const lab = useLab()
  const routing = useRouting()
  const components = useComponents()
  const evidence = useEvidence()
  const lists = useLists()
  const service = computed(() => toRaw(object()) as Service)
  const isBalanced = computed(() => service.value.spec?.type === 'LoadBalancer')
  const network = useLatest('observe.service', () => {
    const { namespace = '', name } = service.value.metadata
    return { namespace, name }
  })
  const provider = computed(() => lab.named('cloud-provider')[0]?.id)
  const cloud = useTopic(() => (isBalanced.value ? provider.value : undefined), 'cloud')
  const finding = useFinding(object)
  const hasNoCloud = computed(() => lab.machineryKnown && !provider.value)

  const isWaiting = computed(
    () => cloud.state.value === 'loading' || (network.value.value === undefined && !network.ended.value),
  )

  const ownGaps = computed(() => {
    if (service.value.spec?.type === 'ExternalName') return []
    const reason = whyUnavailable('observe.service')
    if (reason === 'real-cluster') return ["a real cluster does not show open ports or kube-proxy's rules."]
    if (reason === 'past') return ["the timeline does not keep open ports or kube-proxy's rules."]
    if (components.stateOf('dns') === 'down') return ["CoreDNS is down, so pods cannot look up the Service's name."]
    return lab.partitions.length > 0 ? ['connections across the network partition time out, which is not drawn.'] : []
  })
  return {
    facts: computed(() => ({
      service: service.value,
      reader: lists.reader,
      network: network.value.value ?? undefined,
      routing: routing.state,
      cloud: hasNoCloud.value ? null : cloud.value.value,
      unenforced: evidence.unenforced,
      finding: finding.value,
    })),
    loading: computed(() => lists.loading.value || isWaiting.value),
    gaps: computed(() => [...lists.gaps.value, ...ownGaps.value]),
  }
}
