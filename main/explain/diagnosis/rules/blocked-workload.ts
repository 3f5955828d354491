/** A DaemonSet or a StatefulSet whose controller waits for a pod that has a fault. */
import { podsByNode } from '../../../api/workloads/daemon-set/daemon-pods.ts'
import { blockerOn, updateLimitOf } from '../../../api/workloads/daemon-set/hold.ts'
import { statefulHoldOf } from '../../../api/workloads/stateful-set/hold.ts'
import { counted } from '../../../text/number.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import {
  causedBy,
  code,
  condition,
  evidence,
  kubectl,
  type Context,
  type Diagnosis,
  type RuleResult,
} from '../diagnosis.ts'
import type { Stored } from '../snapshot.ts'
import { titleOf } from '../wording.ts'

type Pod = Stored<'Pod'>

/** A fault that holds a pod whatever its template is. No edit of the template can end it. */
interface Obstacle {
  readonly sentence: Prose
  /** The pod's node, if that is the fault. */
  readonly node?: Stored<'Node'>
}

function obstacleOf(pod: Pod, context: Context): Obstacle | undefined {
  const { name, deletionTimestamp, finalizers = [] } = pod.metadata
  const node = context.snapshot.get('Node', pod.spec?.nodeName ?? '')
  const state = prose`Pod ${code(name)} ${deletionTimestamp ? 'stays Terminating' : 'is not Ready'}`
  if (node && !condition(node, 'Ready', 'True'))
    return { node, sentence: prose`${state}, because its node ${code(node.metadata.name)} is NotReady.` }
  if (!deletionTimestamp) return undefined
  const [finalizer] = finalizers
  if (finalizer) return { sentence: prose`${state}, because it still has the finalizer ${code(finalizer)}.` }
  // A known cause of the delay, such as a missing CSI driver, is the workload's cause too.
  return context.diagnose(pod)?.code === 'stuck-deletion' ? { sentence: prose`${state}.` } : undefined
}

/** Passes on the error of the pod that blocks. A warning is dropped, because another pod may have an error. */
const asBlocking = (inherited: Diagnosis | undefined): RuleResult =>
  inherited && !inherited.warning ? { ...inherited, blocksController: true } : undefined

const isObserved = ({ metadata, status }: Stored<'DaemonSet'> | Stored<'StatefulSet'>): boolean =>
  status?.observedGeneration === metadata.generation

/** Reports a rolling update whose limit is used up by pods that have findings. A pod without one is only on its way. */
export function blockedDaemonSet(set: Stored<'DaemonSet'>, context: Context): RuleResult {
  const { snapshot } = context
  const { desiredNumberScheduled: desired = 0, currentNumberScheduled: current = 0 } = set.status ?? {}
  const updated = set.status?.updatedNumberScheduled ?? 0
  if (set.spec?.updateStrategy?.type !== 'RollingUpdate' || !isObserved(set) || updated >= current) return undefined
  const limit = updateLimitOf(set, desired)
  const blockers = [...podsByNode(snapshot.ownedBy('Pod', set)).values()]
    .flatMap((here) => (blockerOn(set, here, limit, snapshot.now())?.pod as Pod | undefined) ?? [])
    .filter((pod) => context.diagnose(pod))
  if (blockers.length < limit.pods) return undefined

  const stuck = prose`The rollout of ${titleOf(set)} is stuck, with ${updated} of ${counted(desired, 'pod')} updated.`
  const inherited = causedBy(context, blockers, stuck)
  const obstacles = blockers.flatMap((pod) => obstacleOf(pod, context) ?? [])
  const [obstacle] = obstacles
  if (!obstacle || obstacles.length < limit.pods) return asBlocking(inherited)
  const unavailable = limit.field === 'maxSurge' ? 'unavailable new pod' : 'unavailable pod'
  const repair = obstacle.node
    ? prose`Bring node ${code(obstacle.node.metadata.name)} back`
    : 'Let the pod finish terminating'
  return {
    code: 'workload-blocked',
    reason: 'Rollout blocked',
    warning: inherited?.warning,
    cause: prose`${stuck} ${obstacle.sentence} ${code(limit.field)} allows only ${counted(limit.pods, unavailable)}, so the controller replaces no other pod.`,
    evidence: [...evidence('status.updatedNumberScheduled', updated), ...evidence('Unavailable pods', blockers.length)],
    next: kubectl(
      'edit',
      set,
      prose`${repair}, or raise ${code(limit.field)} so that the rollout goes on without that pod`,
    ),
  }
}

/** Reports a step that waits for a pod that has a finding. */
export function blockedStatefulSet(set: Stored<'StatefulSet'>, context: Context): RuleResult {
  const { snapshot } = context
  if (!set.spec || !set.status?.updateRevision || !isObserved(set)) return undefined
  const hold = statefulHoldOf(set, snapshot.ownedBy('Pod', set), set.status.updateRevision, snapshot.now())
  if (hold?.type !== 'pod') return undefined
  const blocker = hold.blocker as Pod
  const { verb, pod } = hold.step
  const stuck = prose`${titleOf(set)} cannot ${verb} pod ${code(pod)}.`
  const inherited = causedBy(context, [blocker], stuck)
  const obstacle = inherited && obstacleOf(blocker, context)
  if (!obstacle) return asBlocking(inherited)
  const rule =
    pod === blocker.metadata.name && verb === 'recreate'
      ? 'The new pod gets the same name, so the old pod must be gone first.'
      : 'A StatefulSet waits for each pod before it goes on to the next.'
  return {
    code: 'workload-blocked',
    reason: 'Waiting for a pod',
    warning: inherited.warning,
    cause: prose`${stuck} ${obstacle.sentence} ${rule}`,
    evidence: [
      ...evidence('spec.podManagementPolicy', set.spec.podManagementPolicy),
      ...evidence(`Deletion of ${blocker.metadata.name}`, blocker.metadata.deletionTimestamp ?? undefined),
    ],
    next: obstacle.node
      ? kubectl(
          'describe',
          obstacle.node,
          prose`Bring node ${code(obstacle.node.metadata.name)} back. If its machine stays off permanently, delete the Node`,
        )
      : kubectl('describe', blocker, 'Find out what keeps the pod from terminating'),
  }
}
