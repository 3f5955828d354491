import type { Kind } from '../../../api/kinds/kind.ts'
import type { ServedObjects } from '../../../api/kinds/object-cache.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { ObjectHistory } from './object-history.ts'

/** The objects as they were stored at `time`. A kind that is only a view of another has none. */
export function pastObjects(
  history: ObjectHistory,
  kinds: readonly Kind[],
  time: number,
): Pick<ServedObjects, 'kinds' | 'list'> {
  return {
    kinds: () => kinds,
    list<T extends KubeObject>({ group, kind }: Pick<Kind, 'group' | 'kind'>, namespace = ''): T[] {
      const prefix = kinds.find((each) => each.group === group && each.kind === kind)?.storagePrefix
      return prefix ? (history.list(prefix, namespace, time) as T[]) : []
    },
  }
}
