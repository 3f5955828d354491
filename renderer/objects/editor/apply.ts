/** Stores objects as they were reviewed, or not at all. */
import type { Change, Submission } from './dry-run.ts'
import type { Manifest } from './manifest.ts'
import { isAsReviewed } from './outside-changes.ts'
import { isNotFound, planWrite, readTarget, Refused, retryOnConflict, sendWrite, type Target } from './write.ts'

/** The live object is no longer the one that the review showed. */
class Outdated extends Error {}

/** Its `cause` is why `change` was not applied. */
export class ApplyError extends Error {
  readonly change: Change
  /** The changes before it, which are stored. */
  readonly applied: readonly Change[]
  /** The message without the server's words. */
  readonly summary: string

  constructor(change: Change, applied: readonly Change[], total: number, cause: unknown) {
    // A write whose answer was lost may have been stored.
    const none = cause instanceof Outdated || cause instanceof Refused ? 'Nothing was applied. ' : ''
    const progress = applied.length > 0 ? `Applied ${applied.length} of ${total} objects. ` : none
    const why =
      cause instanceof Outdated
        ? `${change.title} has changed since it was reviewed. Check the updated review, and try again.`
        : `${change.title}: ${(cause as Error).message}`
    super(`${progress}${why}`, { cause })
    this.change = change
    this.applied = applied
    this.summary = `${progress}The API server refused ${change.title}.`
  }
}

/** A new CustomResourceDefinition takes a moment to be served. */
async function readWhenServed({ object, outcome }: Change, namespace: string): Promise<Target> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await readTarget(object, namespace)
    } catch (error) {
      if (outcome !== 'Not checked' || !isNotFound(error) || attempt === 20) throw error
      await new Promise((resolve) => setTimeout(resolve, 250))
    }
  }
}

/** Throws ApplyError if a live object has changed since its review. */
export async function assertAsReviewed(changes: readonly Change[], { namespace }: Submission): Promise<void> {
  for (const change of changes) {
    if (!change.target) continue
    try {
      const { live } = await readTarget(change.object, namespace)
      if (!isAsReviewed(live, change.target.live)) throw new Outdated()
    } catch (cause) {
      throw new ApplyError(change, [], changes.length, cause)
    }
  }
}

/** Applies the changes in order, and throws ApplyError at the first failure. */
export async function applyChanges(
  changes: readonly Change[],
  submission: Submission,
  signal: AbortSignal,
): Promise<Manifest[]> {
  // The API has no transactions, so an outdated object must be found before the first write.
  if (changes.length > 1) await assertAsReviewed(changes, submission)
  const stored: Manifest[] = []
  for (const change of changes) {
    try {
      const { result } = await retryOnConflict(async () => {
        const target = await readWhenServed(change, submission.namespace)
        // A text may have one object twice.
        const own = target.live && stored.findLast(({ metadata }) => metadata.uid === target.live!.metadata.uid)
        // An earlier change may have brought an unchecked object along, as a Namespace does its ServiceAccount.
        const isUnchecked = change.outcome === 'Not checked' && !change.target?.live
        if (!isUnchecked && !isAsReviewed(target.live, own ?? change.target?.live)) throw new Outdated()
        signal.throwIfAborted()
        return sendWrite(planWrite(target, submission.original), false)
      })
      stored.push(result)
    } catch (cause) {
      throw new ApplyError(change, changes.slice(0, stored.length), changes.length, cause)
    }
  }
  return stored
}
