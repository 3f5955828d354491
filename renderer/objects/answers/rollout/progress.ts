import type { CoreEvent, Pod } from '../../../../main/api/generated/types.ts'
import { podSummary } from '../../../../main/api/kinds/core/pod/pod-columns.ts'
import { podHealth } from '../../../../main/api/kinds/core/pod/pod-health.ts'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { isPodReady, podAvailableAt } from '../../../../main/api/machinery/pod.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { ageText, clockText } from '../../../../main/text/time.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { dependentsOf } from '../../relations/ownership.ts'

/** What a workload's next step waits for. `controller` means that nothing holds it back. */
export type Wait =
  | 'nothing'
  | 'controller'
  | 'readiness'
  | 'min-ready'
  | 'termination'
  | 'refusal'
  | 'claims'
  | 'pause'
  | 'partition'
  | 'on-delete'
  | 'deletion'

/** A write that a controller will make. `name` is a pod's, or the node of a DaemonSet's new pod, if it is known. */
export type Step =
  | { readonly verb: 'create' | 'delete'; readonly name?: string }
  | { readonly verb: 'scale'; readonly revision: bigint; readonly from: number; readonly to: number }

export interface Progress {
  readonly wait: Wait
  readonly mark: HealthMark
  readonly sentence: string
  /** The pods that it waits for. */
  readonly pods?: readonly Pod[]
  /** When the wait ends, if that is known. */
  readonly until?: number
  /** What its controller does once the wait ends, as far as the sentence says. */
  readonly steps?: readonly Step[]
}

const refusalLengthMax = 170

export const podsOf = (owner: ApiObject, reader: ObjectReader): Pod[] => dependentsOf(owner, ['Pod'], reader) as Pod[]

export function podNames(pods: readonly Pod[]): string {
  const names = pods.map(({ metadata }) => metadata.name)
  return listText(names, 1)
}

export const upcomingText = (time: number, now: number): string =>
  `${clockText(time)} (in ${ageText(Math.ceil((time - now) / 1000) * 1000)})`

export const availableText = (available: number, wanted: number): string =>
  `${available} of ${counted(wanted, 'pod')} ${available === 1 || wanted === 1 ? 'is' : 'are'} available`

/** Why a pod is not ready, in a word or two. */
export function unreadyText(pod: Pod): string {
  if (!pod.spec?.nodeName) return 'not scheduled'
  const { status } = podSummary(pod)
  return status === 'Running' ? 'running, not ready' : status
}

export function nextStep(sentence: string, steps: readonly Step[] = []): Progress {
  return { wait: 'controller', mark: 'pending', sentence, steps }
}

export const deletionsOf = (pods: readonly Pod[]): Step[] =>
  pods.map(({ metadata }) => ({ verb: 'delete', name: metadata.name }))

/** For a workload whose controller makes no plan from its present spec. */
export function unplanned({ kind, metadata, status }: ApiObject): Progress | undefined {
  if (metadata.deletionTimestamp)
    return {
      wait: 'deletion',
      mark: 'terminating',
      sentence: `The ${kind} is being deleted, and creates no more pods.`,
    }
  const observed = (status as { observedGeneration?: number } | undefined)?.observedGeneration ?? 0
  if (observed < (metadata.generation ?? 0))
    return nextStep(`The ${kind} controller has not yet handled the last change.`)
  return undefined
}

/** `pods` are active but not available, and `subject` starts the sentence. */
export function awaitAvailable(subject: string, pods: readonly Pod[], minReadySeconds: number, now: number): Progress {
  const unready = pods.filter((pod) => !isPodReady(pod))
  const availableAt = (pod: Pod): number => podAvailableAt(pod, minReadySeconds) ?? Infinity
  const [soonest] = pods.filter(isPodReady).sort((a, b) => availableAt(a) - availableAt(b))
  if (soonest) {
    const until = availableAt(soonest)
    const sentence = `${subject} waits until ${upcomingText(until, now)}, when ${soonest.metadata.name} has been ready for minReadySeconds (${minReadySeconds}).`
    return { wait: 'min-ready', mark: 'pending', sentence, pods: [soonest], until }
  }
  const reasons = listText([...new Set(unready.map(unreadyText))], 1)
  const sentence = `${subject} waits for ${podNames(unready)} to become ready (${reasons}).`
  const isFailing = unready.some((pod) => podHealth(pod).mark === 'failed')
  return { wait: 'readiness', mark: isFailing ? 'failed' : 'pending', sentence, pods: unready }
}

export function awaitTermination(subject: string, pods: readonly Pod[], now: number): Progress {
  const graceEnd = pods.reduce((last, { metadata }) => Math.max(last, Date.parse(metadata.deletionTimestamp ?? '')), 0)
  let grace = ''
  if (graceEnd > now) grace = ` The grace period ends at ${upcomingText(graceEnd, now)}.`
  else if (graceEnd > 0) grace = ` The grace period ended at ${clockText(graceEnd)}.`
  const sentence = `${subject} waits for ${podNames(pods)} to terminate.${grace}`
  return { wait: 'termination', mark: 'pending', sentence, pods }
}

/** `what` is the attempt, such as "ReplicaSet web cannot create a pod". */
export function refused(what: string, message: string): Progress {
  const cause = message.replace(/^.*? is forbidden: |^Error creating( job)?: /, '').replace(/\.$/, '')
  const shown = cause.length > refusalLengthMax ? `${cause.slice(0, refusalLengthMax)}…` : `${cause}.`
  return { wait: 'refusal', mark: 'failed', sentence: `${what}, and keeps trying: ${shown}` }
}

/** The message of a controller's last creation, if that failed. `events` are newest first. */
export function refusalIn(events: readonly CoreEvent[]): string | undefined {
  const last = events.find(({ reason }) => reason === 'FailedCreate' || reason === 'SuccessfulCreate')
  return last?.reason === 'FailedCreate' ? last.message : undefined
}

export const withSentence = (progress: Progress, more: string | undefined, steps = progress.steps): Progress =>
  more ? { ...progress, sentence: `${progress.sentence} ${more}`, steps } : progress
