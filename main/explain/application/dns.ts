/** Where a pod's DNS queries go. */
import type { Pod, ServicePort } from '../../api/generated/types.ts'
import { hasSelector, isHeadless } from '../../api/kinds/discovery/service-endpoints.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { perObject } from '../objects/memo.ts'
import { isInfrastructure } from './system.ts'

type Service = Stored<'Service'>

export const dnsPort = 53

export const dnsPortsOf = ({ spec }: Service): ServicePort[] =>
  spec?.ports?.filter(({ port }) => port === dnsPort) ?? []

const isUsual = ({ metadata }: Service): boolean => ['kube-dns', 'dns-default'].includes(metadata.name)

const clusterDnsIn = perObject((services: readonly Service[]): readonly Service[] => {
  const found = services.filter(
    (each) => dnsPortsOf(each).length > 0 && hasSelector(each) && !isHeadless(each) && isInfrastructure(each),
  )
  return found.some(isUsual) ? found.filter(isUsual) : found
})

/** Only the kubelets know the cluster's resolver, and distributions name its Service differently. */
export const clusterDns = (snapshot: Snapshot): readonly Service[] => clusterDnsIn(snapshot.list('Service'))

export interface Resolvers {
  /** It takes its node's resolv.conf. */
  readonly usesNode: boolean
  /** The addresses in its `dnsConfig`, which add to those of its `dnsPolicy`. */
  readonly nameservers: readonly string[]
}

/** For a pod on the pod network. */
export function resolversOf({ spec }: Pod): Resolvers {
  return { usesNode: spec?.dnsPolicy === 'Default', nameservers: spec?.dnsConfig?.nameservers ?? [] }
}
