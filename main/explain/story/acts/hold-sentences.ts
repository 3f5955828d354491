/** Whole sentences for the work that a workload's controller or an autoscaler leaves undone. */
import type {
  HoldValues,
  PodHold,
  RunForbidden,
  RunsSkipped,
  ScalingHold,
} from '../../../../preload/contract/topics/hold-values.ts'
import { counted, seconds } from '../../../api/client/loop/wording.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { clockText } from '../../../text/time.ts'
import { objectsText } from './phrases.ts'

type HoldOf<T extends HoldValues['type']> = Extract<HoldValues, { readonly type: T }>

function podState({ state, minReadySeconds }: PodHold): Prose {
  if (state === 'terminating') return 'is still Terminating'
  if (state === 'not-ready') return 'is not Ready'
  return prose`has not yet been Ready for ${minReadySeconds} s (${code('minReadySeconds')})`
}

function daemonSetHeld(hold: HoldOf<'daemon-set-held'>): Prose {
  const { pod, node, limit } = hold
  const subject = node ? prose`Pod ${code(pod)} on ${code(node)}` : prose`Pod ${code(pod)}`
  return prose`${subject} ${podState(hold)}, and ${code(limit.field)} is ${limit.pods}, so the DaemonSet controller does not update the next pod.`
}

function statefulSetHeld(hold: HoldOf<'stateful-set-held'>): Prose {
  const { pod, state, step, isOutdated } = hold
  const cause = prose`Pod ${code(pod)} ${podState(hold)}`
  if (isOutdated && state === 'not-ready')
    return prose`${cause}, so the StatefulSet controller leaves it on its earlier template until it is Ready or you delete it.`
  if (step.verb === 'recreate' && step.pod === pod)
    return prose`${cause}, so the StatefulSet controller cannot yet create a new pod with the same name.`
  return prose`${cause}, so the StatefulSet controller waits before it ${step.verb}s Pod ${code(step.pod)}.`
}

function runsSkipped({ count, hasMore, dueAt, deadlineSeconds }: RunsSkipped): Prose {
  const time = `${clockText(dueAt).slice(0, 5)} UTC`
  const many = `${hasMore ? 'At least' : 'The'} ${count} runs that were due from ${time} onwards`
  const [runs, them] = count > 1 ? [many, 'them'] : [`The run that was due at ${time}`, 'it']
  if (deadlineSeconds === undefined)
    return `${runs} did not start in time, so the CronJob controller skips ${them} and starts only the newest run.`
  return prose`${runs} did not start within ${deadlineSeconds} s (${code('startingDeadlineSeconds')}), so the CronJob controller skips ${them}.`
}

function runForbidden({ cronJob, job, deadlineSeconds }: RunForbidden): Prose {
  const held = prose`Job ${code(job)} is still active and ${code('concurrencyPolicy')} is ${code('Forbid')}, so the CronJob controller holds back the next run of CronJob ${code(cronJob)}.`
  if (deadlineSeconds === undefined) return held
  return prose`${held} It skips that run after ${deadlineSeconds} s (${code('startingDeadlineSeconds')}).`
}

function scalingHeld({ workload, replicas, direction, metric, rule }: ScalingHold): Prose {
  const side = direction === 'up' ? 'above' : 'below'
  const subject = metric ? prose`Metric ${code(metric.name)}` : 'The load'
  const target = metric ? `its target of ${metric.target}` : 'its target'
  const reading = prose`${subject} is ${side} ${target}`
  const keeps = prose`the autoscaler keeps ${objectsText([workload])} at ${counted(replicas, 'replica')}`
  const behavior = direction === 'up' ? 'scaleUp' : 'scaleDown'
  switch (rule.name) {
    case 'maxReplicas':
    case 'minReplicas':
      return prose`${reading}, but ${code(rule.name)} is ${replicas}, so ${keeps}.`
    case 'disabled':
      return prose`${reading}, but ${code(`${behavior}.selectPolicy`)} is ${code('Disabled')}, so ${keeps}.`
    case 'policies':
      return prose`${reading}, but the ${code(behavior)} policies allow no further change yet, so ${keeps}.`
    case 'unmeasured-pods':
      return prose`${reading}, but some pods are not Ready or have no metrics yet, so ${keeps}.`
    case 'stabilization':
      return prose`${subject} has been ${side} ${target} for less than ${seconds(rule.windowMs)} (the stabilization window), so ${keeps}.`
    case 'tolerance':
      return prose`${reading}, but the difference is within the tolerance of ${Math.round(rule.tolerance * 1000) / 10}%, so ${keeps}.`
  }
}

export function holdSentence(hold: HoldValues): Prose {
  switch (hold.type) {
    case 'daemon-set-held':
      return daemonSetHeld(hold)
    case 'stateful-set-held':
      return statefulSetHeld(hold)
    case 'runs-skipped':
      return runsSkipped(hold)
    case 'run-forbidden':
      return runForbidden(hold)
    case 'never-due':
      return prose`No date matches the schedule ${code(hold.schedule)}, so the CronJob controller never starts a Job.`
    case 'scaling-held':
      return scalingHeld(hold)
  }
}
