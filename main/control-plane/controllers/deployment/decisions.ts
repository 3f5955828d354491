import { counted } from '../../../api/client/loop/wording.ts'
import type { Deployment, DeploymentStatus, Pod, ReplicaSet } from '../../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import {
  activeOf,
  availableOf,
  byRevision,
  maxSurgeOf,
  maxUnavailableOf,
  replicasOf,
  rolloutBounds,
  sumOf,
} from '../../../api/workloads/deployment/replicas.ts'
import { revisionOf } from '../../../api/workloads/deployment/revision.ts'
import { code, prose } from '../../../text/marked-text.ts'

const deploymentKey = (deployment: Deployment): OwnDecision['object'] => objectKeyOf('Deployment', deployment)
const setKey = (set: ReplicaSet): OwnDecision['object'] => objectKeyOf('ReplicaSet', set)

export const reusesReplicaSet = (deployment: Deployment, set: ReplicaSet): OwnDecision => ({
  type: 'reuses',
  object: deploymentKey(deployment),
  saw: prose`ReplicaSet ${code(set.metadata.name)} already has the requested pod template`,
  action: prose`takes Deployment ${code(deployment.metadata.name)} back to revision ${revisionOf(set)}`,
  others: [setKey(set)],
})

/** For a rolling update that has no step to take. Undefined if it only waits for a status to catch up. */
export function keepsOldPods(
  deployment: Deployment,
  newSet: ReplicaSet,
  old: readonly ReplicaSet[],
): OwnDecision | undefined {
  const kept = sumOf(old, replicasOf)
  const starting = replicasOf(newSet) - availableOf(newSet)
  if (kept === 0 || starting <= 0 || old.some((set) => availableOf(set) > replicasOf(set))) return undefined
  const { minReadySeconds = 0 } = deployment.spec!
  const [maxUnavailable, maxSurge] = [maxUnavailableOf(deployment), maxSurgeOf(deployment)]
  const { podsMax, availableMin } = rolloutBounds(deployment)
  return {
    type: 'keeps',
    object: deploymentKey(deployment),
    saw: prose`${counted(starting, 'new pod')} ${starting === 1 ? 'is' : 'are'} not available yet${minReadySeconds ? prose` (${code('minReadySeconds')} is ${minReadySeconds})` : ''}, while ${code('maxUnavailable')} (${maxUnavailable}) requires ${availableMin} available and ${code('maxSurge')} (${maxSurge}) allows ${podsMax} in total`,
    action: `keeps ${counted(kept, 'old pod')} and waits`,
    values: {
      type: 'rollout-held',
      unavailable: starting,
      kept,
      minReadySeconds,
      maxUnavailable,
      availableMin,
      maxSurge,
      podsMax,
    },
    others: activeOf(old).map(setKey),
  }
}

export const waitsWhilePaused = (deployment: Deployment, hasRollout: boolean): OwnDecision => ({
  type: 'waits',
  object: deploymentKey(deployment),
  saw: prose`Deployment ${code(deployment.metadata.name)} is paused`,
  action: `${hasRollout ? 'does not roll out the new pod template' : 'will start no rollout'} until the Deployment is resumed`,
  awaits: [deploymentKey(deployment)],
})

export const waitsForOldPods = (deployment: Deployment, pods: readonly Pod[]): OwnDecision => ({
  type: 'waits',
  object: deploymentKey(deployment),
  saw: 'the strategy is Recreate, and old pods are still stopping',
  action: 'waits for all old pods to end before it starts new ones',
  awaits: pods.map((pod) => objectKeyOf('Pod', pod)),
})

/** For the status that ends a rollout, well or badly. `deployment` has the status before it. */
export function endsRollout(
  deployment: Deployment,
  status: DeploymentStatus,
  old: readonly ReplicaSet[],
): OwnDecision | undefined {
  const before = conditionOf(deployment.status?.conditions, 'Progressing')?.reason
  const after = conditionOf(status.conditions, 'Progressing')?.reason
  if (before === after) return undefined
  if (after === 'ProgressDeadlineExceeded')
    return {
      type: 'gives-up',
      object: deploymentKey(deployment),
      saw: prose`the rollout has made no progress for ${deployment.spec?.progressDeadlineSeconds} s (${code('progressDeadlineSeconds')})`,
      action: 'reports the rollout as failed, but does not roll it back',
      isFault: true,
    }
  if (after !== 'NewReplicaSetAvailable' || before === 'DeploymentResumed') return undefined
  const previous = old.toSorted(byRevision).at(-1)
  if (!previous || deployment.spec?.revisionHistoryLimit === 0) return undefined
  return {
    type: 'keeps',
    object: deploymentKey(deployment),
    isMinor: true,
    saw: 'the rollout is complete',
    action: prose`keeps the old ReplicaSet ${code(previous.metadata.name)} with 0 pods, so that you can roll back`,
    others: [setKey(previous)],
  }
}
