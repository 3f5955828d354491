import type { Container, ContainerStatus, CoreEvent, Pod } from '../../../../main/api/generated/types.ts'
import { containersOf } from '../../../../main/api/machinery/pod.ts'
import { parseDuration } from '../../../../main/api/machinery/time.ts'
import { killIn, runEnd, runEndText, type RunEnd } from '../../../../main/explain/diagnosis/judges/container.ts'
import type { PodInterior } from '../../../../preload/contract/topics/pod-interior.ts'
import type { ContainerExit, ContainerHistory } from '../../../../preload/contract/topics/restarts.ts'

export interface Run {
  readonly start: number
  /** Undefined while it runs. */
  readonly end?: number
  readonly exit?: ContainerExit
  /** Completes "The container …". */
  readonly cause: string
  /** The probe's output or the termination message. */
  readonly detail: string
  /** Undefined while it runs. */
  readonly ending?: RunEnd
}

export interface ContainerRuns {
  readonly container: Container
  readonly restarts: number
  /** Oldest first. */
  readonly runs: readonly Run[]
  /** The probe that has had it killed at some time. */
  readonly killedBy: string | undefined
  readonly probeFailures: readonly { readonly time: number; readonly message: string }[]
  /** Set while the container waits for its next run. `until` is the end of its back-off. */
  readonly waiting: { readonly reason: string; readonly until: number | undefined } | undefined
}

/** API timestamps are cut to whole seconds. */
const roundingMs = 1_000
/** A container that never started has the Unix epoch as its start. */
const timeOf = (text: string | null | undefined): number | undefined => Math.max(0, Date.parse(text ?? '')) || undefined

/** What Events tell of a pod's history: the first and last occurrence of each. */
function historyFromEvents(events: readonly CoreEvent[]): ContainerHistory[] {
  return events.map(({ involvedObject, reason = '', message = '', firstTimestamp, lastTimestamp }) => ({
    uid: involvedObject.uid ?? '',
    container: /\{(.*)\}$/.exec(involvedObject.fieldPath ?? '')?.[1] ?? '',
    exits: [],
    events: [
      { reason, message, times: [...new Set([firstTimestamp, lastTimestamp])].flatMap((each) => timeOf(each) ?? []) },
    ],
  }))
}

/** The kubelet's own history, after what Events tell of the time before it: a restarted kubelet has forgotten that. */
export function withEarlierEvents(
  recorded: readonly ContainerHistory[],
  events: readonly CoreEvent[],
): ContainerHistory[] {
  const since = Math.min(...recorded.flatMap((each) => each.events.flatMap(({ times }) => times[0] ?? [])))
  const earlier = historyFromEvents(events).filter(
    ({ events: [event] }) => (event?.times[0] ?? Infinity) < since - roundingMs,
  )
  return [...earlier, ...recorded]
}

export const statusesOf = ({ status }: Pod): ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
  ...(status?.ephemeralContainerStatuses ?? []),
]

/** The kubelet's `interior` has the exact end of a back-off, also before the pod's status does. */
export function runsOf(pod: Pod, history: readonly ContainerHistory[], interior?: PodInterior): ContainerRuns[] {
  const statuses = statusesOf(pod)
  const containers: Container[] = [...containersOf(pod), ...(pod.spec?.ephemeralContainers ?? [])]
  return containers.flatMap((container) => {
    const status = statuses.find(({ name }) => name === container.name)
    const own = history.filter((each) => each.container === container.name || each.container === '')
    if (!status) return []
    const lane = containerRuns(pod, container, status, own)
    const until = interior?.containers.find(({ name }) => name === container.name)?.restartAt
    return until && !status.state?.running ? { ...lane, waiting: { reason: 'CrashLoopBackOff', until } } : lane
  })
}

function containerRuns(
  pod: Pod,
  container: Container,
  { state, lastState, restartCount }: ContainerStatus,
  history: readonly ContainerHistory[],
): ContainerRuns {
  const events = history.flatMap((each) => each.events)
  const exits = [...history.flatMap((each) => each.exits), lastState?.terminated, state?.terminated].filter(
    (exit) => exit !== undefined,
  )
  const runningSince = timeOf(state?.running?.startedAt)
  const runs = [...new Map(exits.map((exit) => [exit.containerID ?? exit.finishedAt, exit])).values()]
    .flatMap((exit, index, all): Run[] => {
      const end = timeOf(exit.finishedAt) ?? runningSince
      if (end === undefined) return []
      const start = timeOf(exit.startedAt) ?? end
      // The kill that ended the previous run can fall in this run's first second.
      const previousEnd = timeOf(all[index - 1]?.finishedAt) ?? (all.length >= restartCount ? 0 : start)
      const from = previousEnd >= start && end > start ? start + roundingMs : start
      const during = events.filter(({ message, times }) =>
        times.some((time) => time >= (killIn(message) === 'post-start' ? start : from) && time < end + roundingMs),
      )
      const ending = runEnd(
        exit,
        during.flatMap(({ message }) => killIn(message) ?? []),
      )
      const probed = during.findLast(({ message }) => message.toLowerCase().startsWith(`${ending} probe`))
      const detail = probed?.message ?? exit.message ?? ''
      return [{ start, end, exit, ending, cause: runEndText(ending, exit.exitCode, pod, container), detail }]
    })
    .sort((a, b) => a.start - b.start)
  const lastEnd = runs.at(-1)?.end
  // The kubelet's history can be ahead of the pod's status.
  if (runningSince !== undefined && runningSince >= (lastEnd ?? 0))
    runs.push({ start: runningSince, cause: 'is running', detail: '' })
  const backOffMs = parseDuration(/^back-off (\S+) restarting/.exec(state?.waiting?.message ?? '')?.[1] ?? '')
  return {
    container,
    restarts: restartCount,
    runs,
    killedBy: ['liveness', 'startup'].find((probe) => events.some(({ message }) => killIn(message) === probe)),
    probeFailures: events
      .filter(({ reason }) => reason === 'Unhealthy')
      .flatMap(({ message, times }) => times.map((time) => ({ time, message })))
      .filter(({ time }) => time >= (runs[0]?.start ?? 0)),
    waiting: state?.waiting && {
      reason: state.waiting.reason ?? '',
      until: lastEnd && backOffMs ? lastEnd + backOffMs : undefined,
    },
  }
}

/** The kubelet ended the run because a probe or a hook failed, whatever its exit code. */
export const isKill = (ending: RunEnd | undefined): boolean =>
  ending === 'liveness' || ending === 'startup' || ending === 'post-start'
