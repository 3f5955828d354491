import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { PodLane, PodStage, PodStageName } from '../../../preload/contract/topics/pod-lanes.ts'
import { isSystemNamespace } from '../../shared/api/workloads.ts'
import { counted } from '../../shared/format/number.ts'
import { durationText } from '../../shared/format/time.ts'
import { briefError, hiddenReason, sentence, type Story } from '../node/story.ts'

export const stageTitles: Readonly<Record<PodStageName, readonly [short: string, long: string]>> = {
  admission: ['Admit', 'Admission'],
  volumes: ['Volumes', 'Mount volumes'],
  sandbox: ['Sandbox', 'Create sandbox'],
  pull: ['Pull', 'Pull image'],
  init: ['Init', 'Init containers'],
  start: ['Start', 'Start containers'],
  probes: ['Probes', 'Probes'],
}

export const outcomes: Readonly<Record<PodLane['outcome'], readonly [HealthMark, string]>> = {
  starting: ['pending', 'Starting'],
  stuck: ['failed', 'Not ready'],
  ready: ['running', 'Ready'],
  completed: ['completed', 'Completed'],
  failed: ['failed', 'Failed'],
  terminating: ['terminating', 'Stopping'],
  removed: ['completed', 'Deleted'],
}

const isLeaving = ({ outcome }: PodLane): boolean => outcome === 'removed' || outcome === 'terminating'
const stopOf = ({ stages }: PodLane): PodStage | undefined =>
  stages.find(({ state }) => state === 'failed' || state === 'active')

/** The lane of the user's last action. In a rollout, the new pod says more than the one that it replaced. */
export function latestLane(lanes: readonly PodLane[]): PodLane | undefined {
  const own = lanes.filter(({ userAt }) => userAt !== undefined).sort((a, b) => b.userAt! - a.userAt!)
  return (
    own.find((lane) => lane.action === own[0]!.action && !isLeaving(lane)) ??
    own[0] ??
    lanes.find(({ outcome }) => outcome === 'stuck') ??
    orderLanes(lanes)[0]
  )
}

/** The user's pods before the system's, and the newest first. */
export function orderLanes(lanes: readonly PodLane[]): PodLane[] {
  const rank = ({ namespace }: PodLane): number => Number(isSystemNamespace(namespace))
  return [...lanes].sort((a, b) => rank(a) - rank(b) || b.seenAt - a.seenAt)
}

export function stageText({ state, detail }: PodStage, showsCauses: boolean): string {
  if (state === 'waiting') return 'The pod has not reached this stage.'
  return state === 'failed' && !showsCauses ? hiddenReason : sentence(briefError(detail))
}

function words(lane: PodLane, machine: string, showsCauses: boolean): [headline: string, reason: string] {
  const { name, outcome, termination, readyAfterMs } = lane
  const stop = stopOf(lane)
  const at = stop ? ` at “${stageTitles[stop.name][1]}”` : ''
  const why = stop ? stageText(stop, showsCauses) : ''
  const restarts = lane.restarts > 0 ? ` The kubelet has restarted it ${counted(lane.restarts, 'time')}.` : ''
  const origin = lane.static ? `its manifest is on ${machine}’s disk` : `it was assigned to ${machine}`
  const removal = lane.static ? 'its manifest changed or was removed' : 'it was deleted'
  const pod = `${isSystemNamespace(lane.namespace) ? 'system ' : ''}pod ${name}`
  if (lane.static && !showsCauses && isLeaving(lane)) return [`Stopped ${pod}.`, hiddenReason]
  if (outcome === 'removed')
    return [`Stopped ${pod},`, `because ${removal}. Its containers, sandbox and mounts are gone.`]
  if (outcome === 'terminating')
    return [`Stopping ${pod},`, `because ${removal}. Containers get SIGTERM, and SIGKILL after the grace period.`]
  if (termination)
    return [
      `Stopped ${pod}: ${termination.reason}.`,
      showsCauses ? sentence(briefError(termination.message)) : hiddenReason,
    ]
  if (outcome === 'completed')
    return [`Ran ${pod} to completion,`, `because ${origin}. Its containers exited with code 0.`]
  if (outcome === 'failed') return [`Pod ${name} failed${at}.`, `${why} The kubelet does not retry it.`]
  if (outcome === 'stuck') return [`Pod ${name} is stuck${at}.`, `${why}${restarts || ' The kubelet keeps trying.'}`]
  if (outcome === 'starting') return [`Starting ${pod},`, `because ${origin}. ${why}`]
  if (stop) return [`Pod ${name} is Ready, but has a problem${at}.`, why + restarts]
  if (lane.adopted) return [`Took over ${pod},`, `which was already running when this kubelet started.${restarts}`]
  if (lane.userAt !== undefined && lane.userAt > lane.seenAt + (readyAfterMs ?? 0))
    return [`Updated ${pod},`, `because its spec changed. It is Ready.${restarts}`]
  return [`Started ${pod},`, `because ${origin}. It was Ready after ${durationText(readyAfterMs ?? 0)}.${restarts}`]
}

/** Step 0 is the pod's arrival, and step n its nth stage. */
export function laneStory(lane: PodLane, machine: string, showsCauses: boolean): Story {
  const [headline, reason] = words(lane, machine, showsCauses)
  const reached = lane.stages.slice(0, lane.stages.findLastIndex(({ state }) => state !== 'waiting') + 1)
  const steps = [
    lane.static
      ? `The kubelet read the manifest of ${lane.name} from the node’s disk.`
      : `The kubelet’s watch on the API server reported that ${lane.name} is assigned to ${machine}.`,
    ...reached.map((stage) => `${stageTitles[stage.name][1]}: ${stageText(stage, showsCauses)}`),
    ...(lane.outcome === 'ready' ? ['The kubelet reported the pod as Ready, so Services can send it traffic.'] : []),
  ]
  return { mark: outcomes[lane.outcome][0], headline, reason, time: lane.userAt ?? lane.seenAt, steps }
}
