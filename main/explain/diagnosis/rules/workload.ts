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
import { counted } from '../../../text/number.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { mismatchesOf } from '../mismatches.ts'
import { isKind, type Stored } from '../snapshot.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { explainSymptom } from '../symptoms.ts'
import { logStep, titleOf } from '../wording.ts'
import { blockedDaemonSet, blockedStatefulSet } from './blocked-workload.ts'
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
    const stopped = causedBy(context, [lease], 'No controller has acted on the latest change.')
    if (stopped) return stopped
  }
  const { desired, ready } = replicasOf(workload)
  const effect =
    ready < desired
      ? `The ${workload.kind} has ${ready} of ${desired} replicas ready.`
      : 'One of its pods has a problem.'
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
    (isKind(workload, 'DaemonSet') ? blockedDaemonSet(workload, context) : undefined) ??
    (isKind(workload, 'StatefulSet') ? blockedStatefulSet(workload, context) : undefined) ??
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
      cause: prose`${titleOf(deployment)} is paused, so its new pod template is not rolled out.`,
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
          ? prose`The rollout of ${titleOf(deployment)} made no progress for ${deployment.spec?.progressDeadlineSeconds} seconds.`
          : prose`The rollout of ${titleOf(deployment)} is not progressing${reportText(stalled)}`,
      checked: ["the Deployment's ReplicaSets and pods have no known problem"],
      evidence: conditionEvidence(stalled),
      next: kubectl('describe', deployment, "Check the Deployment's ReplicaSets and events"),
    }
  )
}

/** Says why a Job failed. `podWarning` is the last warning about a pod that the Job's controller has deleted. */
function jobFailureText(
  job: Stored<'Job'>,
  failed: { readonly reason?: string | undefined; readonly message?: string | undefined },
  hasPods: boolean,
  podWarning: string | undefined,
): Prose {
  if (failed.reason === 'DeadlineExceeded') {
    const deadline = counted(job.spec?.activeDeadlineSeconds ?? 0, 'second')
    const warning = podWarning ? prose` The last warning about its pod was ${quoted(podWarning)}.` : ''
    return prose`${titleOf(job)} failed because it ran longer than the ${deadline} that ${code('activeDeadlineSeconds')} allows.${warning}`
  }
  if (failed.reason !== 'BackoffLimitExceeded') return prose`${titleOf(job)} has failed${reportText(failed)}`
  const stopped = prose`${titleOf(job)} stopped retrying, because its pods kept failing until it reached its ${code('backoffLimit')}.`
  if (hasPods || job.spec?.template.spec?.restartPolicy !== 'OnFailure') return stopped
  return prose`${stopped} With ${code('restartPolicy: OnFailure')}, the controller then deletes the pod and its log. With ${code('restartPolicy: Never')}, it keeps failed pods.`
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

  return (
    refused ??
    causedBy(context, late ? [] : pods, prose`The Job failed (${code(failed.reason)}).`) ?? {
      ...reportedBy(failed, 'Failed'),
      cause: jobFailureText(job, failed, pods.length > 0, warning),
      isSymptom: true,
      suspects: late && !warning ? [fieldOf(workload, deadline)] : undefined,
      evidence: conditionEvidence(failed),
      next: kubectl('describe', job, "Check the Job's limits and events"),
    }
  )
}

const stalledSeconds = 60

/** Reports a long-running Job whose pod also has a broken reference. Taking long is not a fault by itself. */
function stalledJob(pods: readonly Stored<'Pod'>[], context: Context): RuleResult {
  const pod = pods.find(({ status }) => status?.phase === 'Running')
  if (!pod || mismatchesOf(pod, context.snapshot).length === 0) return undefined
  if (context.snapshot.secondsSince(pod.status?.startTime) < stalledSeconds) return undefined
  const symptom: Diagnosis = {
    origin: pod,
    code: 'not-ready',
    reason: 'Still running',
    warning: true,
    cause: 'The Job has been running for over a minute.',
    evidence: evidence('status.startTime', pod.status?.startTime),
    next: logStep(pod, "Read the pod's log to see what it is waiting for"),
  }
  return { ...explainSymptom(symptom, [pod], context), effect: 'The Job has not completed.' }
}
