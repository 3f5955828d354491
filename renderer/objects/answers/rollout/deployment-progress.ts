import type { Deployment, Pod, ReplicaSet } from '../../../../main/api/generated/types.ts'
import { conditionOf } from '../../../../main/api/machinery/conditions.ts'
import { isPodActive, isPodAvailable } from '../../../../main/api/machinery/pod.ts'
import {
  isScalingEvent,
  planRolling,
  planScaling,
  runningOldPods,
  type Scaling,
} from '../../../../main/api/workloads/deployment/plan.ts'
import {
  activeOf,
  availableOf,
  isRolling,
  newReplicaSetOf,
  replicasOf,
  sumOf,
} from '../../../../main/api/workloads/deployment/replicas.ts'
import { revisionOf } from '../../../../main/api/workloads/deployment/revision.ts'
import { deadlineCheckMs } from '../../../../main/api/workloads/deployment/status.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { clockText } from '../../../../main/text/time.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { dependentsOf } from '../../relations/ownership.ts'
import {
  availableText,
  awaitAvailable,
  awaitTermination,
  nextStep,
  podsOf,
  refused,
  unplanned,
  withSentence,
  type Progress,
  type Step,
} from './progress.ts'
import { replicaGap } from './replica-set-progress.ts'

export interface Rollout {
  readonly deployment: Deployment
  /** The ReplicaSet with the Deployment's template. */
  readonly newSet: ReplicaSet | undefined
  readonly old: readonly ReplicaSet[]
  readonly podsOf: (set: ReplicaSet) => readonly Pod[]
}

export function rolloutOf(deployment: Deployment, reader: ObjectReader): Rollout {
  const sets = dependentsOf(deployment, ['ReplicaSet.apps'], reader) as ReplicaSet[]
  const newSet = newReplicaSetOf(deployment, sets)
  return { deployment, newSet, old: sets.filter((set) => set !== newSet), podsOf: (set) => podsOf(set, reader) }
}

/** When the rollout is reported as failed unless it makes progress. */
export function progressDeadlineOf(deployment: Deployment, now: number): number | undefined {
  const { spec, status = {} } = deployment
  if (spec?.paused || conditionOf(status.conditions, 'Progressing')?.reason === 'NewReplicaSetAvailable')
    return undefined
  const leftMs = deadlineCheckMs(deployment, status, now)
  return leftMs === undefined ? undefined : now + leftMs
}

export function deploymentProgress(rollout: Rollout, now: number): Progress {
  const condition = conditionOf(rollout.deployment.status?.conditions, 'Progressing')
  if (!rollout.newSet && condition?.reason === 'ReplicaSetCreateError')
    return refused('The Deployment cannot create its ReplicaSet', condition.message ?? '')
  const progress = unplanned(rollout.deployment) ?? plannedProgress(rollout, now)
  if (condition?.reason !== 'ProgressDeadlineExceeded' || progress.wait === 'nothing') return progress
  const passed = `The progress deadline passed at ${clockText(Date.parse(condition.lastUpdateTime ?? '') || now)}; nothing is rolled back automatically.`
  return withSentence({ ...progress, mark: 'failed' }, passed)
}

function plannedProgress(rollout: Rollout, now: number): Progress {
  const { deployment, newSet, old } = rollout
  const sets = newSet ? [newSet, ...old] : old
  const isPaused = deployment.spec?.paused === true
  const isUpdating = !newSet || activeOf(old).length > 0
  if (isPaused && isUpdating) {
    const sentence = `The rollout is paused, so no more pods get the new template until kubectl rollout resume. ${availableText(sumOf(sets, availableOf), replicasOf(deployment))}.`
    return { wait: 'pause', mark: 'pending', sentence }
  }
  const oldPods = isRolling(deployment) || isPaused ? [] : runningOldPods(old, rollout.podsOf)
  if (oldPods.length > 0) return awaitTermination('Recreate starts no new pod yet: it', oldPods, now)
  if (!newSet) return nextStep('No ReplicaSet has this pod template, so the next step is to create one.')
  const steps = stepsOf(planOf(rollout, newSet))
  if (steps.length > 0) return nextStep(`The next step scales ${scalingText(steps)}.`, steps)
  return waitOf(rollout, newSet, now)
}

function planOf({ deployment, old }: Rollout, newSet: ReplicaSet): Scaling[] {
  if (deployment.spec?.paused || isScalingEvent(deployment, [...old, newSet]))
    return planScaling(deployment, newSet, old)
  if (isRolling(deployment)) return planRolling(deployment, newSet, old)
  const down = activeOf(old).map((set) => ({ set, size: 0 }))
  return down.length > 0 ? down : [{ set: newSet, size: replicasOf(deployment) }]
}

type ScaleStep = Extract<Step, { verb: 'scale' }>

/** A plan can name a ReplicaSet twice, and its last size counts. */
function stepsOf(plan: readonly Scaling[]): ScaleStep[] {
  const sizes = [...new Map(plan.map(({ set, size }) => [set, size]))].filter(([set, size]) => replicasOf(set) !== size)
  return sizes.map(([set, to]) => ({ verb: 'scale', revision: revisionOf(set), from: replicasOf(set), to }))
}

const scalingText = (steps: readonly ScaleStep[]): string =>
  listText(steps.map(({ revision, from, to }) => `revision ${revision} from ${from} to ${to}`))

function waitOf(rollout: Rollout, newSet: ReplicaSet, now: number): Progress {
  const { deployment, old } = rollout
  const pods = rollout.podsOf(newSet)
  // An old ReplicaSet that was scaled down may not have deleted its pods yet.
  const oldGaps = old.map((set) => replicaGap(set, rollout.podsOf(set), now))
  const gap = replicaGap(newSet, pods, now) ?? oldGaps.find((each) => each?.wait === 'controller')
  if (gap) return gap
  const isUpdating = activeOf(old).length > 0
  const wanted = replicasOf(deployment)
  const minReadySeconds = newSet.spec?.minReadySeconds ?? 0
  const unavailable = pods.filter((pod) => isPodActive(pod) && !isPodAvailable(pod, minReadySeconds, now))
  if (unavailable.length > 0) {
    const subject = isUpdating ? 'The rollout' : `${availableText(wanted - unavailable.length, wanted)}. The Deployment`
    const progress = awaitAvailable(subject, unavailable, minReadySeconds, now)
    const availableReplicas = availableOf(newSet) + (progress.pods?.length ?? 0)
    const then = stepsOf(planOf(rollout, { ...newSet, status: { replicas: replicasOf(newSet), availableReplicas } }))
    return then.length > 0 ? withSentence(progress, `Then it scales ${scalingText(then)}.`, then) : progress
  }
  if (isUpdating)
    return nextStep('The new pods are available. The next step follows when their ReplicaSet reports that.')
  if (wanted === 0) return { wait: 'nothing', mark: 'completed', sentence: 'It is scaled to 0, and wants no pods.' }
  const standing = deployment.spec?.paused
    ? 'It is paused, so a change to the template would start no rollout.'
    : 'If one is deleted, its ReplicaSet creates another with a new name.'
  const sentence = `${availableText(wanted, wanted)}, at revision ${revisionOf(newSet)}. ${standing}`
  return { wait: 'nothing', mark: 'running', sentence }
}
