import type { EvictionFailure } from '../../../../preload/contract/evidence.ts'
import type { PodDisruptionBudget } from '../../../api/generated/types.ts'
import type { ApiObject } from '../../objects/object.ts'
import { selects } from '../../objects/workloads.ts'
import { causedBy, code, evidence, kubectl, type RuleResult } from '../diagnosis.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { podNamed, type JudgedCall } from './call.ts'
import { present } from '../present.ts'
import { counted } from '../../../text/number.ts'
import { twoBudgets } from '../rules/budgets.ts'
import { titleOf } from '../wording.ts'
import { roundingText } from '../../../api/kinds/policy/disruption-status.ts'
import { prose } from '../../../text/marked-text.ts'

export function explainEviction({ failure, snapshot, context }: JudgedCall<EvictionFailure>): RuleResult {
  const pod = podNamed(snapshot, failure.pod)
  if (!pod || pod.metadata.deletionTimestamp) return undefined
  const { name, namespace = '' } = pod.metadata
  const budgets = present(
    ...failure.budgets.map((each) =>
      snapshot.find({ group: 'policy', kind: 'PodDisruptionBudget', namespace, name: each }),
    ),
  ).filter((budget) => selects(budget, pod))
  const [budget, second] = budgets as (ApiObject & PodDisruptionBudget)[]
  if (!budget) return undefined
  if (second) return { ...twoBudgets([budget, second], pod), origin: budget }
  const { disruptionsAllowed = 0, expectedPods = 0, desiredHealthy = 0, currentHealthy = 0 } = budget.status ?? {}
  if (disruptionsAllowed > 0) return undefined
  // Otherwise the drain waits for a replacement, as it should.
  if (desiredHealthy < expectedPods)
    return causedBy(
      context,
      snapshot.list('Pod', namespace).filter((each) => selects(budget, each)),
      '',
    )
  const field = budget.spec?.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable'
  const rounding = roundingText(budget)
  const required = expectedPods === 1 ? 'its only pod' : `${desiredHealthy} of its ${counted(expectedPods, 'pod')}`
  const workload = workloadOf(pod, snapshot)
  const replicas = fieldOf(workload, 'spec.replicas')
  return {
    origin: budget,
    code: 'disruption-budget',
    reason: 'Eviction refused',
    warning: true,
    cause: prose`${titleOf(budget)} requires ${required} to stay available${rounding ? ` (${rounding})` : ''}, so pod ${code(name)} can never be evicted.`,
    suspects: present(
      fieldOf(budget, ['spec', field]),
      field === 'minAvailable' && replicas.value !== undefined && replicas,
    ),
    evidence: evidence('Budget status', `${currentHealthy} healthy, ${desiredHealthy} needed, 0 disruptions allowed`),
    next: kubectl('edit', budget, 'Change the budget so that one pod may be unavailable'),
  }
}
