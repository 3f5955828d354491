import type { Informer } from '../../api/client/contract.ts'
import type { WorkQueue } from '../../api/client/work-queue.ts'
import { controllerOf, keyOf, objectKey, type KubeObject } from '../../api/machinery/object.ts'

/** On every change, enqueues the keys that `keysOf` returns: by default the object's own key. */
export function enqueueOn<T extends KubeObject>(
  queue: WorkQueue,
  informer: Informer<T>,
  keysOf: (object: T) => readonly string[] = (object) => [keyOf(object)],
): void {
  const handler = (object: T): void => {
    for (const key of keysOf(object)) queue.add(key)
  }
  informer.onChange({ added: handler, updated: handler, deleted: handler })
}

export function ownerKeys(kind: string, object: KubeObject): string[] {
  const owner = controllerOf(object)
  return owner?.kind === kind ? [objectKey(object.metadata.namespace, owner.name)] : []
}
