import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { hiddenReason } from '../../../preload/contract/finding.ts'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { causeClause, secondsText } from '../../../preload/contract/shutdown-text.ts'
import {
  isRoutineStop,
  type ContainerStop,
  type PodLane,
  type PodShutdown,
} from '../../../preload/contract/topics/pod-lanes.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { asSentence } from '../../../preload/contract/letter-case.ts'
import { briefError, podText, type Story } from '../node/story.ts'
import { listText } from '../picture/words.ts'

/** What the EndpointSlice controller did about a pod that stopped. `slices` are names. */
export type Endpoints =
  | { readonly state: 'withdrawn'; readonly slices: readonly string[]; readonly time: number }
  | { readonly state: 'listed'; readonly slices: readonly string[] }
  | { readonly state: 'none' | 'unknown' | 'loading' }

/** A pod that finished by itself left the kubelet nothing to stop. */
export function shutdownOf({ shutdown }: PodLane): PodShutdown | undefined {
  return shutdown?.cause === 'finished' && shutdown.containers.length === 0 ? undefined : shutdown
}

/** Times are counted from the start of the grace period. */
export const originOf = ({ grace, seenAt }: PodShutdown): number => grace?.from ?? seenAt

export function offsetText(time: number, shutdown: PodShutdown): string {
  const offsetMs = time - originOf(shutdown)
  return offsetMs < -0.5 ? `${secondsText(-offsetMs)} earlier` : `at ${secondsText(offsetMs)}`
}

/** The kubelet knows nothing of endpoints, so they come from the writes that name the pod. */
export function endpointsOf(lane: PodLane, requests: readonly HistoryRecord<'request'>[], partial: boolean): Endpoints {
  const pod = `Pod/${lane.namespace}/${lane.name}`
  // An earlier or later pod may have the same name.
  const [from, until] = [Date.parse(lane.created ?? '') || 0, lane.shutdown?.cleanedAt ?? Infinity]
  const removals = new Map<string, number | undefined>()
  for (const { time, objects, facts } of requests) {
    const slice = objects[0]?.split('/')[2]
    if (!slice || time < from) continue
    if (facts.endpoints?.added.includes(pod) && time <= until) removals.set(slice, undefined)
    if (facts.endpoints?.removed.includes(pod) && removals.get(slice) === undefined)
      removals.set(slice, time + (facts.durationMs ?? 0))
  }
  const listed = [...removals].flatMap(([slice, time]) => (time === undefined ? slice : []))
  if (listed.length > 0) return { state: 'listed', slices: listed }
  if (removals.size === 0) return { state: partial ? 'unknown' : 'none' }
  return { state: 'withdrawn', slices: [...removals.keys()], time: Math.max(...[...removals.values()].map(Number)) }
}

export function endpointsText(endpoints: Endpoints, shutdown: PodShutdown): string {
  switch (endpoints.state) {
    case 'withdrawn':
      return `Withdrawn from EndpointSlice ${listText(endpoints.slices, 2)} ${offsetText(endpoints.time, shutdown)}`
    case 'listed':
      return `Still listed as ready in EndpointSlice ${listText(endpoints.slices, 2)}`
    case 'none':
      return 'The pod was no Service’s ready endpoint'
    case 'unknown':
      return 'The history has no change of its endpoints'
    case 'loading':
      return 'Loading…'
  }
}

function hookClause({ preStop }: ContainerStop): string | undefined {
  if (!preStop) return undefined
  const took = secondsText((preStop.until ?? preStop.from) - preStop.from)
  return {
    running: 'began its preStop hook',
    done: `ran its preStop hook for ${took}`,
    failed: 'failed its preStop hook',
    overran: 'used up the grace period in its preStop hook',
    skipped: 'had no time for its preStop hook',
  }[preStop.outcome]
}

function endClause({ signal, exit, preStop, sidecar }: ContainerStop, shutdown: PodShutdown): string | undefined {
  if (exit?.killed) return `was killed with SIGKILL ${secondsText(exit.at - (signal?.at ?? exit.at))} later`
  if (exit) {
    const exited = exit.code === undefined ? 'exited' : `exited with code ${exit.code}`
    return signal ? `${exited} after ${secondsText(exit.at - signal.at)}` : `${exited} before any signal`
  }
  if (signal) return `had ${secondsText(signal.killAt - signal.at)} left before SIGKILL`
  return sidecar && shutdown.grace && preStop?.outcome !== 'running' ? 'waited for the other containers' : undefined
}

export function containerText(stop: ContainerStop, shutdown: PodShutdown): string {
  const name = `${stop.sidecar ? 'Sidecar' : 'Container'} ${stop.name}`
  if (stop.error !== undefined)
    return `${name} could not be stopped. ${stop.error && asSentence(briefError(stop.error))}`.trim()
  const clauses = [hookClause(stop), stop.signal && `got ${stop.signal.name}`, endClause(stop, shutdown)]
  const told = clauses.filter((clause) => clause !== undefined)
  return told.length > 0 ? `${name} ${listText(told)}.` : ''
}

const weightOf = ({ error, exit, preStop, sidecar }: ContainerStop): number =>
  Number(error !== undefined) * 16 +
  Number(exit?.killed === true) * 8 +
  Number(preStop !== undefined && preStop.outcome !== 'done') * 4 +
  Number(!sidecar) * 2 +
  Number(preStop !== undefined)

/** The one whose end says most comes first. */
export const byInterest = (stops: readonly ContainerStop[]): ContainerStop[] =>
  [...stops].sort((a, b) => weightOf(b) - weightOf(a))

function causeText(lane: PodLane, shutdown: PodShutdown): string | undefined {
  return shutdown.withheld ? undefined : causeClause(shutdown, lane.termination?.reason)
}

/** What followed the containers' end. */
export function aftermathText(lane: PodLane, shutdown: PodShutdown): string | undefined {
  if (lane.action === 'kill') {
    const waits = lane.stages.some(({ label }) => label === 'CrashLoopBackOff') ? ', and the next one was delayed' : ''
    return `The pod stayed on the node, with ${counted(lane.restarts, 'restart')} so far${waits}`
  }
  if (shutdown.cleanedAt === undefined) return undefined
  const cleaned = shutdown.grace
    ? `Sandbox stopped and volumes unmounted ${offsetText(shutdown.cleanedAt, shutdown)}`
    : 'The pod had already ended'
  if (shutdown.forced) return `${cleaned}. The Pod object was gone before that`
  if (lane.outcome === 'removed' && !lane.static) return `${cleaned}. Then the Pod object was removed`
  return lane.outcome === 'failed' ? `${cleaned}. The Pod object stayed, as Failed` : cleaned
}

function markOf({ action, outcome }: PodLane, shutdown: PodShutdown, isOver: boolean): HealthMark {
  if (!isOver) return 'terminating'
  return outcome === 'failed' || (action === 'kill' && !isRoutineStop(shutdown)) ? 'failed' : 'completed'
}

/** The stages of a replay: the cause, the endpoints, the preStop hooks, the signals, the exits, and what followed. */
export const shutdownStages = { cause: 0, endpoints: 1, preStop: 2, signal: 3, exit: 4, aftermath: 5 } as const

function stepsOf(lane: PodLane, shutdown: PodShutdown, endpoints: Endpoints): string[] {
  const { grace, containers } = shutdown
  const each = (text: (stop: ContainerStop) => string | undefined): string =>
    byInterest(containers).slice(0, 3).map(text).filter(Boolean).join(' ')
  const cause = causeText(lane, shutdown)
  const begun = `The kubelet had to stop ${lane.action === 'kill' ? 'containers of ' : ''}${lane.name}${cause ? `, because ${cause}` : ''}.`
  if (!grace || containers.length === 0) return []
  const aftermath = aftermathText(lane, shutdown)
  const hooks = each((stop) => {
    const error = stop.preStop?.outcome === 'failed' && stop.preStop.error
    return hookClause(stop) && `Container ${stop.name} ${hookClause(stop)}${error ? `: ${briefError(error)}` : ''}.`
  })
  const signals = each(
    ({ name, signal }) => signal && `Container ${name} got ${signal.name} ${offsetText(signal.at, shutdown)}.`,
  )
  const exits = each(
    ({ name, exit }) =>
      exit &&
      `Container ${name} ${exit.killed ? 'still ran, so it got SIGKILL' : 'exited'} ${offsetText(exit.at, shutdown)}.`,
  )
  return [
    `${begun} The grace period was ${secondsText(grace.until - grace.from)}.`,
    `Endpoints change in parallel, and the kubelet does not wait for them. ${endpointsText(endpoints, shutdown)}.`,
    hooks || 'No container had a preStop hook.',
    signals || 'No container had been sent a signal.',
    exits || 'No container had exited.',
    ...(aftermath ? [`${aftermath}.`] : []),
  ]
}

export function shutdownStory(lane: PodLane, shutdown: PodShutdown, endpoints: Endpoints): Story {
  const { grace, containers, cleanedAt } = shutdown
  const pod = podText(lane.namespace, lane.name)
  const isWhole = lane.action === 'stop'
  const isOver = isWhole ? cleanedAt !== undefined : containers.every(({ exit }) => exit)
  const names = listText(containers.map(({ name }) => code(name)))
  const what = isWhole ? pod : prose`${containers.length > 1 ? 'containers' : 'container'} ${names} of ${pod}`
  let verb = isOver ? 'stopped' : 'began to stop'
  if (!grace) verb = isOver ? 'removed' : 'had yet to stop'
  const cause = causeText(lane, shutdown)
  const [telling] = byInterest(containers)
  const message = shutdown.cause === 'kubelet' && lane.termination?.message.split(/(?<=\.) /)[0]
  const isUnstopped = telling?.error !== undefined
  const trouble = [
    !cause && hiddenReason,
    message && asSentence(message),
    isUnstopped && containerText(telling, shutdown),
  ]
  return {
    mark: markOf(lane, shutdown, isOver),
    text: prose`The kubelet ${verb} ${what}${cause ? `, because ${cause}` : ''}.`,
    cause: trouble.filter(Boolean).join(' ') || undefined,
    steps: stepsOf(lane, shutdown, endpoints),
  }
}
