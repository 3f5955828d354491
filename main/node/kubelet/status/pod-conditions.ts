import type { ContainerStatus, Pod, PodCondition } from '../../../api/generated/types.ts'
import { canRestartAllContainers } from '../../../api/machinery/container-restart.ts'
import { withFields } from '../../../kernel/with-fields.ts'
import { restartCondition } from '../container/restart-all-containers.ts'
import { isRestartableInit } from '../container/restart-policy.ts'

/** Condition types that the kubelet owns. It preserves all others. */
const ownTypes: ReadonlySet<string> = new Set([
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
  'PodResizePending',
  'PodResizeInProgress',
  restartCondition,
])

export function isKubeletCondition(type: string): boolean {
  return ownTypes.has(type)
}

type ComputedCondition = Pick<PodCondition, 'type' | 'status' | 'reason' | 'message'>

/** The Initialized condition, from init container statuses. Once true (`was`), it stays true. */
export function initializedCondition(
  pod: Pod,
  statuses: readonly ContainerStatus[],
  phase: string,
  was = false,
): ComputedCondition {
  const type = 'Initialized'
  const init = pod.spec?.initContainers ?? []
  const byName = new Map(statuses.map((status) => [status.name, status]))
  const missing: string[] = []
  const incomplete: string[] = []
  for (const container of init) {
    const status = byName.get(container.name)
    if (!status) missing.push(container.name)
    else if (isRestartableInit(container) ? !status.started : !status.ready) incomplete.push(container.name)
  }
  if (phase === 'Succeeded' && missing.length === 0) return { type, status: 'True', reason: 'PodCompleted' }
  // A started app container proves that initialization completed.
  const started = (pod.spec?.containers ?? []).some((container) => {
    const state = byName.get(container.name)?.state
    return state?.running !== undefined || state?.terminated !== undefined
  })
  if (started || was) return { type, status: 'True' }
  const messages: string[] = []
  if (missing.length > 0) messages.push(`containers with unknown status: [${missing.join(' ')}]`)
  if (incomplete.length > 0) messages.push(`containers with incomplete status: [${incomplete.join(' ')}]`)
  if (messages.length > 0)
    return { type, status: 'False', reason: 'ContainersNotInitialized', message: messages.join(', ') }
  return { type, status: 'True' }
}

/** ContainersReady, from the statuses of app containers and sidecars. */
export function containersReadyCondition(
  pod: Pod,
  statuses: readonly ContainerStatus[],
  phase: string,
): ComputedCondition {
  const type = 'ContainersReady'
  const byName = new Map(statuses.map((status) => [status.name, status]))
  const unknown: string[] = []
  const unready: string[] = []
  for (const container of [
    ...(pod.spec?.initContainers ?? []).filter(isRestartableInit),
    ...(pod.spec?.containers ?? []),
  ]) {
    const status = byName.get(container.name)
    if (!status) unknown.push(container.name)
    else if (!status.ready) unready.push(container.name)
  }
  if (phase === 'Succeeded' && unknown.length === 0) return { type, status: 'False', reason: 'PodCompleted' }
  if (phase === 'Failed') return { type, status: 'False', reason: 'PodFailed' }
  const messages: string[] = []
  if (unknown.length > 0) messages.push(`containers with unknown status: [${unknown.join(' ')}]`)
  if (unready.length > 0) messages.push(`containers with unready status: [${unready.join(' ')}]`)
  if (messages.length > 0) return { type, status: 'False', reason: 'ContainersNotReady', message: messages.join(', ') }
  return { type, status: 'True' }
}

/** Ready: ContainersReady and every readiness gate. */
export function readyCondition(
  pod: Pod,
  containersReady: ComputedCondition,
  conditions: readonly PodCondition[],
): ComputedCondition {
  const type = 'Ready'
  if (containersReady.status !== 'True') return { ...containersReady, type }
  const failing: string[] = []
  for (const gate of pod.spec?.readinessGates ?? []) {
    const condition = conditions.find((each) => each.type === gate.conditionType)
    if (!condition)
      failing.push(`corresponding condition of pod readiness gate "${gate.conditionType}" does not exist.`)
    else if (condition.status !== 'True')
      failing.push(`the status of pod readiness gate "${gate.conditionType}" is not "True", but ${condition.status}`)
  }
  if (failing.length > 0)
    return { type, status: 'False', reason: 'ReadinessGatesNotReady', message: failing.join(', ') }
  return { type, status: 'True' }
}

export interface ConditionFacts {
  readonly sandboxReady: boolean
  readonly statuses: readonly ContainerStatus[]
  readonly phase: string
  /** Whether a RestartAllContainers restart is in progress. */
  readonly restartingAll: boolean
  /** The resize conditions, which are added unchanged. */
  readonly resize: readonly PodCondition[]
}

/**
 * Builds a status's conditions: other components' first, then the kubelet's in upstream's order. Unchanged conditions
 * keep their transition time from `old`.
 */
export function podConditions(
  pod: Pod,
  old: readonly PodCondition[],
  facts: ConditionFacts,
  timestamp: string,
): PodCondition[] {
  const conditions: PodCondition[] = [
    ...old.filter((condition) => !isKubeletCondition(condition.type)),
    ...facts.resize,
  ]
  const containersReady = containersReadyCondition(pod, facts.statuses, facts.phase)
  const wasInitialized = old.some(({ type, status }) => type === 'Initialized' && status === 'True')
  const own: ComputedCondition[] = [
    { type: 'PodReadyToStartContainers', status: facts.sandboxReady ? 'True' : 'False' },
    initializedCondition(pod, facts.statuses, facts.phase, wasInitialized),
    readyCondition(pod, containersReady, conditions),
    containersReady,
    { type: 'PodScheduled', status: 'True' },
  ]
  const observed = pod.metadata.generation ? { observedGeneration: pod.metadata.generation } : {}
  const dated = (condition: ComputedCondition): PodCondition => {
    const before = old.find((each) => each.type === condition.type)
    const since = before?.status === condition.status ? before.lastTransitionTime : undefined
    return withFields(condition, { lastTransitionTime: since ?? timestamp })
  }
  conditions.push(...own.map((condition) => withFields(dated(condition), observed)))
  if (canRestartAllContainers(pod.spec!)) conditions.push(dated(restartingCondition(facts)))
  return conditions
}

/** The AllContainersRestarting condition, for pods with a RestartAllContainers rule. */
function restartingCondition({ phase, restartingAll }: ConditionFacts): ComputedCondition {
  const type = restartCondition
  if (phase === 'Succeeded' || phase === 'Failed')
    return { type, status: 'False', reason: phase === 'Failed' ? 'PodFailed' : 'PodCompleted' }
  return restartingAll
    ? {
        type,
        status: 'True',
        reason: 'RestartAllContainersStarted',
        message: 'container exited with restart policy rule',
      }
    : { type, status: 'False' }
}
