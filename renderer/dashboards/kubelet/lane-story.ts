import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { lowerFirst } from '../../../preload/contract/letter-case.ts'
import type { PodLane, PodStage, PodStageName } from '../../../preload/contract/topics/pod-lanes.ts'
import { isSystemNamespace } from '../../../main/explain/objects/workloads.ts'
import { counted } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import { briefError, podText, sentence, type Story } from '../node/story.ts'

export const stageTitles: Readonly<Record<PodStageName, readonly [short: string, long: string]>> = {
  admission: ['Admit', 'Admission'],
  volumes: ['Volumes', 'Mount volumes'],
  sandbox: ['Sandbox', 'Create sandbox'],
  pull: ['Pull', 'Pull image'],
  init: ['Init', 'Init containers'],
  start: ['Start', 'Start containers'],
  probes: ['Probes', 'Probes'],
}

/** What each stage is for, above its name. */
export const stagePurposes: Readonly<Record<PodStageName, string>> = {
  admission: 'Does it fit?',
  volumes: 'Add files',
  sandbox: 'Get an IP',
  pull: 'Get image',
  init: 'Prepare',
  start: 'Run',
  probes: 'Healthy?',
}

export const outcomes: Readonly<Record<PodLane['outcome'], readonly [HealthMark, string]>> = {
  held: ['pending', 'Held'],
  starting: ['pending', 'Starting'],
  stuck: ['failed', 'Not ready'],
  ready: ['running', 'Ready'],
  completed: ['completed', 'Completed'],
  failed: ['failed', 'Failed'],
  terminating: ['terminating', 'Stopping'],
  removed: ['completed', 'Deleted'],
}

export const laneKey = ({ namespace, name }: PodLane): string => `${namespace}/${name}`
const stopOf = ({ stages }: PodLane): PodStage | undefined =>
  stages.find(({ state }) => state === 'failed' || state === 'active')

/** The lane to show without a subject. */
export function standingLane(lanes: readonly PodLane[]): PodLane | undefined {
  return lanes.find(({ outcome }) => outcome === 'stuck') ?? orderLanes(lanes)[0]
}

/** The user's pods before the system's, and the newest first. */
export function orderLanes(lanes: readonly PodLane[]): PodLane[] {
  const rank = ({ namespace }: PodLane): number => Number(isSystemNamespace(namespace))
  return [...lanes].sort((a, b) => rank(a) - rank(b) || b.seenAt - a.seenAt)
}

export function stageText({ state, detail }: PodStage): string {
  if (state === 'waiting') return 'The pod has not reached this stage.'
  return sentence(briefError(detail))
}

function words(lane: PodLane, machine: string, is: string): [headline: string, reason: string] {
  const { action, outcome, readyAfterMs, lastExit } = lane
  const stop = stopOf(lane)
  const at = stop ? ` at “${stageTitles[stop.name][1]}”` : ''
  const why = stop ? stageText(stop) : ''
  const restarts = lane.restarts > 0 ? ` The kubelet had restarted it ${counted(lane.restarts, 'time')}.` : ''
  const origin = lane.static ? `its manifest was on ${machine}’s disk` : `it was assigned to ${machine}`
  const pod = podText(lane.namespace, lane.name)
  const capital = `Pod ${pod.replace(/^(system )?pod /, '')}`
  if (outcome === 'held')
    return [
      `${capital} ${is} waiting for the kubelet, which ${is} held.`,
      'Nothing happens to it before its first sync.',
    ]
  if (outcome === 'completed')
    return [`Ran ${pod} to completion,`, `because ${origin}. Its containers exited with code 0.`]
  if (outcome === 'failed') return [`${capital} failed${at}.`, `${why} The kubelet does not retry it.`]
  if (outcome === 'terminating' || outcome === 'removed') return [`${capital} had ended.`, why]
  if (outcome === 'stuck') return [`${capital} ${is} stuck${at}.`, `${why}${restarts || ' The kubelet retries it.'}`]
  if (stop && outcome === 'ready') return [`${capital} ${is} Ready, but with a problem${at}.`, why + restarts]
  const state = outcome === 'ready' ? `It ${is} Ready.` : `It ${is} not Ready, and ${is}${at}: ${lowerFirst(why)}`
  if (action === 'adopt') return [`Took over ${pod},`, `which was already running when this kubelet started. ${state}`]
  if (action === 'update') return [`Synced ${pod},`, `because its spec changed. ${state}`]
  if (action === 'restart' && lastExit) {
    const exit = lastExit.code !== undefined ? ` with code ${lastExit.code} (${lastExit.reason})` : ''
    return [`Restarted container ${lastExit.container} of ${pod},`, `because it had exited${exit}. ${state}`]
  }
  if (outcome === 'starting') return [`Began to start ${pod},`, `because ${origin}. It ${is}${at}: ${lowerFirst(why)}`]
  return [`Started ${pod},`, `because ${origin}. It was Ready after ${durationText(readyAfterMs ?? 0)}.${restarts}`]
}

/** Step 0 is the pod's arrival, and step n its nth stage. `isCurrent`: the lane still holds, so it is not past. */
export function laneStory(lane: PodLane, machine: string, isCurrent = false): Story {
  const [headline, reason] = words(lane, machine, isCurrent ? 'is' : 'was')
  const reached = lane.stages.slice(0, lane.stages.findLastIndex(({ state }) => state !== 'waiting') + 1)
  const steps = [
    lane.static
      ? `The kubelet read the manifest of ${lane.name} from the node’s disk.`
      : `The kubelet’s watch on the API server reported that ${lane.name} is assigned to ${machine}.`,
    ...reached.map((stage) => `${stageTitles[stage.name][1]}: ${stageText(stage)}`),
    ...(lane.outcome === 'ready' ? ['The kubelet reported the pod as Ready, so Services could send it traffic.'] : []),
  ]
  return { mark: outcomes[lane.outcome][0], headline, reason, steps }
}

/** A request that the API server passed on to a pod's kubelet. */
export interface Relay {
  /** `namespace/name`. */
  readonly pod: string
  readonly subresource: string
  readonly time: number
}

export function relayOf({ time, facts: { title, code } }: HistoryRecord<'request'>): Relay | undefined {
  const [, namespace, name, subresource] =
    /\/namespaces\/([^/]+)\/pods\/([^/]+)\/(log|exec|attach|portforward)\b/.exec(title) ?? []
  return subresource && code < 400 ? { pod: `${namespace}/${name}`, subresource, time } : undefined
}

export function relayStory({ namespace, name }: PodLane, { subresource, time }: Relay): Story {
  const how =
    subresource === 'log'
      ? 'It read the container’s log on the node.'
      : 'It passed the stream on to the container runtime.'
  const headline = `Served the ${subresource} request for ${podText(namespace, name)},`
  return { mark: 'completed', headline, reason: `because the API server relayed it. ${how}`, time, steps: [] }
}
