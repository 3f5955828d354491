import { ApiError } from '../../shared/api/client.ts'
import { diffLines, type DiffLine } from './diff-lines.ts'
import { titleOf, userFields, yamlOf, type Manifest } from './manifest.ts'
import { isNotFound, planWrite, readTarget, retryOnConflict, sendWrite, type Target } from './write.ts'

/** What the user wants to store. */
export interface Submission {
  readonly objects: readonly Manifest[]
  /** For objects that name none. */
  readonly namespace: string
  /** The version that an edit of a live object began with. */
  readonly original?: Manifest | undefined
}

/** The dry run of one object. */
export interface Change {
  /** As the user wrote it. */
  readonly object: Manifest
  readonly title: string
  readonly outcome: 'Create' | 'Update' | 'No change' | 'Not checked' | 'Rejected'
  readonly message?: string | undefined
  readonly lines: readonly DiffLine[]
  /** Undefined if it could not be read. */
  readonly target: Target | undefined
  /** The object as the API server would store it. */
  readonly result?: Manifest
  /** Why it is rejected. */
  readonly error?: Error
}

/** Whether the object was rejected because `other` does not exist yet. */
function dependsOn(object: Manifest, other: Manifest, error: unknown): boolean {
  if (error instanceof ApiError && error.code === 403) {
    const lookedUp = ['ServiceAccount', 'PriorityClass', 'RuntimeClass'].includes(other.kind)
    return (
      lookedUp &&
      [other.kind, other.metadata.name].every((word) =>
        error.message.toLowerCase().includes(String(word).toLowerCase()),
      )
    )
  }
  if (!isNotFound(error)) return false
  if (other.kind === 'Namespace') return other.metadata.name === object.metadata.namespace
  const defined = (other.spec as { names?: { kind?: string } } | undefined)?.names?.kind
  return other.kind === 'CustomResourceDefinition' && defined === object.kind
}

/** Runs a server-side dry run of one object. `earlier` are the changes that will be applied before it. */
export async function dryRun(
  object: Manifest,
  { namespace, original }: Submission,
  earlier: readonly Change[],
): Promise<Change> {
  let target: Target | undefined
  try {
    return await retryOnConflict(async () => {
      target = await readTarget(object, namespace)
      const { live } = target
      const write = planWrite(target, original)
      const { result, warning } = await sendWrite(write, true)
      const lines = diffLines(live ? yamlOf(userFields(live)) : '', yamlOf(userFields(result)))
      const status = 'status' in write.body ? 'Status is not compared, and most kinds ignore edits to it.' : undefined
      const outcome = !live ? 'Create' : lines.length > 0 ? 'Update' : 'No change'
      return { object, title: titleOf(result), outcome, message: warning ?? status, lines, target, result }
    })
  } catch (cause) {
    const error = cause as Error
    const placed = target?.object ?? object
    const common = { object, title: titleOf(placed), target }
    const needed = earlier.find((other) => other.outcome === 'Create' && dependsOn(placed, other.object, error))
    if (!needed) return { ...common, outcome: 'Rejected', message: error.message, lines: [], error }
    const message = `It can only be checked once ${needed.title} exists.`
    return { ...common, outcome: 'Not checked', message, lines: diffLines('', yamlOf(placed)) }
  }
}
