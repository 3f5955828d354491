import { isPodTerminal } from '../../../api/machinery/pod.ts'
import type { ApiObject } from '../../objects/object.ts'
import {
  causedBy,
  code,
  condition,
  conditionEvidence,
  evidence,
  kubectl,
  reportedBy,
  reportText,
  type Context,
  type Diagnosis,
  type RuleResult,
} from '../diagnosis.ts'
import { mismatchesOf } from '../mismatches.ts'
import { isKind, type Stored } from '../snapshot.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { explainSymptom } from '../symptoms.ts'
import { logStep, titleOf } from '../wording.ts'
import { withoutNodes } from './daemon-set.ts'
import { lastWarningOfPods } from './last-error.ts'
import { quoted } from './log-causes.ts'
import { failedCreate } from './refusal.ts'
import { stalledWorkload } from './stalled.ts'
import { causedByComponent } from '../component-cause.ts'
import { isSuperseded } from './recovery.ts'

type Replicated = Stored<'Deployment'> | Stored<'ReplicaSet'> | Stored<'StatefulSet'> | Stored<'DaemonSet'>

export function isReplicated(object: ApiObject): object is Replicated {
  return (['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet'] as const).some((kind) => isKind(object, kind))
}

export function replicasOf(workload: Replicated): { readonly desired: number; readonly ready: number } {
  if (workload.kind === 'DaemonSet') {
    const { status } = workload as Stored<'DaemonSet'>
    return { desired: status?.desiredNumberScheduled ?? 0, ready: status?.numberReady ?? 0 }
  }
  const { spec, status } = workload as Stored<'ReplicaSet'>
  return { desired: spec?.replicas ?? 1, ready: status?.readyReplicas ?? 0 }
}

export function revisionOf(object: ApiObject): number {
  return Number(object.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0)
}

export function diagnoseReplicated(workload: Replicated, context: Context): RuleResult {
  const { snapshot } = context
  if ((workload.status?.observedGeneration ?? 0) < (workload.metadata.generation ?? 0)) {
    const lease = snapshot.get('Lease', 'kube-controller-manager', 'kube-system')
    const stopped = causedBy(context, [lease], 'The latest change has not been reconciled.')
    if (stopped) return stopped
  }
  const { desired, ready } = replicasOf(workload)
  const effect = ready < desired ? `Ready replicas: ${ready} of ${desired}.` : 'One of its pods has a problem.'
  const stalled = (): RuleResult => {
    const own = stalledWorkload(workload, { desired, ready }, snapshot)
    const stopped = own && causedByComponent(snapshot, 'controllers', workload)
    return stopped ? { ...stopped, warning: false, effect } : own
  }
  if (workload.kind === 'Deployment') {
    const deployment = workload as Stored<'Deployment'>
    return diagnoseRollout(deployment, context, effect) ?? (deployment.spec?.paused ? undefined : stalled())
  }
  if (isKind(workload, 'DaemonSet') && desired === 0) return withoutNodes(workload, snapshot)
  // Ignores pods that have ended once enough replicas are ready: they stay listed after being replaced.
  const pods = snapshot.ownedBy('Pod', workload).filter((pod) => ready < desired || !isPodTerminal(pod))
  return (
    (pods.length < desired ? failedCreate(workload, context) : undefined) ??
    causedBy(context, pods, effect) ??
    stalled()
  )
}

function diagnoseRollout(deployment: Stored<'Deployment'>, context: Context, effect: string): RuleResult {
  const sets = context.snapshot.ownedBy('ReplicaSet', deployment).toSorted((a, b) => revisionOf(b) - revisionOf(a))
  const { replicas = 0, updatedReplicas = 0 } = deployment.status ?? {}
  const rolling = updatedReplicas < replicas
  const stuck = rolling
    ? causedBy(context, [sets[0]], `The rollout of revision ${revisionOf(deployment)} is stuck.`)
    : undefined
  const inherited = stuck ?? causedBy(context, sets, effect)
  if (inherited) return inherited
  if (deployment.spec?.paused && rolling) {
    return {
      code: 'rollout-paused',
      reason: 'Rollout paused',
      warning: true,
      cause: 'The Deployment is paused, so its new pod template is not rolled out.',
      suspects: [fieldOf(deployment, 'spec.paused')],
      evidence: [
        ...evidence('spec.paused', 'true'),
        ...evidence('Updated replicas', `${updatedReplicas} of ${replicas}`),
      ],
      next: kubectl('rollout resume', deployment, 'Resume the rollout'),
    }
  }
  const stalled = condition(deployment, 'Progressing', 'False')
  return (
    stalled && {
      ...reportedBy(stalled, 'Rollout stuck'),
      cause:
        stalled.reason === 'ProgressDeadlineExceeded'
          ? `The rollout made no progress for ${deployment.spec?.progressDeadlineSeconds} seconds.`
          : `The rollout does not progress${reportText(stalled)}`,
      checked: ['none of its ReplicaSets and pods has a known problem'],
      evidence: conditionEvidence(stalled),
      next: kubectl('describe', deployment, 'Check its ReplicaSets and events'),
    }
  )
}

export function diagnoseJob(job: Stored<'Job'>, context: Context): RuleResult {
  if (condition(job, 'Complete', 'True') || job.spec?.suspend || isSuperseded(job, context.snapshot)) return undefined
  const pods = context.snapshot.ownedBy('Pod', job)
  const failed = condition(job, 'Failed', 'True')
  if (!failed)
    return (
      failedCreate(job, context) ?? causedBy(context, pods, 'The Job has not completed.') ?? stalledJob(pods, context)
    )
  const late = failed.reason === 'DeadlineExceeded'
  const workload = workloadOf(job, context.snapshot)
  const deadline = `${workload === job ? '' : 'spec.jobTemplate.'}spec.activeDeadlineSeconds`
  // A Job whose pods were rejected runs into its deadline too.
  const refused = late && pods.length === 0 ? failedCreate(job, context) : undefined
  // The controller deletes the pods that still run, so only their Events can say what held them up.
  const warning = late && pods.length === 0 ? lastWarningOfPods(job, context.snapshot) : undefined
  const lastError = warning ? ` The last warning about its pod: ${quoted(warning)}.` : ''
  const isLogLost = pods.length === 0 && job.spec?.template.spec?.restartPolicy === 'OnFailure'
  const lostLog = isLogLost
    ? ` With ${code('restartPolicy: OnFailure')}, the controller then deletes the pod and its log. With ${code('Never')}, failed pods stay.`
    : ''
  return (
    refused ??
    causedBy(context, late ? [] : pods, `The Job failed with ${failed.reason}.`) ?? {
      ...reportedBy(failed, 'Failed'),
      cause: late
        ? `${titleOf(job)} ran longer than its activeDeadlineSeconds of ${job.spec?.activeDeadlineSeconds}.${lastError}`
        : failed.reason === 'BackoffLimitExceeded'
          ? `${titleOf(job)} stopped retrying after its pods failed.${lostLog}`
          : `${titleOf(job)} has failed${reportText(failed)}`,
      isSymptom: true,
      suspects: late && !warning ? [fieldOf(workload, deadline)] : undefined,
      evidence: conditionEvidence(failed),
      next: kubectl('describe', job, 'Check its limits and events'),
    }
  )
}

const stalledSeconds = 60

/** A Job may well take long, so this needs a broken reference in its pod as well. */
function stalledJob(pods: readonly Stored<'Pod'>[], context: Context): RuleResult {
  const pod = pods.find(({ status }) => status?.phase === 'Running')
  if (!pod || mismatchesOf(pod, context.snapshot).length === 0) return undefined
  if (context.snapshot.secondsSince(pod.status?.startTime) < stalledSeconds) return undefined
  const symptom: Diagnosis = {
    origin: pod,
    code: 'not-ready',
    reason: 'Still running',
    warning: true,
    cause: 'The Job has run for over a minute.',
    evidence: evidence('status.startTime', pod.status?.startTime),
    next: logStep(pod, 'See what it waits for'),
  }
  return { ...explainSymptom(symptom, [pod], context), effect: 'The Job has not completed.' }
}
