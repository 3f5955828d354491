import { objectKey } from '../../../api/machinery/component-record.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type {
  CertificateSigningRequest,
  Job,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Taint,
} from '../../../api/generated/types.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { controllerOf, type KubeObject } from '../../../api/machinery/object.ts'
import { evictionMessage, isMirrorPod, isPodReady, schedulingFailure } from '../../../api/machinery/pod.ts'
import { filterResults } from '../../../api/machinery/scheduler-message.ts'
import { marksForDeletion } from '../../../api/machinery/deletion.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { FieldPath } from '../../objects/field-path.ts'
import type { WriteValues } from '../../../../preload/contract/topics/decision-values.ts'
import type { Prose } from '../../../text/marked-text.ts'
import { endpointChanges, type EndpointChanges } from './endpoint-changes.ts'
import type { Standing } from './standing.ts'

/** What a write did. It holds no object, so it stays small. */
export type WriteEffect =
  | { readonly type: 'created' | 'deleted' | 'terminating' | 'updated' | 'finalizer added' | 'finalizer removed' }
  | { readonly type: 'scaled'; readonly from: number; readonly to: number; readonly isAutoscaled: boolean }
  | { readonly type: 'status'; readonly ready?: number; readonly desired?: number }
  | { readonly type: 'warning'; readonly reason: string; readonly message: string }
  | { readonly type: 'bound'; readonly node: string; readonly claims: readonly ObjectKey[] }
  | { readonly type: 'unschedulable'; readonly message: string }
  /** Its controller is now `owner`, or no longer is. */
  | { readonly type: 'adopted' | 'released'; readonly owner: ObjectKey }
  | {
      readonly type: 'exited'
      readonly container: string
      readonly reason: string
      readonly exitCode: number
      readonly memoryLimit: string | undefined
    }
  | { readonly type: 'waiting'; readonly container: string; readonly reason: string; readonly message: string }
  | {
      readonly type: 'phase'
      readonly phase: 'Succeeded' | 'Failed' | 'Ready' | 'not ready'
      /** A readiness probe decided it. */
      readonly isProbed?: boolean
      /** A container counts as running only after its postStart hook. */
      readonly isHooked?: boolean
      /** It succeeded because the kubelet stopped it, and not because its work was done. */
      readonly isStopped?: boolean
      readonly message?: string
    }
  /** `state` is `Ready`, `NotReady`, `Unknown` or a pressure, such as `DiskPressure`. */
  | { readonly type: 'node'; readonly state: string; readonly message: string }
  | { readonly type: 'cordoned' | 'uncordoned' }
  | { readonly type: 'tainted' | 'untainted'; readonly taint: string }
  /** A Job has finished, a claim has gained or lost its volume, a volume has lost its claim, or a request is signed. */
  | {
      readonly type: 'reached'
      readonly state: 'Complete' | 'Failed' | 'Bound' | 'Lost' | 'Released' | 'Issued'
      readonly message: string
    }
  /** A status changed in no way that is worth a step. */
  | { readonly type: 'none' }

export interface WriteFacts {
  readonly object: ObjectKey
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
  readonly owner: ObjectKey | undefined
  readonly etcdKey: string
  readonly revision: number
  readonly effect: WriteEffect
  /** Why a controller wrote it, as a clause. */
  reason?: Prose | undefined
  /** Set if stories have a whole sentence for that reason. */
  reasonValues?: WriteValues | undefined
  /** For the user's update: the fields that the request itself changed, and those that it removed. */
  sentFields?: readonly FieldPath[] | undefined
  unsetFields?: readonly FieldPath[] | undefined
  readonly endpoints?: EndpointChanges | undefined
  /** A pod's node. */
  readonly node: string | undefined
  /** A mirror pod only lists a static pod, which runs with or without it. */
  readonly isMirror: boolean
  /** It changes what is wanted of the object, or where a node stands, so what happens next follows from it. */
  readonly isTrigger: boolean
  /** An update changed more than annotations. */
  readonly isContent: boolean
  /** Set where it matters to a story's outcome. */
  standing: Standing | undefined
  /** Dropped before the record is. */
  change: ObjectChange | undefined
}

const quoted = (message = ''): string => shortText(message.trim(), 300).replace(/\.$/, '')
const replicasOf = (object: unknown): unknown => (object as { spec?: { replicas?: unknown } }).spec?.replicas
const keyOf = (kind: string, namespace = '', name = ''): ObjectKey =>
  objectKey(kind, `${kind === 'Node' ? '' : namespace}/${name}`)

interface EventFields {
  readonly type?: string
  readonly reason?: string
  readonly message?: string
  readonly involvedObject?: { readonly kind?: string; readonly namespace?: string; readonly name?: string }
}

/** Warnings that repeat what a Pod's status says. */
const redundantWarnings = new Set(['FailedScheduling', 'Failed', 'BackOff', 'ResizeDeferred'])

/** Whether a component's write is worth a record. A Lease's renewals and most Events are not. */
export function isNews({ before, after }: ObjectChange): boolean {
  const kind = (after ?? before)?.kind
  if (kind !== 'Event') return kind !== 'Lease' || !before
  const { type, reason = '' } = (after ?? {}) as EventFields
  return type === 'Warning' && !redundantWarnings.has(reason)
}

/** The written object, and the pods that it took in or out of service. */
export const objectsOf = ({ object, endpoints }: WriteFacts): ObjectKey[] =>
  endpoints ? [object, ...endpoints.added, ...endpoints.removed] : [object]

export function writeFacts(change: ObjectChange, subresource: string): WriteFacts {
  const { before, after, key: etcdKey, revision } = change
  const written = after ?? before
  const {
    apiVersion = '',
    kind = 'Object',
    metadata: { namespace, name = '', ownerReferences = [] } = {},
  } = written ?? {}
  const owner = ownerReferences.find(({ controller }) => controller) ?? ownerReferences[0]
  const { type, reason = '', message, involvedObject: about } = (after ?? {}) as EventFields
  const isWarning = kind === 'Event' && type === 'Warning'
  const effect: WriteEffect = isWarning
    ? { type: 'warning', reason, message: quoted(message) }
    : effectOf(before, after, subresource)
  // Every write passes here, and V8 is slow to add properties after a spread.
  const isTrigger = triggerTypes.has(effect.type) || (effect.type === 'updated' && changesSpec(before, after))
  return {
    apiVersion,
    kind,
    name,
    etcdKey,
    revision,
    change,
    object: isWarning ? keyOf(about?.kind ?? kind, about?.namespace, about?.name) : keyOf(kind, namespace, name),
    owner: owner && keyOf(owner.kind, namespace, owner.name),
    effect,
    endpoints: kind === 'EndpointSlice' ? endpointChanges(before, after) : undefined,
    node: kind === 'Pod' ? (written as Pod).spec?.nodeName : undefined,
    isMirror: kind === 'Pod' && isMirrorPod(written!),
    isTrigger,
    isContent: isTrigger || (effect.type === 'updated' && !jsonEqual(contentOf(before!), contentOf(after!))),
    standing: undefined,
  }
}

const triggerTypes = new Set(['created', 'deleted', 'terminating', 'scaled', 'bound', 'node', 'cordoned', 'uncordoned'])

const contentOf = (object: KubeObject): object => ({ ...object, metadata: object.metadata.labels })

function changesSpec(before: KubeObject | undefined, after: KubeObject | undefined): boolean {
  if (after?.metadata.generation !== undefined) return after.metadata.generation !== before?.metadata.generation
  const specOf = (object: unknown): string => JSON.stringify((object as { spec?: unknown }).spec)
  return specOf(before) !== specOf(after)
}

function effectOf(before: KubeObject | undefined, after: KubeObject | undefined, subresource: string): WriteEffect {
  if (!before) return { type: 'created' }
  if (!after) return { type: 'deleted' }
  if (marksForDeletion(before, after)) return { type: 'terminating' }
  if (after.kind === 'Pod' && (subresource === 'status' || subresource === 'binding'))
    return podEffect(before as Pod, after as Pod)
  const special = after.kind === 'Node' ? nodeEffect(before as Node, after as Node) : reached(before, after)
  if (special) return special
  const [from, to] = [replicasOf(before), replicasOf(after)]
  if (subresource === 'status') {
    const { status } = after as { status?: { replicas?: number; readyReplicas?: number } }
    // A count of 0 is left out.
    const counts = (status?.replicas !== undefined || after.apiVersion === 'apps/v1') && typeof to === 'number'
    return counts ? { type: 'status', ready: status?.readyReplicas ?? 0, desired: to } : { type: 'status' }
  }
  const finalizers = (after.metadata.finalizers?.length ?? 0) - (before.metadata.finalizers?.length ?? 0)
  if (finalizers !== 0) return { type: finalizers < 0 ? 'finalizer removed' : 'finalizer added' }
  const [had, has] = [controllerOf(before), controllerOf(after)]
  const owner = has ?? had
  if (owner && had?.uid !== has?.uid)
    return { type: has ? 'adopted' : 'released', owner: keyOf(owner.kind, after.metadata.namespace, owner.name) }
  if (typeof from === 'number' && typeof to === 'number' && from !== to)
    return { type: 'scaled', from, to, isAutoscaled: subresource === 'scale' }
  return { type: 'updated' }
}

function podEffect(before: Pod, after: Pod): WriteEffect {
  if (after.spec?.nodeName && !before.spec?.nodeName) {
    const claims = (after.spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
      claim ? keyOf('PersistentVolumeClaim', after.metadata.namespace, claim.claimName) : [],
    )
    return { type: 'bound', node: after.spec.nodeName, claims }
  }
  if (after.metadata.deletionTimestamp) return { type: 'none' }
  const { phase, containerStatuses = [], initContainerStatuses = [] } = after.status ?? {}
  const unscheduled = schedulingFailure(after)
  // The report of an earlier attempt can arrive after the binding.
  if (unscheduled && !after.spec?.nodeName)
    return { type: 'unschedulable', message: quoted(filterResults(unscheduled.message ?? '')) }
  if (phase === 'Succeeded') {
    const isStopped = after.spec?.restartPolicy === 'Always' || evictionMessage(after) !== undefined
    return before.status?.phase === phase ? { type: 'none' } : { type: 'phase', phase, ...(isStopped && { isStopped }) }
  }
  const known = [...(before.status?.initContainerStatuses ?? []), ...(before.status?.containerStatuses ?? [])]
  for (const { name: container, state } of [...initContainerStatuses, ...containerStatuses]) {
    const { waiting, terminated } = state ?? {}
    const old = known.find(({ name }) => name === container)?.state
    const isOld = terminated
      ? old?.terminated?.containerID === terminated.containerID && old?.terminated
      : old?.waiting?.reason === waiting?.reason
    if (isOld) continue
    const spec = after.spec?.containers.find(({ name }) => name === container)
    // A container that has to keep running fails by ending, whatever its code.
    if (terminated && (terminated.exitCode || (spec && after.spec?.restartPolicy === 'Always'))) {
      const { resources } = spec ?? after.spec?.initContainers?.find(({ name }) => name === container) ?? {}
      const { reason = 'Error', exitCode } = terminated
      return { type: 'exited', container, reason, exitCode, memoryLimit: resources?.limits?.memory }
    }
    if (waiting?.reason && !/^(ContainerCreating|PodInitializing)$/.test(waiting.reason))
      return { type: 'waiting', container, reason: waiting.reason, message: quoted(waiting.message) }
  }
  if (phase === 'Failed') {
    const isTold = before.status?.phase === phase || known.some(({ state }) => state?.terminated?.exitCode)
    return isTold ? { type: 'none' } : { type: 'phase', phase, message: quoted(after.status?.message) }
  }
  if (isPodReady(after) === isPodReady(before)) return { type: 'none' }
  const isProbed =
    containerStatuses.every(({ state }) => state?.running) &&
    (after.spec?.containers.some(({ readinessProbe }) => readinessProbe) ?? false)
  const isHooked = after.spec?.containers.some(({ lifecycle }) => lifecycle?.postStart)
  return { type: 'phase', phase: isPodReady(after) ? 'Ready' : 'not ready', isProbed, ...(isHooked && { isHooked }) }
}

function nodeEffect(before: Node, after: Node): WriteEffect | undefined {
  const [old, next] = [nodeState(before), nodeState(after)]
  if (old.state !== next.state) return { type: 'node', state: next.state, message: quoted(next.message) }
  if (!before.spec?.unschedulable !== !after.spec?.unschedulable)
    return { type: after.spec?.unschedulable ? 'cordoned' : 'uncordoned' }
  const textsOf = ({ spec }: Node): string[] => (spec?.taints ?? []).map(({ key, effect }: Taint) => `${key}:${effect}`)
  const [had, has] = [textsOf(before), textsOf(after)]
  const [added, removed] = [has.find((taint) => !had.includes(taint)), had.find((taint) => !has.includes(taint))]
  if (added) return { type: 'tainted', taint: added }
  return removed ? { type: 'untainted', taint: removed } : undefined
}

function nodeState({ status }: Node): { state: string; message?: string | undefined } {
  const ready = conditionOf(status?.conditions, 'Ready')
  if (ready?.status !== 'True')
    return { state: ready?.status === 'Unknown' ? 'Unknown' : 'NotReady', message: ready?.message }
  return {
    state:
      status?.conditions?.find((each) => each.type.endsWith('Pressure') && each.status === 'True')?.type ?? 'Ready',
  }
}

function reached(before: KubeObject, after: KubeObject): WriteEffect | undefined {
  if (after.kind === 'PersistentVolumeClaim') {
    const [old, { status, spec }] = [before as PersistentVolumeClaim, after as PersistentVolumeClaim]
    const state = status?.phase
    const isNew = (state === 'Bound' || state === 'Lost') && old.status?.phase !== state
    return isNew ? { type: 'reached', state, message: spec?.volumeName ?? '' } : undefined
  }
  if (after.kind === 'PersistentVolume') {
    const { phase: state, message } = (after as PersistentVolume).status ?? {}
    const isNew = (state === 'Released' || state === 'Failed') && (before as PersistentVolume).status?.phase !== state
    return isNew ? { type: 'reached', state, message: quoted(message) } : undefined
  }
  if (after.kind === 'CertificateSigningRequest') {
    const [old, next] = [before, after].map((each) => (each as CertificateSigningRequest).status?.certificate)
    return next && !old ? { type: 'reached', state: 'Issued', message: '' } : undefined
  }
  if (after.kind !== 'Job') return undefined
  for (const state of ['Complete', 'Failed'] as const) {
    const [old, next] = [before, after].map((job) => conditionOf((job as Job).status?.conditions, state))
    if (next?.status === 'True' && !old) return { type: 'reached', state, message: quoted(next.message) }
  }
  return undefined
}

/** Whether a write's effect, or a story's act, deletes its object or begins to. */
export const isRemoval = (type: string): boolean => type === 'deleted' || type === 'terminating'
