/** What a lab's own stop and start leave in its objects. A real cluster's snapshot has no such records. */
import type { ContainerStatus } from '../../../api/generated/types.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, condition, evidence, kubectl, type Finding } from '../diagnosis.ts'
import { runEnd } from '../judges/container.ts'
import { isKind, type Snapshot, type Stored } from '../snapshot.ts'
import { controllerOf } from './recovery.ts'

/** Enough for a new leader to outwait the last one's Lease. This is stated in docs/saved-data.md. */
const resumeMs = 30_000

/** Checks whether a timestamp, which may have whole seconds, is from before this start of the lab. */
export function precedesStart(timestamp: string | undefined, snapshot: Snapshot): boolean {
  const since = snapshot.sources.evidence()?.since
  return since !== undefined && Date.parse(timestamp ?? '') < since - (since % 1_000)
}

/** Checks whether something from before this start of the lab may still be starting again. */
export function isResuming(timestamp: string | undefined, snapshot: Snapshot): boolean {
  return precedesStart(timestamp, snapshot) && snapshot.now() < snapshot.sources.evidence()!.since + resumeMs
}

/**
 * Checks whether a container restarted with the lab, and has not ended since. Its last state then dates from the lab's
 * stop or earlier.
 */
export function restartsWithLab(
  pod: Stored<'Pod'>,
  { state, lastState }: ContainerStatus,
  snapshot: Snapshot,
): boolean {
  if (state?.terminated || state?.waiting?.reason === 'CrashLoopBackOff') return false
  // A lost container has no times.
  return precedesStart(lastState?.terminated?.finishedAt ?? pod.status?.startTime, snapshot)
}

/** Reports a pod that failed because the lab restarted. It is an error only if no Job runs the work again. */
export function endedByLabRestart(pod: Stored<'Pod'>, snapshot: Snapshot): Finding | undefined {
  if (!snapshot.sources.evidence()?.interruptedPods?.includes(pod.metadata.uid ?? '')) return undefined
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  const failed = [...initContainerStatuses, ...containerStatuses].flatMap(({ name, state, lastState }) => {
    const exit = state?.terminated ?? lastState?.terminated
    return exit?.exitCode ? { name, exit } : []
  })
  // A container that had already failed by itself would have failed the pod anyway.
  if (!failed[0] || failed.some(({ exit }) => runEnd(exit) !== 'lost')) return undefined
  const { name, exit } = failed[0]
  const owner = controllerOf(pod, snapshot)
  const job = owner && isKind(owner, 'Job') ? owner : undefined
  const noun = job ? 'Job' : 'pod'
  const isRetried = !!job && !condition(job, 'Failed', 'True')
  return {
    code: 'lab-restart',
    reason: 'Error',
    warning: isRetried,
    cause: prose`The lab restarted while container ${code(name)} was running. A pod with ${code('restartPolicy: Never')} then fails, just as it does when its node reboots.`,
    evidence: evidence('Last termination', `${exit.reason}, exit code ${exit.exitCode}`),
    next: isRetried
      ? kubectl('get', job, 'Watch the Job as it tries again')
      : kubectl('get', job ?? pod, `Get the ${noun}'s YAML, so that you can create it again`, { '-o': 'yaml' }),
  }
}
