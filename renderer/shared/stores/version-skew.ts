/** The versions of a cluster's components, judged by Kubernetes' version skew policy. */
import type { Node, Pod } from '../../../main/api/generated/types.ts'
import { compareVersions, minorSkew, parseVersion } from '../../../main/api/machinery/releases.ts'

export interface ComponentVersion {
  readonly component: string
  readonly node: string
  readonly version: string
  /** `behind`: older than the newest API server, within the policy. */
  readonly skew?: 'behind' | 'unsupported'
  /** A phrase that explains `skew`. */
  readonly reason?: string
}

/** How many minor versions a component may be older than an API server. etcd has its own versions. */
const minorsBehindMax: Readonly<Record<string, number>> = {
  'kube-apiserver': 1,
  'kube-controller-manager': 1,
  'kube-scheduler': 1,
  'cloud-controller-manager': 1,
  kubelet: 3,
  'kube-proxy': 3,
}
const componentOrder = ['etcd', ...Object.keys(minorsBehindMax)]

/** From the Nodes' status, and the image tags of kubeadm's pods. Sorted by component. */
export function componentVersions(nodes: readonly Node[], pods: readonly Pod[]): ComponentVersion[] {
  const found: ComponentVersion[] = []
  for (const { metadata, spec } of pods) {
    if (metadata.namespace !== 'kube-system' || !spec?.nodeName) continue
    const { labels = {} } = metadata
    const component = (labels['tier'] === 'control-plane' ? labels['component'] : labels['k8s-app']) ?? ''
    const version = /:([^:/@]+)(?:@.*)?$/.exec(spec.containers[0]?.image ?? '')?.[1] ?? ''
    if (componentOrder.includes(component)) found.push({ component, node: spec.nodeName, version })
  }
  for (const { metadata, status } of nodes)
    found.push({ component: 'kubelet', node: metadata.name, version: status?.nodeInfo?.kubeletVersion ?? '' })
  const known = found.filter(({ version }) => parseVersion(version))
  const servers = known.filter(({ component }) => component === 'kube-apiserver')
  const sorted = servers.map(({ version }) => version).sort(compareVersions)
  return componentOrder.flatMap((name) =>
    known
      .filter(({ component }) => component === name)
      .map((each) => {
        // kubeadm points a control-plane node's components at its own API server, but not kube-proxy.
        const own = name === 'kube-proxy' ? undefined : servers.find(({ node }) => node === each.node)
        return { ...each, ...(sorted.length > 0 && skewOf(each, own?.version ?? sorted[0]!, sorted.at(-1)!)) }
      }),
  )
}

function skewOf(
  { component, version }: ComponentVersion,
  oldestServer: string,
  newestServer: string,
): Pick<ComponentVersion, 'skew' | 'reason'> {
  const limit = minorsBehindMax[component]
  if (limit === undefined) return {}
  if (minorSkew(version, oldestServer) > 0)
    return { skew: 'unsupported', reason: `must not be newer than the API server (${oldestServer})` }
  const behind = minorSkew(newestServer, version)
  if (behind > limit)
    return {
      skew: 'unsupported',
      reason: `is ${behind} minor versions older than ${newestServer}; the limit is ${limit}`,
    }
  return compareVersions(version, newestServer) < 0
    ? { skew: 'behind', reason: `is older than the newest API server (${newestServer}), within the skew policy` }
    : {}
}
