/** A workload's mark, trouble and note. */
import type { HorizontalPodAutoscaler } from '../../api/generated/types.ts'
import { parseCronSchedule } from '../../api/kinds/batch/cron-schedule.ts'
import { podSummary } from '../../api/kinds/core/pod/pod-columns.ts'
import { podHealth } from '../../api/kinds/core/pod/pod-health.ts'
import type { HealthMark } from '../../api/kinds/kind.ts'
import { isPodTerminal } from '../../api/machinery/pod.ts'
import { condition } from '../diagnosis/diagnosis.ts'
import { isKind, type Snapshot, type Stored } from '../diagnosis/snapshot.ts'
import { commonHealth } from '../objects/health.ts'
import type { ApiObject } from '../objects/object.ts'
import { counted } from '../../text/number.ts'
import type { Card } from './application.ts'
import { memo, perObject } from '../objects/memo.ts'
import { isBatch, objectId, type Workload } from './workloads.ts'

type Pod = Stored<'Pod'>
type State = Pick<Card, 'mark' | 'trouble'>

/** A pod that is younger, and has not failed, is only starting. */
const startSeconds = 30

/** A lost node or a readiness gate keeps a pod from serving, although its containers say that they are ready. */
export const podMark = perObject((pod: Pod): HealthMark => {
  const { mark } = podHealth(pod)
  return mark === 'running' && condition(pod, 'Ready', 'False') ? 'pending' : mark
})

export const isStarting = (pod: Pod, snapshot: Snapshot): boolean =>
  podMark(pod) === 'pending' &&
  !condition(pod, 'PodScheduled', 'False') &&
  snapshot.secondsSince(pod.metadata.creationTimestamp) < startSeconds

/** How many pods it should have. Undefined for a Job, and if only an operator knows. */
export function desiredOf({ object }: Workload): number | undefined {
  if (!object) return undefined
  if (isKind(object, 'DaemonSet')) return object.status?.desiredNumberScheduled
  const isReplicated = /^(?:apps\/v1|v1)$/.test(object.apiVersion) && object.kind !== 'Pod'
  return isReplicated ? ((object as Stored<'Deployment'>).spec?.replicas ?? 1) : undefined
}

const fine = (mark: HealthMark): State => ({ mark, trouble: undefined })

function podTrouble(pods: readonly Pod[], snapshot: Snapshot): State | undefined {
  const failed = pods.find((pod) => podMark(pod) === 'failed')
  if (failed) return { mark: 'failed', trouble: podSummary(failed).status }
  const stuck = pods.find((pod) => podMark(pod) === 'pending' && !isStarting(pod, snapshot))
  if (!stuck) return undefined
  const { status } = podSummary(stuck)
  return { mark: 'pending', trouble: status === 'Running' ? 'not ready' : status }
}

/** The newest run decides. */
function batchState({ controllers, pods }: Workload, snapshot: Snapshot): State {
  const createdAt = ({ metadata }: ApiObject): string => metadata.creationTimestamp ?? ''
  const jobs = controllers.filter(({ kind }) => kind === 'Job')
  const job = jobs.sort((a, b) => createdAt(a).localeCompare(createdAt(b))).at(-1)
  const isScheduled = jobs.length < controllers.length
  if (job && condition(job, 'Failed', 'True'))
    return { mark: 'failed', trouble: isScheduled ? 'last run failed' : 'Failed' }
  if (job && condition(job, 'Complete', 'True')) return fine(isScheduled ? 'running' : 'completed')
  const active = pods.filter((pod) => !isPodTerminal(pod))
  return podTrouble(active, snapshot) ?? fine('running')
}

export function stateOf(workload: Workload, snapshot: Snapshot): State {
  const { object, pods, reference } = workload
  if (object?.metadata.deletionTimestamp && pods.length <= (object.kind === 'Pod' ? 1 : Infinity))
    return fine('terminating')
  if (isBatch(workload)) return batchState(workload, snapshot)
  // A controller replaces a pod that has ended.
  const current = reference.kind === 'Pod' ? pods : pods.filter((pod) => !isPodTerminal(pod))
  const ofPods = podTrouble(current, snapshot)
  if (ofPods) return ofPods
  const desired = desiredOf(workload)
  if (desired === 0) return fine('completed')
  const ready = snapshot.knows('Pod') ? current.filter((pod) => podMark(pod) === 'running').length : readyOf(object)
  const count = `${ready} of ${desired ?? current.length} ready`
  const isShort = ready < (desired ?? 0)
  if (isShort && workload.controllers.some((each) => condition(each, 'ReplicaFailure', 'True')))
    return { mark: 'failed', trouble: snapshot.sources.hidesDiagnoses() ? count : 'pods refused' }
  if (object && condition(object, 'Progressing', 'False') && object.kind === 'Deployment')
    return { mark: 'failed', trouble: snapshot.sources.hidesDiagnoses() ? count : 'rollout stalled' }
  if (current.some((pod) => podMark(pod) === 'pending')) return fine('pending')
  if (isShort) {
    const isLate = current.length === 0 && snapshot.secondsSince(object?.metadata.creationTimestamp) >= startSeconds
    return { mark: 'pending', trouble: isLate ? count : undefined }
  }
  if (reference.kind === 'Pod') return fine(ready > 0 ? 'running' : podMark(pods[0]!))
  return object && reference.group.includes('.') ? resourceState(object) : fine('running')
}

function readyOf(object: ApiObject | undefined): number {
  const status = object?.status as { readyReplicas?: number; numberReady?: number } | undefined
  return status?.readyReplicas ?? status?.numberReady ?? 0
}

/** Of an object that reports standard conditions. */
export function resourceState(object: ApiObject): State {
  const { mark } = commonHealth(object)
  const isRefused = ['Ready', 'Available', 'Accepted', 'Programmed'].some((type) => condition(object, type, 'False'))
  return { mark, trouble: mark === 'failed' ? 'Failed' : mark === 'pending' && isRefused ? 'not ready' : undefined }
}

const autoscalersByTarget = perObject(
  (list: readonly ApiObject[]) =>
    new Map(
      (list as readonly HorizontalPodAutoscaler[]).map(({ metadata, spec }) => [
        `${metadata.namespace}/${spec?.scaleTargetRef.kind}/${spec?.scaleTargetRef.name}`,
        spec,
      ]),
    ),
)

const nextRuns = memo<number | undefined>()

function scheduleNote(cronJob: Stored<'CronJob'>, snapshot: Snapshot): string | undefined {
  const { schedule, timeZone, suspend } = cronJob.spec
  if (suspend) return 'suspended'
  if (cronJob.status?.active?.length) return 'running now'
  const now = snapshot.now()
  const next = nextRuns(cronJob, [Math.floor(now / 60_000)], () => {
    try {
      return parseCronSchedule(schedule, timeZone).next(now)
    } catch {
      // A manifest under review has not been validated.
      return undefined
    }
  })
  if (next === undefined) return undefined
  const minutes = Math.max(1, Math.ceil((next - now) / 60_000))
  if (minutes < 120) return `next run in ${minutes} min`
  return `next run in ${minutes < 2_880 ? `${Math.round(minutes / 60)} h` : `${Math.round(minutes / 1_440)} days`}`
}

/** How many pods have the new template, while others have an old one. */
function updatedOf(object: ApiObject): number | undefined {
  if (isKind(object, 'DaemonSet')) {
    const { updatedNumberScheduled = 0, currentNumberScheduled = 0 } = object.status ?? {}
    return updatedNumberScheduled < currentNumberScheduled ? updatedNumberScheduled : undefined
  }
  if (!isKind(object, 'Deployment') && !isKind(object, 'StatefulSet')) return undefined
  const { updatedReplicas = 0, replicas = 0 } = object.status ?? {}
  return updatedReplicas < replicas ? updatedReplicas : undefined
}

export function noteOf(workload: Workload, snapshot: Snapshot): string | undefined {
  const { object, pods } = workload
  if (!object) return undefined
  if (object.kind === 'Pod') return pods.length > 1 ? counted(pods.length, 'bare pod') : undefined
  if (isKind(object, 'CronJob')) return scheduleNote(object, snapshot)
  if (isKind(object, 'Job')) {
    if (condition(object, 'Complete', 'True')) return 'complete'
    const { suspend, completions = 1 } = object.spec ?? {}
    if (suspend) return 'suspended'
    return completions > 1 ? `${object.status?.succeeded ?? 0} of ${completions} done` : undefined
  }
  const [desired, updated] = [desiredOf(workload), updatedOf(object)]
  if (desired === 0) return object.kind === 'DaemonSet' ? 'on no node' : 'scaled to zero'
  if (isKind(object, 'Deployment') && object.spec?.paused) return 'rollout paused'
  if (updated !== undefined) return `rolling out, ${updated} of ${desired}`
  if (object.kind === 'DaemonSet') {
    const nodes = snapshot.list('Node').length
    return desired !== undefined && desired < nodes ? `on ${desired} of ${nodes} nodes` : 'on every node'
  }
  const autoscalers = snapshot.listOther('autoscaling', 'HorizontalPodAutoscaler')
  const autoscaler = autoscalers && autoscalersByTarget(autoscalers).get(objectId(object))
  return autoscaler && `autoscaled, ${autoscaler.minReplicas ?? 1} to ${autoscaler.maxReplicas}`
}
