/** Which action helps most in which state. The inspector shows that one as its main button. */
import type { ContainerStatus, Node, PersistentVolumeClaim, Pod } from '../../../main/api/generated/types.ts'
import { condition, type Finding, type LogSource } from '../../../main/explain/diagnosis/diagnosis.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf, type TypeName } from '../../../main/explain/objects/relations/object-reader.ts'

/** `ask:` is followed by the id of an answer. */
export type ActionId =
  | 'describe'
  | 'drain'
  | 'last-logs'
  | 'log-in'
  | 'logs'
  | 'power-on'
  | 'restart'
  | 'scale'
  | 'shell'
  | 'traffic'
  | 'uncordon'
  | `ask:${string}`

export interface Situation<T = unknown> {
  readonly object: ApiObject & T
  /** A fault of the object or of its workload. Absent if it only suffers from another object's fault. */
  readonly fault?: Pick<Finding, 'log' | 'warning'> | undefined
}

interface State {
  readonly holds: (situation: Situation) => boolean
  /** The best first. A real cluster or a read-only user may lack some. */
  readonly actions: readonly ActionId[]
}

function when<T>(type: TypeName, test: (situation: Situation<T>) => unknown): State['holds'] {
  return (situation) => typeOf(situation.object) === type && Boolean(test(situation as Situation<T>))
}

const hasCrashed = ({ state, lastState }: ContainerStatus): boolean =>
  state?.terminated ? state.terminated.exitCode !== 0 : Boolean(state?.waiting && lastState?.terminated)

/** Finds the run whose log says why a container has ended: one that crashed, or else one of a finished pod. */
export function lastRunOf({ object, fault }: Situation): Omit<LogSource, 'restarts'> | undefined {
  if (typeOf(object) === 'Pod') {
    const { phase, initContainerStatuses = [], containerStatuses = [] } = (object as Pod).status ?? {}
    const isOver = phase === 'Succeeded' || phase === 'Failed'
    const ended =
      [...initContainerStatuses, ...containerStatuses].find(hasCrashed) ??
      containerStatuses.find(({ state }) => isOver && state?.terminated)
    const { name: pod, namespace = '' } = object.metadata
    if (ended) return { namespace, pod, container: ended.name, previous: !ended.state?.terminated }
  }
  // A container that keeps crashing also runs now and then, and a workload has no container status.
  const log = fault?.log
  return log && (log.previous || log.restarts > 0) ? log : undefined
}

const states: readonly State[] = [
  { holds: ({ object }) => Boolean(object.metadata.deletionTimestamp), actions: ['ask:finalizers'] },
  { holds: (situation) => lastRunOf(situation) !== undefined, actions: ['last-logs'] },
  { holds: when<Pod>('Pod', ({ object }) => !object.spec?.nodeName), actions: ['ask:pending', 'describe'] },
  {
    holds: when<Pod>('Pod', ({ object }) => object.status?.containerStatuses?.some(({ state }) => state?.running)),
    actions: ['shell', 'logs'],
  },
  {
    holds: when<Pod>('Pod', ({ object }) => object.status?.initContainerStatuses?.some(({ state }) => state?.running)),
    actions: ['logs'],
  },
  // No container runs, so there is no log and no shell.
  { holds: when<Pod>('Pod', () => true), actions: ['describe'] },
  // Only a machine that is off offers to be powered on.
  { holds: when<Node>('Node', () => true), actions: ['power-on'] },
  { holds: when<Node>('Node', ({ object }) => !condition(object, 'Ready', 'True')), actions: ['log-in', 'describe'] },
  { holds: when<Node>('Node', ({ object }) => object.spec?.unschedulable), actions: ['uncordon'] },
  {
    holds: when<PersistentVolumeClaim>('PersistentVolumeClaim', ({ object }) => object.status?.phase === 'Pending'),
    actions: ['ask:volumes'],
  },
  // More replicas would only fail in the same way.
  { holds: ({ fault }) => fault !== undefined && !fault.warning, actions: ['traffic', 'describe'] },
  { holds: () => true, actions: ['traffic', 'drain', 'scale', 'restart', 'describe'] },
]

/** Lists the actions that suit an object's state, the best first. The last is one that every object has. */
export const suitedActions = (situation: Situation): ActionId[] =>
  states.filter(({ holds }) => holds(situation)).flatMap(({ actions }) => actions)
