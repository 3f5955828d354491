import type { StoryStep } from '../../../preload/contract/story.ts'
import { identityOf, type ApiObject } from '../../../main/explain/objects/object.ts'

/** Steps overlap in time, so this puts the pods that the story changed into their state after step `index`. */
export function podsAtStep(live: readonly ApiObject[], steps: readonly StoryStep[], index: number): ApiObject[] {
  const versions = new Map<string, ApiObject | undefined>()
  for (const [at, { deltas }] of steps.entries()) {
    for (const delta of deltas) {
      const { before, after } = delta as { before?: ApiObject; after?: ApiObject }
      const object = after ?? before
      if (object?.kind !== 'Pod') continue
      if (at <= index) versions.set(identityOf(object), after)
      else if (!versions.has(identityOf(object))) versions.set(identityOf(object), before)
    }
  }
  return [
    ...[...versions.values()].flatMap((pod) => pod ?? []),
    ...live.filter((pod) => !versions.has(identityOf(pod))),
  ]
}
