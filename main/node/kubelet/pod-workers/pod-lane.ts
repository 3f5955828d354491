import type { ProbeView } from '../../../../preload/contract/topics/node.ts'
import type { PodLane, PodStage, PodStageName } from '../../../../preload/contract/topics/pod-lanes.ts'
import type { ContainerStatus, Pod, PodStatus } from '../../../api/generated/types.ts'
import { shortText } from '../../../kernel/short-text.ts'
import { withFields } from '../../../kernel/with-fields.ts'
import { isRestartableInit } from '../container/restart-policy.ts'
import type { PodRuntime } from '../pleg/pod-runtime.ts'
import { isTerminalPhase } from '../status/pod-status.ts'
import { usedVolumes } from '../../../api/machinery/pod.ts'
import type { ProgressFacts } from './pod-progress.ts'
import { isStaticPod } from './static-pods.ts'

/** A pod worker's state. */
interface LaneSource extends Pick<PodLane, 'seenAt' | 'termination'> {
  readonly pod: Pod
  readonly status: PodStatus
  readonly runtime: PodRuntime
  readonly progress: ProgressFacts
  readonly probes: readonly ProbeView[]
  readonly state: 'sync' | 'terminating' | 'terminated'
  readonly isHeld: boolean
  /** The kubelet has dropped the pod. */
  readonly isForgotten: boolean
  readonly lastError: string
  /** Whether `status` is this kubelet's own. */
  readonly isSynced: boolean
}

type Result = readonly [state: PodStage['state'], label: string, detail: string]

const pullFailure = /^(ErrImage|ImagePull|ImageInspect|InvalidImageName)/
const probeTypes = ['startup', 'readiness', 'liveness'] as const
const detailMax = 500
const names = (list: readonly { readonly name: string }[]): string => list.map(({ name }) => name).join(', ')
const holds = ({ conditions }: PodStatus, type: string): boolean =>
  conditions?.some((each) => each.type === type && each.status === 'True') ?? false
const allStatuses = ({ initContainerStatuses, containerStatuses = [] }: PodStatus): readonly ContainerStatus[] =>
  initContainerStatuses ? [...initContainerStatuses, ...containerStatuses] : containerStatuses
const hasRun = (status: PodStatus): boolean => allStatuses(status).some(({ containerID }) => containerID)

export const restartsOf = (status: PodStatus): number =>
  allStatuses(status).reduce((sum, { restartCount }) => sum + restartCount, 0)

function admission({ progress: { rejection }, isSynced, isHeld }: LaneSource): Result {
  if (!isSynced && isHeld) return ['active', 'held', 'waiting for the kubelet, which is held']
  if (!isSynced) return ['active', 'queued', 'waiting for the pod’s first sync']
  return rejection ? ['failed', rejection.reason, rejection.message] : ['done', 'fits', 'the pod fits on this node']
}

function volumes({ pod, progress, status, state }: LaneSource): Result {
  const used = usedVolumes(pod)
  if (used.length === 0) return ['skipped', 'none', 'the pod mounts no volumes']
  if (!progress.volumesMounted && progress.volumeProblem) return ['failed', 'FailedMount', progress.volumeProblem]
  if (progress.volumesMounted || (hasRun(status) && (state !== 'sync' || progress.action === 'adopt')))
    return ['done', `${used.length} mounted`, `mounted ${names(used)}`]
  // Without a pod network, the kubelet does not begin.
  return progress.sandboxProblem ? ['waiting', '', ''] : ['active', 'mounting', `attaching and mounting ${names(used)}`]
}

function sandbox({ pod, progress: { sandboxProblem, sandboxIps }, runtime, status, state }: LaneSource): Result {
  const [newest] = runtime.sandboxes
  if (newest?.state !== 'ready' && sandboxProblem)
    return ['failed', sandboxProblem.startsWith('network is') ? 'NetworkNotReady' : 'No sandbox', sandboxProblem]
  // After a reboot, the old sandbox is there but not ready.
  const isMissing =
    state === 'sync' ? newest?.state !== 'ready' && !isTerminalPhase(status.phase) : !newest && !hasRun(status)
  if (isMissing && !sandboxIps) return ['active', 'creating', 'asking the runtime for a sandbox']
  if (pod.spec!.hostNetwork) return ['done', 'node’s IP', 'the runtime created a sandbox in the node’s own network']
  const address = sandboxIps?.[0] ?? newest?.ips[0] ?? status.podIP ?? 'an IP'
  return ['done', address, `the runtime created a sandbox, and the network plugin gave it ${address}`]
}

function pull({ pod, progress: { pulling, pulledMs }, status }: LaneSource): Result {
  const failure = allStatuses(status).find(({ state }) => pullFailure.test(state?.waiting?.reason ?? ''))?.state
    ?.waiting
  if (failure) return ['failed', failure.reason!, failure.message ?? '']
  if (pulling) return ['active', 'pulling', `pulling ${pulling.image}`]
  const { initContainers = [], containers } = pod.spec!
  const needed = holds(status, 'Initialized') ? [...initContainers, ...containers] : initContainers.slice(0, 1)
  const images = [...new Set(needed.map(({ image }) => image))].join(', ')
  return pulledMs === undefined
    ? ['done', 'cached', `the node already had ${images}`]
    : ['done', `${(pulledMs / 1_000).toFixed(1)} s`, `the runtime pulled ${images}`]
}

/** The first container that could not start, or has crashed. */
function crashOf(statuses: readonly ContainerStatus[] = []): Result | undefined {
  for (const { name, state, lastState } of statuses) {
    const { reason = '', message = '' } = state?.waiting ?? {}
    const exit = reason === 'CrashLoopBackOff' ? lastState?.terminated : state?.terminated
    if (exit && (reason !== '' || exit.exitCode !== 0)) {
      const text = `container ${name} exited with code ${exit.exitCode} (${exit.reason})`
      return ['failed', reason || (exit.reason ?? 'Error'), exit.message ? `${text}: ${exit.message}` : text]
    }
    if (/Error|BackOff/.test(reason)) return ['failed', reason, message]
  }
  return undefined
}

function init({ pod, status }: LaneSource): Result {
  const all = pod.spec!.initContainers ?? []
  if (all.length === 0) return ['skipped', 'none', 'the pod has no init containers']
  if (holds(status, 'Initialized')) return ['done', `${all.length} of ${all.length}`, `ran ${names(all)} first`]
  const done = all.filter((container) => {
    const own = status.initContainerStatuses?.find(({ name }) => name === container.name)
    return isRestartableInit(container) ? own?.started : own?.state?.terminated?.exitCode === 0
  }).length
  const detail = `waiting for init container ${(all[done] ?? all.at(-1)!).name}`
  return crashOf(status.initContainerStatuses) ?? ['active', `${done} of ${all.length}`, detail]
}

function start({ pod, status, termination, state }: LaneSource): Result {
  const { containers } = pod.spec!
  const statuses = status.containerStatuses ?? []
  const stopped = termination !== undefined || pod.metadata.deletionTimestamp !== undefined
  const crash = stopped ? undefined : crashOf(state === 'sync' ? allStatuses(status) : statuses)
  if (crash) return crash
  if (statuses.length === 0 || statuses.some((each) => each.state?.waiting))
    return ['active', 'starting', `starting ${names(containers)}`]
  const running = statuses.filter((each) => each.state?.running).length
  return ['done', running > 0 ? `${running} running` : 'exited', `the runtime started ${names(containers)}`]
}

function probes({ pod, status, probes: all, state }: LaneSource): Result {
  if (state !== 'sync') return ['skipped', 'ended', 'the pod is no longer probed']
  const failing = all.find((probe) => probe.failing && probe.type !== 'startup')
  if (failing)
    return [
      'failed',
      `${failing.type} fails`,
      `the ${failing.type} probe of ${failing.container} failed: ${failing.lastOutput}`,
    ]
  if (pod.spec?.readinessGates?.length && holds(status, 'ContainersReady') && !holds(status, 'Ready'))
    return ['active', 'readiness gate', 'waiting for the pod’s readiness gates']
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
  const types = probeTypes.filter((type) => containers.some((container) => container[`${type}Probe`]))
  if (types.length === 0) return ['skipped', 'none', 'the pod has no probes, so it is Ready once its containers run']
  if (holds(status, 'Ready')) return ['done', 'passing', `no probe was failing (${types.join(', ')})`]
  const type = all.some((probe) => probe.type === 'startup' && probe.result !== 'success') ? 'startup' : 'readiness'
  const output = all.find((probe) => probe.failing)?.lastOutput
  return ['active', type, `waiting for the ${type} probe to pass${output ? ` (${output})` : ''}`]
}

const stageReaders = { admission, volumes, sandbox, pull, init, start, probes }
const stageNames = Object.keys(stageReaders) as PodStageName[]

function outcomeOf(source: LaneSource, stages: readonly PodStage[]): PodLane['outcome'] {
  const { pod, state, status, termination } = source
  if (source.isForgotten) return 'removed'
  if (pod.metadata.deletionTimestamp !== undefined) return 'terminating'
  if (status.phase === 'Failed' || termination) return 'failed'
  if (status.phase === 'Succeeded') return 'completed'
  if (state !== 'sync') return 'terminating'
  if (!source.isSynced && source.isHeld) return 'held'
  if (holds(status, 'Ready')) return 'ready'
  return stages.some((stage) => stage.state === 'failed') ? 'stuck' : 'starting'
}

function lastExitOf(status: PodStatus): PodLane['lastExit'] {
  const ends = allStatuses(status).flatMap(({ name, lastState }) =>
    lastState?.terminated ? { name, ...lastState.terminated } : [],
  )
  const last = ends.sort((a, b) => (a.finishedAt ?? '').localeCompare(b.finishedAt ?? '')).at(-1)
  return last && { container: last.name, code: last.exitCode, reason: last.reason ?? '' }
}

/**
 * The stages of a pod's start, up to the first that is not finished. Before the first sync there is no `status`: the API
 * object's may be from before a reboot, or from the node controller.
 */
export function podLane(worker: Omit<LaneSource, 'status' | 'isSynced'> & { readonly status?: PodStatus }): PodLane {
  const source = withFields(worker, { status: worker.status ?? {}, isSynced: worker.status !== undefined })
  const { pod, progress, status, seenAt, termination, lastError } = source
  const restarts = restartsOf(status)
  let stopped = false
  const stages = stageNames.map((name): PodStage => {
    if (stopped) return { name, state: 'waiting', label: '', detail: '' }
    const [state, label, detail] = stageReaders[name](source)
    stopped = state === 'active' || state === 'failed'
    if (state === 'active' && source.state !== 'sync') return { name, state: 'waiting', label: '', detail: '' }
    if (state === 'active' && lastError.includes('code = Unavailable'))
      return { name, state: 'failed', label: 'No runtime', detail: shortText(lastError, detailMax) }
    return { name, state, label, detail: shortText(detail, detailMax) }
  })
  return {
    namespace: pod.metadata.namespace!,
    name: pod.metadata.name,
    uid: pod.metadata.uid!,
    created: pod.metadata.creationTimestamp,
    static: isStaticPod(pod),
    action: progress.action,
    actedAt: progress.actedAt,
    stages,
    outcome: outcomeOf(source, stages),
    termination: termination && {
      reason: termination.reason,
      message: termination.message,
      figures: termination.figures,
    },
    restarts,
    seenAt,
    readyAfterMs: progress.readyAt === undefined ? undefined : progress.readyAt - seenAt,
    lastExit: restarts > 0 ? lastExitOf(status) : undefined,
    shutdown: progress.shutdown?.facts,
  }
}
