/** The API server refuses to evict a pod that two PodDisruptionBudgets select, whatever they allow. */
import type { PodDisruptionBudget } from '../../../api/generated/types.ts'
import { isPodActive } from '../../../api/machinery/pod.ts'
import { prose } from '../../../text/marked-text.ts'
import { memo } from '../../objects/memo.ts'
import type { ApiObject } from '../../objects/object.ts'
import { selects } from '../../objects/workloads.ts'
import { code, evidence, kubectl, type Finding } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'

interface Overlap {
  readonly pod: ApiObject
  readonly other: ApiObject
}

const known = memo<ReadonlyMap<ApiObject, Overlap>>()

function overlapsOf(budgets: readonly ApiObject[], snapshot: Snapshot): ReadonlyMap<ApiObject, Overlap> {
  const overlaps = new Map<ApiObject, Overlap>()
  const firstOf = new Map<ApiObject, ApiObject>()
  for (const budget of budgets) {
    const { metadata, spec } = budget as ApiObject & PodDisruptionBudget
    for (const pod of snapshot.withLabels('Pod', metadata.namespace, spec?.selector?.matchLabels)) {
      // The eviction of a pending pod ignores budgets.
      if (!isPodActive(pod) || pod.status?.phase === 'Pending' || !selects(budget, pod)) continue
      const first = firstOf.get(pod)
      if (!first) firstOf.set(pod, budget)
      if (first && !overlaps.has(first)) overlaps.set(first, { pod, other: budget })
      if (first && !overlaps.has(budget)) overlaps.set(budget, { pod, other: first })
    }
  }
  return overlaps
}

/** Reports two budgets that select one pod. The newer budget comes first, so that both get the same finding. */
export function twoBudgets(budgets: readonly [ApiObject, ApiObject], pod: ApiObject): Finding {
  const ageKey = ({ metadata }: ApiObject): string => `${metadata.creationTimestamp} ${metadata.name}`
  const [newer, older] = ageKey(budgets[0]) > ageKey(budgets[1]) ? budgets : [budgets[1], budgets[0]]
  return {
    code: 'disruption-budget',
    reason: 'Eviction refused',
    warning: true,
    isConflict: true,
    cause: prose`PodDisruptionBudgets ${code(newer.metadata.name)} and ${code(older.metadata.name)} both select pod ${code(pod.metadata.name)}. A pod with two budgets cannot be evicted, so draining its node fails. When the pod changes, only one budget is updated, so the other budget's counts may be out of date.`,
    suspects: [fieldOf(newer, 'spec.selector'), fieldOf(older, 'spec.selector')],
    evidence: evidence('Pod', pod.metadata.name),
    next: kubectl('edit', newer, 'Change a selector so that only one budget selects the pod'),
  }
}

/** Finds an overlap from the objects alone, since a drain gives up at its first refusal. */
export function overlappingBudget(budget: ApiObject, snapshot: Snapshot): Finding | undefined {
  const budgets = snapshot.listOther('policy', 'PodDisruptionBudget') ?? []
  if (budgets.length < 2) return undefined
  const overlap = known(budgets, [snapshot.list('Pod')], () => overlapsOf(budgets, snapshot)).get(budget)
  return overlap && twoBudgets([budget, overlap.other], overlap.pod)
}
