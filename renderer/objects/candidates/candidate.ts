import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { keyOf, type ObjectReference } from '../../../main/explain/objects/object.ts'

/** `held`: it qualifies, but something keeps it out for now, as with a selected pod that is not ready. */
export type Outcome = 'chosen' | 'held' | 'rejected'

/** A pod, node or volume that a selection considered. */
export interface Candidate {
  readonly reference: ObjectReference
  readonly outcome: Outcome
  /** Replaces the outcome's usual mark. */
  readonly mark?: HealthMark | undefined
  /** The outcome in the selection's own terms, such as "Endpoint" or "Evicted". */
  readonly result: string
  /** A sentence that does not repeat the candidate's name, so that equal ones can be counted. */
  readonly reason: string
  /** The other object that decides it, such as a disruption budget. */
  readonly responsible?: ObjectReference | undefined
}

/** Candidates with the same result for the same reason. */
export interface CandidateGroup extends Omit<Candidate, 'reference'> {
  readonly references: readonly ObjectReference[]
}

const order: readonly Outcome[] = ['held', 'chosen', 'rejected']

/** Held ones come first, since they are the surprise. Otherwise the given order stays. */
export function groupCandidates(candidates: readonly Candidate[]): CandidateGroup[] {
  const groups = new Map<string, CandidateGroup & { readonly references: ObjectReference[] }>()
  for (const { reference, ...rest } of candidates) {
    const key = `${rest.result}\n${rest.reason}\n${rest.responsible && keyOf(rest.responsible)}`
    const group = groups.get(key) ?? { ...rest, references: [] }
    group.references.push(reference)
    groups.set(key, group)
  }
  return [...groups.values()].sort((a, b) => order.indexOf(a.outcome) - order.indexOf(b.outcome))
}
