import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { asSentence, capitalized } from '../../../preload/contract/letter-case.ts'
import type { PodLane, PodStage, PodStageName } from '../../../preload/contract/topics/pod-lanes.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import { briefError, podText, type Story } from '../node/story.ts'
import { listText } from '../picture/words.ts'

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

/** The lane that the present's replay goes through. */
export function standingLane(lanes: readonly PodLane[]): PodLane | undefined {
  return lanes.find(({ outcome }) => outcome === 'stuck') ?? orderLanes(lanes)[0]
}

export const isSystemLane = (lane: PodLane): boolean => isSystemPod(laneKey(lane))

/** The user's pods before the system's, and the newest first. */
export function orderLanes(lanes: readonly PodLane[]): PodLane[] {
  const rank = (lane: PodLane): number => Number(isSystemLane(lane))
  return [...lanes].sort((a, b) => rank(a) - rank(b) || b.seenAt - a.seenAt)
}

export function stageText({ state, detail }: PodStage): string {
  if (state === 'waiting') return 'The pod has not reached this stage.'
  return asSentence(briefError(detail))
}

const placeOf = (lane: PodLane): string => {
  const stop = stopOf(lane)
  return stop ? ` at “${stageTitles[stop.name][1]}”` : ''
}

function workText(lane: PodLane, since: number): Prose {
  const { action, outcome, readyAfterMs, lastExit, restarts } = lane
  const at = placeOf(lane)
  const pod = podText(lane.namespace, lane.name)
  if (outcome === 'held') return stateText(lane, 'was')
  if (outcome === 'completed') return prose`The kubelet ran ${pod} until its containers exited with code 0.`
  if (outcome === 'failed') return prose`${capitalized(pod)} failed${at}, and the kubelet did not retry it.`
  if (outcome === 'terminating' || outcome === 'removed') return prose`${capitalized(pod)} had ended.`
  if (lane.actedAt < since)
    return outcome === 'ready'
      ? prose`The kubelet found that ${pod} was Ready.`
      : prose`The kubelet found that ${pod} was not Ready${at}.`
  if (outcome === 'stuck' && restarts > 0)
    return prose`The kubelet restarted ${pod} ${counted(restarts, 'time')}, but it was still stuck${at}.`
  if (outcome === 'stuck' && action === 'start' && readyAfterMs === undefined)
    return prose`The kubelet tried to start ${pod}, but it got stuck${at}.`
  if (outcome === 'stuck') return stateText(lane, 'was')
  if (at && outcome === 'ready') return prose`${capitalized(pod)} was Ready, but had a problem${at}.`
  if (action === 'adopt') return prose`The kubelet took over ${pod}, which was already running.`
  if (action === 'update') return prose`The kubelet updated ${pod}, because its spec changed.`
  if (action === 'restart' && lastExit) {
    const exit = lastExit.code === undefined ? '' : ` with code ${lastExit.code}`
    return prose`The kubelet restarted container ${code(lastExit.container)} of ${pod}, which had exited${exit}.`
  }
  if (outcome === 'starting') return prose`The kubelet began to start ${pod}, which was${at || ' not yet Ready'}.`
  return prose`The kubelet started ${pod}, which was Ready after ${durationText(readyAfterMs ?? 0)}.`
}

const stateWords: Readonly<Record<PodLane['outcome'], string>> = {
  held: 'waiting',
  starting: 'starting',
  stuck: 'not ready',
  ready: 'ready',
  completed: 'completed',
  failed: 'failed',
  terminating: 'stopping',
  removed: 'deleted',
}

/** Says how one pod stands. */
export function stateText(lane: PodLane, is: string): Prose {
  const pod = capitalized(podText(lane.namespace, lane.name))
  if (lane.outcome === 'held') return prose`${pod} ${is} waiting for the kubelet, which ${is} held.`
  if (lane.outcome === 'stuck') return prose`${pod} ${is} stuck${placeOf(lane)}.`
  if (lane.outcome === 'completed' || lane.outcome === 'failed')
    return prose`${pod} on this node ${is === 'is' ? 'has' : 'had'} ${lane.outcome}.`
  return prose`${pod} on this node ${is} ${stateWords[lane.outcome]}.`
}

/** Says how the pods of a node stand. */
export function nodeText(lanes: readonly PodLane[], is: string): Prose {
  const has = is === 'is' ? 'has' : 'had'
  const own = lanes.filter((lane) => !isSystemLane(lane))
  if (lanes.length === 0) return `This kubelet ${has} no pods to run.`
  if (own.length === 0) return `This node ${has} ${counted(lanes.length, 'system pod')}, and no pod of yours.`
  if (own.length === 1) return stateText(own[0]!, is)
  if (own.every(({ outcome }) => outcome === 'ready'))
    return `This node ${has} ${own.length} of your pods, and they ${is === 'is' ? 'are' : 'were'} ready.`
  const counts = Object.entries(stateWords).flatMap(([outcome, word]) => {
    const { length } = own.filter((lane) => lane.outcome === outcome)
    return length > 0 ? `${length} ${word}` : []
  })
  return prose`This node ${has} ${own.length} of your pods: ${listText(counts)}.`
}

/** Step 0 is the pod's arrival, and step n its nth stage. What the kubelet began before `since` is not the news. */
export function laneStory(lane: PodLane, machine: string, since = 0): Story {
  const stop = stopOf(lane)
  const cause = stop && (stop.state === 'failed' || lane.outcome === 'stuck') ? stageText(stop) : undefined
  const reached = lane.stages.slice(0, lane.stages.findLastIndex(({ state }) => state !== 'waiting') + 1)
  const steps = [
    lane.static
      ? `The kubelet read the manifest of ${lane.name} from the node’s disk.`
      : `The kubelet’s watch on the API server reported that ${lane.name} is assigned to ${machine}.`,
    ...reached.map((stage) => `${stageTitles[stage.name][1]}: ${stageText(stage)}`),
    ...(lane.outcome === 'ready' ? ['The kubelet reported the pod as Ready, so Services could send it traffic.'] : []),
  ]
  return { mark: outcomes[lane.outcome][0], text: workText(lane, since), cause, steps }
}

/** A request that the API server passed on to a pod's kubelet. */
export interface Relay {
  /** `namespace/name`. */
  readonly pod: string
  readonly subresource: string
  /** The node of the kubelet that served it. */
  readonly machine: string | undefined
}

export function relayOf({ facts }: HistoryRecord<'request'>): Relay | undefined {
  const [, namespace, name, subresource] =
    /\/namespaces\/([^/]+)\/pods\/([^/]+)\/(log|exec|attach|portforward)\b/.exec(facts.title) ?? []
  const machine = facts.relayNode
  return subresource && facts.code < 400 ? { pod: `${namespace}/${name}`, subresource, machine } : undefined
}

export function relayStory({ pod: key, subresource }: Relay): Story {
  const [namespace = '', name = ''] = key.split('/')
  const pod = podText(namespace, name)
  const deeds: Readonly<Record<string, Prose>> = {
    log: prose`read the log of ${pod} on its node, and sent it to you`,
    exec: prose`passed your command into ${pod}`,
    attach: prose`connected your terminal to ${pod}`,
    portforward: prose`forwarded your connection to a port of ${pod}`,
  }
  return { mark: 'completed', text: prose`The kubelet ${deeds[subresource]}.`, steps: [] }
}
