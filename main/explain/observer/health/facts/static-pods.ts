import type { Pod } from '../../../../api/generated/types.ts'
import type { ObservedNode } from './cluster.ts'

/** The files that the kubelet reads, whatever their extension, in its order. */
export const manifestNames = ({ manifests }: ObservedNode): string[] =>
  manifests.directory.names().filter((name) => !name.startsWith('.'))

const keyOf = (pod: Pod | undefined): string | undefined =>
  pod && `${pod.metadata.namespace || 'default'}/${pod.metadata.name}`

/** Of several manifests for one pod, the kubelet runs the last. */
export function manifestInUse(node: ObservedNode, name: string): string {
  const key = keyOf(node.manifests.podOf(name))
  const isSamePod = (other: string): boolean => other === name || keyOf(node.manifests.podOf(other)) === key
  return (key && manifestNames(node).findLast(isSamePod)) ?? name
}
