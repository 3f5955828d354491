/** How a NetworkPolicy names what is no workload: the API server, nodes, proxies and the outside. */
import type { LabelSelector, NetworkPolicyPeer, NetworkPolicyPort } from '../../api/generated/types.ts'
import { cidrText, isInNetwork, maskedNetwork, parseCidr, parseIp } from '../../api/machinery/ip.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import type { Card } from './application.ts'
import { workloadsOf, type Workload } from './workloads.ts'

type Pod = Stored<'Pod'>

export const linkLocalRange = '169.254.0.0/16'
export const privateRanges = ['10.0.0.0/8', '100.64.0.0/10', linkLocalRange, '172.16.0.0/12', '192.168.0.0/16']

export const addressBlock = (address: string): NetworkPolicyPeer => ({
  ipBlock: { cidr: `${address}/${address.includes(':') ? 128 : 32}` },
})

/** `from` is the namespace of the policy. */
export function podPeer(namespace: string, podSelector: LabelSelector, from: string): NetworkPolicyPeer {
  if (namespace === from) return { podSelector }
  return { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } }, podSelector }
}

export const nodeAddresses = (nodes: readonly Stored<'Node'>[]): string[] =>
  nodes
    .flatMap(({ status }) => status?.addresses ?? [])
    .flatMap(({ type, address }) => (type === 'InternalIP' ? address : []))

/** By default, its `ipBlock` matches no node. GKE's Dataplane V2 has this label too. */
export const runsCilium = (snapshot: Snapshot): boolean =>
  snapshot.list('Pod').some(({ metadata }) => metadata.labels?.['k8s-app'] === 'cilium')

/** Every address but those of pods. A node port masquerades its clients, so the nodes must be among them. */
export function outsidePeer(snapshot: Snapshot): NetworkPolicyPeer {
  const nodes = snapshot.list('Node')
  const addresses = [
    ...nodes.map(({ spec }) => spec?.podCIDR?.split('/')[0]),
    ...snapshot.list('Pod').map(({ spec, status }) => (spec?.hostNetwork ? undefined : status?.podIP)),
  ]
  // Wider than a node's range, so that it covers the nodes that join later.
  const ranges = addresses.flatMap((address = '') =>
    parseIp(address)?.family === 4 ? cidrText(maskedNetwork(parseCidr(`${address}/16`)!)) : [],
  )
  const own = nodeAddresses(nodes)
  const except = [...new Set(ranges)].filter((range) => !own.some((address) => isInNetwork(address, range))).sort()
  return { ipBlock: { cidr: '0.0.0.0/0', ...(except.length > 0 && { except }) } }
}

const advertisedAt = 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint'

/** A policy sees what is behind the Service `kubernetes`. `addresses` is empty if the control plane has no nodes. */
export function apiServerEndpoints(snapshot: Snapshot): { addresses: string[]; ports: NetworkPolicyPort[] } {
  const nodes = snapshot
    .list('Node')
    .filter(({ metadata }) => metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined)
  // On a machine with several interfaces, it need not be the node's address.
  const advertised = snapshot
    .list('Pod', 'kube-system')
    .flatMap(({ metadata }) => metadata.annotations?.[advertisedAt]?.replace(/^\[|\]?:\d+$/g, '') ?? [])
    .filter((address) => parseIp(address))
  const port = snapshot.get('Service', 'kubernetes', 'default')?.spec?.ports?.[0]?.targetPort
  return {
    addresses: [...new Set([...nodeAddresses(nodes), ...advertised])],
    ports: (typeof port === 'number' ? [port] : [443, 6443]).map((each) => ({ port: each, protocol: 'TCP' })),
  }
}

/** The workloads that were seen to call the API server, or whose mounted token a binding names. */
export function apiClients(workloads: readonly Workload[], snapshot: Snapshot): Workload[] {
  const { ids } = workloadsOf(snapshot)
  const seen = snapshot.sources
    .seenCalls()
    .filter(({ service }) => service?.namespace === 'default' && service.name === 'kubernetes')
    .map(({ from }) => from.type === 'pod' && ids.get(from.workload))
  const bound = new Set(
    [...snapshot.list('RoleBinding'), ...snapshot.list('ClusterRoleBinding')].flatMap(({ metadata, subjects }) =>
      (subjects ?? []).flatMap(({ kind, name, namespace = metadata.namespace }) =>
        kind === 'ServiceAccount' ? `${namespace}/${name}` : [],
      ),
    ),
  )
  const hasRights = ({ metadata: { namespace }, spec }: Pod): boolean => {
    const name = spec?.serviceAccountName || 'default'
    const mounts =
      spec?.automountServiceAccountToken ??
      snapshot.get('ServiceAccount', name, namespace)?.automountServiceAccountToken
    return mounts !== false && bound.has(`${namespace}/${name}`)
  }
  return workloads.filter(({ id, templates }) => seen.includes(id) || templates.some(hasRights))
}

/** The Services at which the API server calls admission webhooks, each with its port. */
export function webhookServices(snapshot: Snapshot): { service: Stored<'Service'>; port: number }[] {
  return [...snapshot.list('MutatingWebhookConfiguration'), ...snapshot.list('ValidatingWebhookConfiguration')]
    .flatMap(({ webhooks }) => (webhooks ?? []).flatMap(({ clientConfig }) => clientConfig.service ?? []))
    .flatMap(({ namespace, name, port = 443 }) => {
      const service = snapshot.get('Service', name, namespace)
      return service ? [{ service, port }] : []
    })
}

/** The pods that were seen to serve an entry. */
export function seenProxies({ reference, name, namespace }: Card, snapshot: Snapshot): Pod[] {
  const seen = snapshot.sources.seenCalls().flatMap(({ to }) => {
    const entry = to.type === 'entry' ? to.entry : undefined
    const isIt = entry?.kind === reference?.kind && entry?.name === name && entry.namespace === namespace
    return isIt && to.type === 'entry' ? [to.proxy.workload] : []
  })
  return seen.length > 0 ? snapshot.list('Pod').filter(({ metadata }) => seen.includes(workloadKey(metadata))) : []
}

const identifying = /^(app\.kubernetes\.io\/(name|component)|.*gateway-name)$/

/** Selects a pod of an add-on, and its replicas. */
export function addonSelector({ metadata: { labels = {} } }: Pod): LabelSelector {
  const all = Object.entries(labels)
  const own = all.filter(([key]) => identifying.test(key))
  return {
    matchLabels: Object.fromEntries(own.length > 0 ? own : all.filter(([key]) => !/hash$|generation$/.test(key))),
  }
}
