/** Where a user changes an object that something else manages. */
import type { Pod } from '../../../api/generated/types.ts'
import { controllerOf, type KubeObject } from '../../../api/machinery/object.ts'
import { isMirrorPod } from '../../../api/machinery/pod.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, plain } from './advice.ts'
import type { ClusterState, DiscoveredResource } from './cluster-state.ts'
import { objectOf } from './resource-objects.ts'

/** Finds the workload that a user scales or restarts to change a pod. */
export function workloadOf(
  cluster: ClusterState,
  object: KubeObject,
): { readonly resource: DiscoveredResource; readonly name: string } | undefined {
  const owner = controllerOf(object)
  const resource = owner && cluster.resourceOfKind(owner.kind)
  const found = resource && objectOf(cluster.snapshot, resource, object.metadata.namespace ?? '', owner.name)
  if (!found || resource.kind === 'Node') return undefined
  const hasDeployment = resource.kind === 'ReplicaSet' && controllerOf(found)?.kind === 'Deployment'
  return (hasDeployment ? workloadOf(cluster, found) : undefined) ?? { resource, name: owner.name }
}

/** Names the manifest of a mirror pod, as part of a sentence. */
export function staticManifestOf(pod: Pod): Prose | undefined {
  if (!isMirrorPod(pod)) return undefined
  const { metadata, spec } = pod
  const [folder, node] = ['/etc/kubernetes/manifests', code(spec?.nodeName ?? '')]
  // The API does not have the file's name, but kubeadm names it after the component.
  const component = metadata.labels?.['tier'] === 'control-plane' && metadata.labels['component']
  return component
    ? prose`${code(`${folder}/${component}.yaml`)} on ${node}`
    : prose`its file on ${node}, which is usually in ${code(folder)}`
}

/** Says what to change instead of a managed object. Returns undefined for an object that nothing manages. */
export function changeAtSource(cluster: ClusterState, object: KubeObject): Prose | undefined {
  const manifest = staticManifestOf(object as Pod)
  if (manifest) return prose`This pod only mirrors a static pod, so edit ${manifest}`
  const owner = workloadOf(cluster, object)
  return owner && prose`Change its ${plain(owner.resource.kind)} ${code(owner.name)} instead`
}
