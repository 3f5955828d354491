/** The strip folds a ReplicaSet under its Deployment, and unfolds it while the story's step is about it. */
import { computed, type ComputedRef } from 'vue'
import { objectKey } from '../../../main/api/machinery/component-record.ts'
import { nameKey, type ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import type { StoryStep } from '../../../preload/contract/story.ts'
import { usePath } from '../../shared/api/collection.ts'

export function isTold(item: ApiObject, steps: readonly StoryStep[]): boolean {
  const key = objectKey(item.kind, nameKey(item))
  return steps.some(({ about }) => about.includes(key))
}

/** The folded workloads that these steps are about, as of the instant shown. */
export function useUnfolded(steps: () => readonly StoryStep[]): ComputedRef<ApiObject[]> {
  const { items } = usePath(() => (steps().length > 0 ? '/apis/apps/v1/replicasets' : undefined))
  return computed(() => items.value.filter((item) => !isSystem(item) && isTold(item, steps())))
}

/** Puts each unfolded workload after its owner, or last if that is not shown. */
export function besideOwners(shown: readonly ApiObject[], unfolded: readonly ApiObject[]): ApiObject[] {
  const ownedBy = (owner: ApiObject): ApiObject[] =>
    unfolded.filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
  return [...new Set([...shown.flatMap((owner) => [owner, ...ownedBy(owner)]), ...unfolded])]
}
