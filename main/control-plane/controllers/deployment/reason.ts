import { counted } from '../../../api/client/loop/wording.ts'
import type { Deployment, DeploymentStatus, ReplicaSet } from '../../../api/generated/types.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import type { Scaling } from '../../../api/workloads/deployment/plan.ts'
import type { Reason } from '../../../api/client/reconcile-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import type { Generations } from './replica-set-control.ts'
import {
  availableOf,
  maxSurgeOf,
  maxUnavailableOf,
  replicasOf,
  sumOf,
} from '../../../api/workloads/deployment/replicas.ts'

export function sizeText(deployment: Deployment): Prose {
  const paused = deployment.spec?.paused ? 'is paused and ' : ''
  return prose`Deployment ${code(deployment.metadata.name)} ${paused}wants ${counted(replicasOf(deployment), 'replica')}`
}

export const sizeReason = (deployment: Deployment): Reason => ({
  clause: sizeText(deployment),
  values: {
    type: 'replica-count',
    deployment: deployment.metadata.name,
    desired: replicasOf(deployment),
    isPaused: deployment.spec?.paused ?? false,
  },
})

function surgeLimit(deployment: Deployment, all: readonly ReplicaSet[]): Reason {
  const maxSurge = maxSurgeOf(deployment)
  const podsMax = replicasOf(deployment) + maxSurge
  const pods = sumOf(all, replicasOf)
  return {
    clause: prose`${code('maxSurge')} (${maxSurge}) allows ${counted(podsMax, 'pod')} in total and the ReplicaSets have ${pods}`,
    values: { type: 'surge-room', maxSurge, podsMax, pods },
  }
}

function availabilityLimit(deployment: Deployment, all: readonly ReplicaSet[]): Reason {
  // A status can still count replicas that were just scaled away.
  const available = sumOf(all, (set) => Math.min(availableOf(set), replicasOf(set)))
  const maxUnavailable = maxUnavailableOf(deployment)
  const availableMin = replicasOf(deployment) - maxUnavailable
  return {
    clause: prose`${counted(available, 'pod')} ${available === 1 ? 'is' : 'are'} available and ${code('maxUnavailable')} (${maxUnavailable}) requires only ${availableMin}`,
    values: { type: 'spare-pods', maxUnavailable, availableMin, available },
  }
}

/** Gives the reason for one step of a rolling update's plan. */
export function rollingReason({ deployment, old }: Generations, newSet: ReplicaSet, { set, size }: Scaling): Reason {
  const all = [...old, newSet]
  if (set !== newSet)
    return size >= availableOf(set)
      ? `the old ReplicaSet has ${counted(replicasOf(set) - availableOf(set), 'unavailable pod')}, and removing such pods does not reduce availability`
      : availabilityLimit(deployment, all)
  return size > replicasOf(set) && sumOf(old, replicasOf) > 0 ? surgeLimit(deployment, all) : sizeReason(deployment)
}

/** Why a rolling update has no step to take, when it keeps no old pods for new ones. */
export const restingSentence = ({ deployment }: Generations, newSet: ReplicaSet): Prose =>
  prose`${code(newSet.metadata.name)} has the current template, with ${availableOf(newSet)} of ${replicasOf(deployment)} available, so nothing needs scaling now.`

export function statusReason(deployment: Deployment, status: DeploymentStatus): Prose {
  if (conditionOf(status.conditions, 'Progressing')?.reason === 'ProgressDeadlineExceeded')
    return `the rollout made no progress within its deadline of ${deployment.spec?.progressDeadlineSeconds} s`
  const { availableReplicas = 0, updatedReplicas = 0 } = status
  return prose`${sizeText(deployment)} and has ${availableReplicas} available and ${updatedReplicas} updated`
}
