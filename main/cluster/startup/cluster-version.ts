import { compareVersions, nearestRelease, patchVersions } from '../../api/machinery/releases.ts'
import type { ClusterNode } from '../nodes/cluster-node.ts'
import type { ClusterSpec } from '../spec/spec.ts'
import { versionOfSpec } from '../spec/version-spec.ts'

/** The version of the oldest API server. It is read from the manifests, so it is known before any has started. */
export function clusterVersion(spec: ClusterSpec, controlPlanes: readonly ClusterNode[]): string {
  const tags = controlPlanes
    .map(({ manifests }) => String(manifests.imageOf('kube-apiserver.yaml')).split(':').at(-1)!)
    .filter((tag) => patchVersions(nearestRelease(tag)).includes(tag))
  return tags.sort(compareVersions)[0] ?? versionOfSpec(spec)
}
