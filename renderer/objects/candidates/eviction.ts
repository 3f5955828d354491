import type { Pod, PodDisruptionBudget } from '../../../main/api/generated/types.ts'
import { countsOwners, roundingText } from '../../../main/api/kinds/policy/disruption-status.ts'
import {
  canIgnorePdb,
  checkAndDecrement,
  covers,
  evictsWithoutDecrement,
} from '../../../main/api/kinds/policy/eviction-budget.ts'
import { conditionOf } from '../../../main/api/machinery/conditions.ts'
import { cloneJson } from '../../../main/api/machinery/json-value.ts'
import { StatusError } from '../../../main/api/machinery/status-error.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { counted } from '../../../main/text/number.ts'

export type Budget = ApiObject & PodDisruptionBudget

/** `free` takes nothing from a budget, `granted` takes one disruption, and `ambiguous` has several budgets. */
export interface Eviction {
  readonly result: 'free' | 'granted' | 'refused' | 'ambiguous'
  readonly budgets: readonly Budget[]
}

const allowing = new WeakMap<Budget, boolean>()

function allowsDisruption(budget: Budget): boolean {
  try {
    checkAndDecrement(cloneJson(budget), '', '')
    return true
  } catch (error) {
    if (error instanceof StatusError) return false
    throw error
  }
}

/** What the Eviction API would answer now. `all` are the budgets of the pod's namespace. */
export function evictionOf(pod: Pod, all: readonly Budget[]): Eviction {
  const budgets = all.filter((each) => covers(each, pod))
  const [budget, another] = budgets
  if (!budget || canIgnorePdb(pod)) return { result: 'free', budgets }
  if (another) return { result: 'ambiguous', budgets }
  if (evictsWithoutDecrement(pod, budget)) return { result: 'free', budgets }
  if (!allowing.has(budget)) allowing.set(budget, allowsDisruption(budget))
  return { result: allowing.get(budget) ? 'granted' : 'refused', budgets }
}

/** Such as `minAvailable: 2`. */
function limitText(budget: Budget): string {
  const field = budget.spec?.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable'
  const limit = roundingText(budget) ?? budget.spec?.[field]
  return limit === undefined ? 'no limit set' : `${field}: ${limit}`
}

/** The budget's figures, as the rest of a sentence that starts with its name. */
export function standingText(budget: Budget): string {
  const { observedGeneration = 0, currentHealthy = 0, desiredHealthy = 0, expectedPods = 0 } = budget.status ?? {}
  const condition = conditionOf(budget.status?.conditions, 'DisruptionAllowed')
  if (condition?.reason === 'SyncFailed') return `could not be computed (${condition.message})`
  if (observedGeneration < (budget.metadata.generation ?? 0)) return 'has not been processed since its last change'
  if (expectedPods === 0 && currentHealthy > 0)
    return countsOwners(budget)
      ? `has ${limitText(budget)}, which needs pods whose controller has replicas`
      : 'sets neither minAvailable nor maxUnavailable'
  return `needs ${counted(desiredHealthy, 'healthy pod')} (${limitText(budget)}) and has ${currentHealthy}`
}

/** Whether the budget would refuse even if every expected pod were healthy. */
export function neverAllows({ status }: Budget): boolean {
  const { desiredHealthy = 0, expectedPods = 0 } = status ?? {}
  return expectedPods > 0 && desiredHealthy >= expectedPods
}

export const ambiguityText = ({ budgets }: Eviction): string =>
  `Budgets ${budgets.map(({ metadata }) => metadata.name).join(' and ')} select it, and the Eviction API refuses a pod with more than one.`
