import type { ApiClient } from '../../../api/client/contract.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { adoptionOf } from '../../../api/machinery/adoption.ts'
import { matchesSelector, type Selector, formatSelector } from '../../../api/machinery/labels.ts'
import { controllerOf, controllerReference, keyOf, type KubeObject } from '../../../api/machinery/object.ts'
import { isInvalid, isNotFound } from '../../../api/machinery/status-error.ts'
import type { Because } from '../../../api/client/controller.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** The inputs for adopting and releasing an owner's dependents. */
export interface Claim<T extends KubeObject> {
  readonly client: ApiClient
  readonly kind: Kind<T>
  readonly owner: KubeObject
  readonly selector: Selector
  /** An extra filter for objects to adopt or keep. */
  readonly accepts?: (object: T) => boolean
  /** Throws if the owner was replaced or is being deleted. Called at most once, before the first adoption. */
  readonly canAdopt: () => Promise<void>
  readonly because: Because
}

/**
 * Returns the candidates that the owner controls, after releasing those that no longer match and adopting matching
 * orphans. Follows controller_ref_manager. Tries all candidates, then throws the first error.
 */
export async function claim<T extends KubeObject>(how: Claim<T>, candidates: readonly T[]): Promise<T[]> {
  const claimed: T[] = []
  let failure: unknown
  let mayAdopt: Promise<void> | undefined
  for (const object of candidates) {
    try {
      // The synchronous check avoids an await per pod in the common case.
      if (isOurs(how, object) || (await claimOne(how, object, () => (mayAdopt ??= how.canAdopt()))))
        claimed.push(object)
    } catch (error) {
      failure ??= error
    }
  }
  if (failure) throw failure
  return claimed
}

function matchesClaim<T extends KubeObject>(how: Claim<T>, object: T): boolean {
  return matchesSelector(how.selector, object.metadata.labels) && (how.accepts?.(object) ?? true)
}

function isOurs<T extends KubeObject>(how: Claim<T>, object: T): boolean {
  return controllerOf(object)?.uid === how.owner.metadata.uid && matchesClaim(how, object)
}

/** Adopts or releases one object that `isOurs` rejected. */
async function claimOne<T extends KubeObject>(
  how: Claim<T>,
  object: T,
  mayAdopt: () => Promise<void>,
): Promise<boolean> {
  const { owner } = how
  const adoption = adoptionOf(owner, object, matchesClaim(how, object))
  if (adoption !== 'adopt' && adoption !== 'release') return false
  const { name } = object.metadata

  how.because(
    keyOf(owner),
    `${how.kind.kind}/${name}`,
    () => claimReason(how, object, adoption),
    () => prose`${adoption}s ${code(name)}`,
  )
  if (adoption === 'release') await release(how, object)
  if (adoption !== 'adopt') return false
  await mayAdopt()
  try {
    await patchOwners(how, object, controllerReference(owner))
    return true
  } catch (error) {
    if (isNotFound(error)) return false
    throw error
  }
}

function claimReason<T extends KubeObject>(
  { owner, selector }: Claim<T>,
  { metadata: { name, labels } }: T,
  adoption: 'adopt' | 'release',
): Prose {
  const subject = prose`the selector of ${code(owner.metadata.name)} (${code(formatSelector(selector))})`
  if (adoption === 'adopt') return prose`${subject} matches ${code(name)}, which no controller owns`
  const key = selector.requirements.find((each) => !matchesSelector({ requirements: [each] }, labels))?.key
  if (key === undefined) return prose`the name ${code(name)} does not belong to ${code(owner.metadata.name)}`
  return prose`${subject} no longer matches ${code(name)}, ${labels?.[key] === undefined ? prose`which lost the label ${code(key)}` : prose`whose label is now ${code(`${key}=${labels[key]}`)}`}`
}

async function release<T extends KubeObject>(how: Claim<T>, object: T): Promise<void> {
  try {
    await patchOwners(how, object, { $patch: 'delete', uid: how.owner.metadata.uid })
  } catch (error) {
    // The object is deleted or no longer has our reference, so it counts as released.
    if (!isNotFound(error) && !isInvalid(error)) throw error
  }
}

async function patchOwners<T extends KubeObject>(
  { client, kind }: Claim<T>,
  object: T,
  reference: object,
): Promise<void> {
  const { name, namespace, uid } = object.metadata
  await client.patch(kind, name, namespace, 'strategic', { metadata: { uid, ownerReferences: [reference] } })
}

/** The usual `canAdopt`: reads the owner from the API server. */
export function recheck<O extends KubeObject>(client: ApiClient, kind: Kind<O>, owner: O): () => Promise<void> {
  return async () => {
    const { name, namespace, uid } = owner.metadata
    const fresh = await client.get(kind, name, namespace)
    if (fresh.metadata.uid !== uid)
      throw new Error(
        `original ${kind.kind} ${namespace}/${name} is gone: got uid ${fresh.metadata.uid}, wanted ${uid}`,
      )
    if (fresh.metadata.deletionTimestamp)
      throw new Error(`${namespace}/${name} has just been deleted at ${fresh.metadata.deletionTimestamp}`)
  }
}
