/** Whole sentences for the commonest writes of controllers. Each says the cause, and then who acts. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { DeletionOrder, NamedObject, WriteValues } from '../../../../preload/contract/topics/decision-values.ts'
import { counted, seconds } from '../../../api/client/loop/wording.ts'
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { shortKind } from '../../objects/short-kind.ts'
import type { Act } from './event.ts'
import { listed, named, oneOr, whom, type Group } from './phrases.ts'

type ValuesOf<T extends WriteValues['type']> = Extract<WriteValues, { readonly type: T }>

/** What a sentence needs to know about the writes of one step. */
interface Writes {
  readonly act: Act
  /** As it stands inside a sentence: "the Job controller". */
  readonly actor: string
  /** "Pod `web`", or "3 Pods". */
  readonly objects: Prose
  /** "it" or "them". */
  readonly them: Prose
  readonly count: number
  /** Such as "The new ReplicaSet", if the objects' owner is known by its age. */
  readonly agedOwner: string | undefined
}

const isDeletion = ({ type }: Act): boolean => type === 'terminating' || type === 'deleted'
const nameOf = ({ kind, name }: NamedObject): Prose => prose`${shortKind(kind)} ${code(name)}`
const noneOrOnly = (count: number): string => (count === 0 ? 'none' : `only ${count}`)

const deletionOrders: Readonly<Record<DeletionOrder, Prose>> = {
  unscheduled: 'It deletes pods without a node first.',
  'not-running': 'It first deletes pods that are not running yet.',
  'not-ready': 'It first deletes pods that are not Ready.',
  'deletion-cost': prose`It first deletes pods with a lower ${code('pod-deletion-cost')}.`,
  'shared-node': 'It first deletes pods that share a node.',
  restarts: 'It deletes pods with more restarts first.',
  newer: 'It deletes newer pods first.',
  ordinal: 'It deletes the pod with the highest number first.',
  random: 'It chooses at random among equal pods.',
}

function podCount(
  { owner, desired, actual, previous, deletionOrder }: ValuesOf<'pod-count'>,
  writes: Writes,
): Prose | undefined {
  const { act, actor, objects } = writes
  const subject = writes.agedOwner ?? nameOf(owner)
  if (act.type === 'created') {
    const gap = prose`${subject} wants ${counted(desired, 'pod')} but has ${noneOrOnly(actual)}`
    if (previous) return prose`${gap}. The previous pod, ${code(previous)}, is Ready, so ${actor} creates ${objects}.`
    return prose`${gap}, so ${actor} creates ${objects}.`
  }
  if (!isDeletion(act)) return undefined
  const sentence = prose`${subject} has ${counted(actual, 'pod')} but wants ${noneOrOnly(desired)}, so ${actor} deletes ${objects}.`
  return deletionOrder ? prose`${sentence} ${deletionOrders[deletionOrder]}` : sentence
}

/** Gives the reason for pods that several reconciles created, if all wanted the same number for the same owner. */
export function sharedShortage({ events, shown: { act, write } }: Group): Prose | undefined {
  const values = write?.reasonValues
  if (act.type !== 'created' || values?.type !== 'pod-count') return undefined
  const wants = (own?: WriteValues): boolean => own?.type === 'pod-count' && own.desired === values.desired
  const isShared = events.every((event) => event.write?.owner === write!.owner && wants(event.write?.reasonValues))
  return isShared ? prose`${nameOf(values.owner)} wants ${counted(values.desired, 'pod')} but has fewer` : undefined
}

function jobPodCount(values: ValuesOf<'job-pod-count'>, { act, actor, objects }: Writes): Prose | undefined {
  if (act.type !== 'created') return undefined
  const { job, desired, actual, succeeded, failed, parallelism, completions } = values
  const gap = prose`needs ${counted(desired, 'running pod')} but has ${noneOrOnly(actual)}, so ${actor} creates ${objects}.`
  const ended = []
  if (succeeded > 0) ended.push(counted(succeeded, 'successful pod'))
  if (failed > 0) ended.push(counted(failed, 'failed pod'))
  if (ended.length > 0) return prose`After ${ended.join(' and ')}, Job ${code(job)} ${gap}`
  if (completions === 1) return prose`Job ${code(job)} ${gap}`
  return prose`Job ${code(job)} ${gap} The Job runs up to ${parallelism} at a time (${code('parallelism')}), until ${completions} have succeeded (${code('completions')}).`
}

function jobComplete({ job, succeeded, completions }: ValuesOf<'job-complete'>, writes: Writes): Prose | undefined {
  if (writes.act.type !== 'reached' || succeeded !== completions) return undefined
  const pods = completions === 1 ? 'the one successful pod' : `the ${completions} successful pods`
  return prose`Job ${code(job)} has ${pods} that it needs, so ${writes.actor} marks it ${writes.act.state}.`
}

function scaling(values: ValuesOf<'replica-count' | 'surge-room' | 'spare-pods'>, writes: Writes): Prose | undefined {
  const { act, actor, objects, count } = writes
  if (act.type !== 'scaled' || count > 1) return undefined
  const scales = prose`${actor} scales ${objects} from ${act.from} to ${act.to}`
  switch (values.type) {
    case 'replica-count':
      return prose`Deployment ${code(values.deployment)} ${values.isPaused ? 'is paused but ' : ''}wants ${counted(values.desired, 'replica')}, so ${scales}.`
    case 'surge-room':
      return prose`The rollout may have ${counted(values.podsMax, 'pod')} in total (${code('maxSurge')} is ${values.maxSurge}) and has ${values.pods}, so ${scales}.`
    case 'spare-pods':
      return prose`The rollout must keep ${counted(values.availableMin, 'pod')} available (${code('maxUnavailable')} is ${values.maxUnavailable}) and has ${values.available}, so ${scales}.`
  }
}

function taintEviction({ node, taint, toleratedMs }: ValuesOf<'taint-eviction'>, writes: Writes): Prose | undefined {
  const { act, actor, objects, them } = writes
  if (!isDeletion(act)) return undefined
  if (toleratedMs > 0)
    return prose`${objects} tolerated the taint ${code(taint)} on ${code(node)} for ${seconds(toleratedMs)}. That time is over, so ${actor} deletes ${them}.`
  return prose`${objects} ${oneOr(writes, 'does', 'do')} not tolerate the NoExecute taint ${code(taint)} on ${code(node)}, so ${actor} deletes ${them}.`
}

function ownerGone({ owners, isAwaited }: ValuesOf<'owner-gone'>, writes: Writes): Prose | undefined {
  const { act, actor, objects, them } = writes
  if (!isDeletion(act)) return undefined
  const names = listed(owners.map(nameOf))
  const are = owners.length > 1 ? 'are' : 'is'
  if (isAwaited)
    return prose`${capitalized(objects)} ${oneOr(writes, 'belongs', 'belong')} to ${names}, which ${are} being deleted, so ${actor} deletes ${them} too.`
  return prose`${capitalized(objects)} belonged to ${names}, which ${are} gone, so ${actor} deletes ${them} too.`
}

function sentenceOf(values: WriteValues, writes: Writes): Prose | undefined {
  const { act, actor, objects, them } = writes
  switch (values.type) {
    case 'pod-count':
      return podCount(values, writes)
    case 'job-pod-count':
      return jobPodCount(values, writes)
    case 'job-complete':
      return jobComplete(values, writes)
    case 'no-replica-set':
      if (act.type !== 'created') return undefined
      if (writes.count > 1)
        return prose`The Deployments have no ReplicaSets for their current pod templates, so ${actor} creates ${objects}.`
      return prose`Deployment ${code(values.deployment)} has no ReplicaSet for its current pod template, so ${actor} creates ${objects}.`
    case 'replica-count':
    case 'surge-room':
    case 'spare-pods':
      return scaling(values, writes)
    case 'heartbeat-missed':
      if (act.type !== 'node') return undefined
      return prose`No heartbeat has come from ${objects} for ${seconds(values.silentMs)}. The grace period of ${seconds(values.graceMs)} is over, so ${actor} marks ${them} NotReady.`
    case 'node-not-ready':
      if (act.type !== 'phase') return undefined
      return prose`Node ${code(values.node)} is not Ready (its Ready condition is ${values.status}), so ${actor} marks ${objects} as not ready.`
    case 'taint-eviction':
      return taintEviction(values, writes)
    case 'owner-gone':
      return ownerGone(values, writes)
  }
}

/**
 * Writes the sentence for a step whose writes all have one reason. Undefined if that reason has no values, or if the
 * controller did something else for it, such as removing a finalizer.
 */
export function writeSentence(group: Group): Prose | undefined {
  const { shown, events, count, ages } = group
  const { act, actor, write } = shown
  const isScaledInSteps = act.type === 'scaled' && events.length > 1
  if (!write?.reasonValues || isScaledInSteps) return undefined
  const objects = named(group, write.kind)
  const age = write.owner && ages?.get(write.owner)
  const agedOwner = age && `The ${age} ${kindOfKey(write.owner!)}`
  return sentenceOf(write.reasonValues, {
    agedOwner,
    act,
    actor: whom(actor),
    objects,
    them: oneOr(group, 'it', 'them'),
    count,
  })
}
