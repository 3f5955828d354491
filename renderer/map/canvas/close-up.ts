import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** What the map shows alone: `node/NAME`, `nodes/FIRST/COUNT` or `pod/NAMESPACE/NAME` in its route. */
export type CloseUp =
  | { readonly type: 'node'; readonly machine: string }
  | { readonly type: 'nodes'; readonly first: string; readonly count: number }
  | { readonly type: 'pod'; readonly namespace: string; readonly name: string }

export function closeUpOf([type, first = '', second = '']: readonly string[]): CloseUp | undefined {
  if (type === 'node') return { type, machine: first }
  if (type === 'pod') return { type, namespace: first, name: second }
  return type === 'nodes' && Number(second) >= 1 ? { type, first, count: Number(second) } : undefined
}

/** Opens a pod in the inspector, and moves close to it if it has a node. */
export function goToPod(pod: ApiObject): void {
  const navigation = useNavigation()
  const { namespace = '', name } = pod.metadata
  if ((pod.spec as { nodeName?: string } | undefined)?.nodeName)
    navigation.goCloser({ view: 'map', path: ['pod', namespace, name] })
  navigation.selectObject(referenceTo(pod))
}

/** `worker-1 to 25` for names that differ only in a final number. */
export function rangeName(names: readonly string[]): string {
  const [first = '', last = first] = [names[0], names.at(-1)]
  const stem = first.replace(/\d+$/, '')
  if (names.length === 1) return first
  return `${first} to ${stem !== first && stem === last.replace(/\d+$/, '') ? last.slice(stem.length) : last}`
}
