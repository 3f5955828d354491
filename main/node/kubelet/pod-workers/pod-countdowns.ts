import type { PodShutdown } from '../../../../preload/contract/topics/pod-lanes.ts'
import type { PendingAction } from '../../../api/machinery/countdowns.ts'
import { code, prose } from '../../../text/marked-text.ts'
import type { FirstProbe } from '../prober/prober.ts'
import type { StartFailure } from '../status/container-statuses.ts'

/** Most containers exit sooner than this. */
const promptExitMs = 1_000

export function backOffCountdown(
  pod: string,
  container: string,
  reason: StartFailure['reason'],
  at: number,
): PendingAction {
  if (reason === 'CrashLoopBackOff')
    return {
      at,
      label: 'restarts',
      event: 'the restart',
      sentence: prose`container ${code(container)} of Pod ${code(pod)} starts again`,
    }
  return {
    at,
    label: 'pulls again',
    event: 'the next pull',
    sentence: prose`the kubelet tries again to pull the image of Pod ${code(pod)}`,
    condition: 'unless its image is changed first',
  }
}

export function probeCountdown(pod: string, { container, type, at }: FirstProbe): PendingAction {
  return {
    at,
    label: 'probed',
    event: 'the first probe',
    sentence: prose`container ${code(container)} of Pod ${code(pod)} gets its first ${type} probe`,
  }
}

export function deadlineCountdown(pod: string, at: number): PendingAction {
  return {
    at,
    label: 'stopped',
    event: 'the deadline',
    sentence: prose`Pod ${code(pod)} reaches its activeDeadlineSeconds and is stopped`,
    condition: 'unless it finishes first',
  }
}

/** A container that has had no signal yet, as in its preStop hook, gets one when the grace period ends. */
export function* shutdownCountdowns(pod: string, shutdown: PodShutdown, now: number): Iterable<PendingAction> {
  const { grace, containers, seenAt, forced } = shutdown
  if (!grace || forced || now - seenAt < promptExitMs) return
  const event = 'the end of the grace period'
  for (const { name, signal, exit, error } of containers) {
    if (exit || error) continue
    const subject = prose`container ${code(name)} of Pod ${code(pod)}`
    const condition = 'unless it exits first'
    yield signal
      ? { at: signal.killAt, label: 'killed', event, sentence: prose`${subject} is killed`, condition }
      : { at: grace.until, label: 'grace ends', event, sentence: prose`the grace period of ${subject} ends`, condition }
  }
}
