import { unmarked } from '../../../../main/text/marked-text.ts'
import { laneStory } from '../../../../renderer/dashboards/kubelet/lane-story.ts'
import {
  byInterest,
  containerText,
  endpointsOf,
  shutdownOf,
  shutdownStory,
} from '../../../../renderer/dashboards/kubelet/shutdown-story.ts'
import { runtimeStory } from '../../../../renderer/dashboards/runtime/runtime-story.ts'
import { recordsOf } from '../../support/history.ts'
import type { ApiChange, Judge, Reading } from './reading.ts'

type Pod = ApiChange['object']

const statusesOf = (pod: Pod): Pod[] => pod.status?.containerStatuses ?? []
const exitsOf = (pod: Pod): Pod[] =>
  statusesOf(pod).flatMap(({ state, lastState }) => [state?.terminated, lastState?.terminated].filter(Boolean))
const isReady = (pod: Pod): boolean =>
  pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
const nodeOf = (process: string): string => process.split('@')[1] ?? ''

function shown<K extends 'pod-lane' | 'cri-call'>({ lab, subject, step, at }: Reading, kind: K, component: string) {
  const focus = step && (step.component === component ? step.focus : { ...step.focus, time: undefined })
  return recordsOf(lab, kind, { subject, at, step: focus }).focus.at(-1)
}

/** A status reaches the API a little after the kubelet knows it, and never if the pod is gone by then. */
function judgeKubelet(reading: Reading): void {
  const { lab, changes, check, claim, at } = reading
  const record = shown(reading, 'pod-lane', 'kubelet')
  if (!record || record.facts.static) return
  const { facts: lane, time } = record
  const node = nodeOf(record.process)
  const own = changes.filter(({ kind, object }) => kind === 'Pod' && object.metadata.uid === lane.uid)
  const before = own.filter((change) => change.time <= time)
  const shutdown = shutdownOf(lane)
  const writes = recordsOf(lab, 'request', { subject: { type: 'object', key: record.objects[0] }, at })
  const endpoints = endpointsOf(lane, writes.records, writes.partial)
  const story = shutdown ? shutdownStory(lane, shutdown, endpoints) : laneStory(lane, node)
  const [stop] = byInterest(shutdown?.containers ?? [])
  const caption = [unmarked(story.text), story.cause, stop && containerText(stop, shutdown!)].filter(Boolean).join(' ')
  const last = before.at(-1)
  const isDeleted = before.some(({ type, object }) => type === 'DELETED' || object.metadata.deletionTimestamp)
  const isReported = own.at(-1)?.type !== 'DELETED' && lab.cluster.kernel.now() - time > 2_000

  check(caption, caption.includes(last?.object.metadata.name), 'no such pod existed')
  check(caption, last?.object.spec.nodeName === node, `the pod was on ${last?.object.spec.nodeName}`)
  const exit = stop?.error === undefined ? stop?.exit : undefined
  const outcome = shutdown ? undefined : lane.outcome
  const isFirstStart = !['adopt', 'update', 'restart'].includes(lane.action)
  const hasProblem = lane.stages.some(({ state }) => state === 'failed' || state === 'active')
  const isStart = isFirstStart && (outcome === 'starting' || (outcome === 'ready' && !hasProblem))
  if (claim(caption, /it was deleted/, shutdown?.cause === 'deleted'))
    check(caption, isDeleted, 'it had not been deleted')
  const deletedAt = before.find(({ type, object }) => type === 'DELETED' || object.metadata.deletionTimestamp)?.time
  if (claim(caption, /^The kubelet (started|began to start)/, isStart))
    check(caption, time - (deletedAt ?? time) < 100, 'it had been deleted')
  if (claim(caption, /was Ready/, outcome === 'ready' && (isFirstStart || hasProblem)) && isReported)
    check(
      caption,
      own.some(({ object }) => isReady(object)),
      'it was never Ready',
    )
  if (!last?.object.spec.readinessGates) check(caption, !caption.includes('readiness gate'), 'it has none')
  const hasCode = outcome === 'completed' || (exit?.code !== undefined && !exit.killed)
  const [code] = claim(caption, /exited with code (\d+)/, hasCode) ?? []
  if (code && (isReported || (lane.outcome === 'removed' && !shutdown?.forced)))
    check(
      caption,
      own.some(({ object }) => exitsOf(object).some(({ exitCode }) => exitCode === Number(code))),
      'its statuses have no such code',
    )
  if (claim(caption, /was killed with SIGKILL/, exit?.killed) && lane.outcome === 'removed' && !shutdown?.forced)
    check(
      caption,
      own.some(({ object }) => exitsOf(object).some(({ exitCode }) => exitCode === 137)),
      'no container ended with 137',
    )
  const [restarts] = claim(caption, /restarted pod \S+ (\d+) time/, outcome === 'stuck' && lane.restarts > 0) ?? []
  if (restarts && isReported)
    check(
      caption,
      own.some(({ object }) => statusesOf(object)[0]?.restartCount === Number(restarts)),
      'no status has that count',
    )
  if (shutdown?.cause === 'deleted' && shutdown.grace && !shutdown.forced) {
    const seconds = (shutdown.grace.until - shutdown.grace.from) / 1000
    const asked = before.map(({ object }) => object.metadata.deletionGracePeriodSeconds).filter(Boolean)
    check(
      story.steps[0] ?? caption,
      asked.length === 0 || seconds <= Math.max(...asked) + 0.001,
      `the deletion gave ${asked}`,
    )
  }
  if (!shutdown) return
  const lists = (slice: Pod | undefined): boolean =>
    slice?.endpoints?.some(({ targetRef, conditions }) => targetRef?.uid === lane.uid && conditions?.ready) ?? false
  const slices = changes.filter(({ kind, time: when }) => kind === 'EndpointSlice' && when <= (at ?? Infinity) + 50)
  const removals = slices.filter(({ type, object, previous }) =>
    type === 'DELETED' ? lists(object) : lists(previous) && !lists(object),
  )
  if (endpoints.state === 'withdrawn')
    check(
      `${lane.name} withdrawn`,
      removals.some((change) => Math.abs(change.time - endpoints.time) < 50),
      'no slice dropped it then',
    )
  if (endpoints.state === 'none')
    check(`${lane.name} was no endpoint`, !slices.some(({ object }) => lists(object)), 'a slice listed it')
}

function judgeRuntime(reading: Reading): void {
  const { changes, check, claim } = reading
  const record = shown(reading, 'cri-call', 'runtime')
  if (!record?.facts.pod?.startsWith('default/')) return
  const caption = unmarked(runtimeStory(record.facts).text)
  const node = nodeOf(record.process)
  const pods = changes.filter(({ key, object }) => key === record.objects[0] && object.spec.nodeName === node)
  const containers = pods.flatMap(({ object }) => object.spec.containers)
  check(
    caption,
    pods.some(({ time }) => time <= record.time),
    `no such pod had been on ${node}`,
  )
  const { calls, sandbox, exited } = record.facts
  const method = exited || calls.at(-1)?.error ? undefined : calls.at(-1)?.method
  const isOfContainer = exited || /^(CreateContainer|StopContainer|RemoveContainer|Exec|Attach)$/.test(method ?? '')
  const [container] = claim(caption, /[cC]ontainer (\S+) (?:of|in) /, isOfContainer) ?? []
  if (container)
    check(
      caption,
      containers.some(({ name }) => name === container),
      'it has no such container',
    )
  const [image] = claim(caption, /image (\S+) for /, method === 'PullImage') ?? []
  if (image)
    check(
      caption,
      containers.some((each) => image.includes(each.image.split('/').at(-1))),
      'it has no such image',
    )
  const hasIp = (method === 'RunPodSandbox' || method === 'StartContainer') && !sandbox?.hostNetwork && sandbox?.ips[0]
  const [ip] = claim(caption, /IP ([\d.]+\d)/, hasIp) ?? []
  const reported = pods.filter(({ time, object }) => time > record.time && object.status.podIP)
  if (ip && reported.length > 0)
    check(
      caption,
      reported.some(({ object }) => object.status.podIP === ip),
      `its IP was ${reported[0].object.status.podIP}`,
    )
  if (claim(caption, /^The runtime removed pod/, method === 'RemovePodSandbox' && !sandbox))
    check(
      caption,
      pods.some(({ type, time }) => type === 'DELETED' && time <= record.time),
      'its object still existed',
    )
}

export const judge: Judge = (reading) => {
  judgeKubelet(reading)
  judgeRuntime(reading)
}
