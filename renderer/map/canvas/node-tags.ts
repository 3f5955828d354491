import type { Node, PersistentVolume, Pod, Taint } from '../../../main/api/generated/types.ts'
import { matchesNodeSelector } from '../../../main/api/machinery/node-selector.ts'
import type { ApiObject, ObjectReference } from '../../../main/explain/objects/object.ts'
import { dependenciesOf } from '../../../main/explain/objects/relations/references.ts'

/** The node's mark and its cordon already say what these do. */
const stateTaints = new Set(['not-ready', 'unreachable', 'unschedulable'].map((key) => `node.kubernetes.io/${key}`))

export const taintsOf = (node: ApiObject | undefined): Taint[] =>
  ((node as Node | undefined)?.spec?.taints ?? []).filter(({ key }) => !stateTaints.has(key))

export const taintText = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`

/** Labels without a prefix are private to the user, so no component or provider has set them. */
export const ownLabelsOf = (node: ApiObject | undefined): string[] =>
  Object.entries(node?.metadata.labels ?? {}).flatMap(([key, value]) => (key.includes('/') ? [] : `${key}=${value}`))

const claim = (namespace = '', name = ''): ObjectReference => ({
  group: '',
  kind: 'PersistentVolumeClaim',
  namespace,
  name,
})

/** By node, the claims whose volumes only that node can reach. */
export function localClaims(
  volumes: readonly ApiObject[],
  nodes: readonly ApiObject[],
): Map<string, ObjectReference[]> {
  const byNode = new Map<string, ObjectReference[]>()
  for (const { spec, status } of volumes as readonly PersistentVolume[]) {
    const required = status?.phase === 'Bound' && spec?.nodeAffinity?.required
    const isReaching = (node: ApiObject): boolean => !!required && matchesNodeSelector(required, node as Node)
    const node = required && nodes.find(isReaching)
    if (!node || nodes.findLast(isReaching) !== node) continue
    const { name } = node.metadata
    byNode.set(name, [...(byNode.get(name) ?? []), claim(spec.claimRef?.namespace, spec.claimRef?.name)])
  }
  return byNode
}

export const claimsOfPod = (pod: ApiObject): ObjectReference[] =>
  (pod as Pod).spec?.volumes?.some((each) => each.persistentVolumeClaim ?? each.ephemeral)
    ? dependenciesOf(pod as Pod).flatMap(({ kind, name }) =>
        kind === 'PersistentVolumeClaim' ? claim(pod.metadata.namespace, name) : [],
      )
    : []
