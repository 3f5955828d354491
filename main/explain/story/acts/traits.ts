/** The roles that depend on several of an event's values. */
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { plainCause } from '../../observer/history/request-facts.ts'
import type { ActOf, Observation, EventRole } from './event.ts'
import { isRemoval } from '../../observer/history/write-facts.ts'

/** `variant` keeps apart the steps of one actor and type. By default, a stage is one step. */
export type Traits = Partial<Omit<EventRole, 'stepKey'>> & { readonly variant?: string }

export const minor = { weight: 'minor' } as const
/** Kinds whose writes by components only keep the books. */
const bookkeepingKinds =
  /^(ControllerRevision|Endpoints|EndpointSlice|IPAddress|Lease|ResourceQuota|CSINode|CSIStorageCapacity)$/
const storageKinds = /^(PersistentVolume|PersistentVolumeClaim|VolumeAttachment)$/
const upkeepers = /^(kubeadm|garbage collector|root CA publisher|(ServiceAccount|namespace|PV protection) controller)$/

/** The reports of one object's failure come from several places, and are one chapter. */
export const trouble = ({ about }: Observation): Traits & { stage: string } => ({
  stage: `trouble ${kindOfKey(about[0] ?? '/')}`,
  failed: true,
  continues: true,
})

/** What a command stores together is one chapter. Its removals are another, and so is each reason for a refusal. */
export function requestTraits({ record, write }: Observation): { stage: string } {
  const rejection = record.request?.rejection
  if (rejection)
    return {
      stage: `refusal ${rejection.obstacle ?? (rejection.type === 'other' ? plainCause(rejection) : rejection.type)}`,
    }
  if (!write) return { stage: 'request' }
  return { stage: isRemoval(write.effect.type) ? 'deletion' : 'write' }
}

export function shutdownTraits({ act: { lane, shutdown } }: Observation<ActOf<'shut down'>>): Traits {
  const { cause, forced, containers, cleanedAt } = shutdown
  const variant = [lane.action, cause, lane.termination?.reason, forced && 'forced'].filter(Boolean).join(' ')
  if (!['deleted', 'manifest', 'finished', 'changed'].includes(cause)) return { variant, failed: true, stage: 'stop' }
  return containers.length > 0 || cleanedAt === undefined ? { variant, stage: 'stop' } : { variant, ...minor }
}

export function callTraits(event: Observation<ActOf<'called'>>): Traits {
  const { call, isRestart } = event.act
  const { method, error, pending, pod, stop } = call
  const variant = [method, error !== undefined && 'failed', pending && 'pending', stop?.signal, stop?.killed, isRestart]
    .filter(Boolean)
    .join(' ')
  const own = { variant, continues: true }
  if (error !== undefined) return { ...own, ...trouble(event) }
  if (method === 'StopContainer')
    return { ...own, ...(stop?.killed && stop.signal !== 'SIGKILL' ? { stage: 'stop' } : minor) }
  if (method === 'RunPodSandbox') return { ...own, ...minor }
  if (method === 'PullImage')
    return { ...own, ...(pod !== undefined && !pending ? { weight: 'follows', isRoutine: true } : { stage: 'start' }) }
  if (method === 'StartContainer') return { ...own, stage: isRestart ? trouble(event).stage : 'start' }
  return { ...own, isRoutine: method === 'Exec' }
}

export function phaseTraits({ act: { phase, isProbed }, write }: Observation<ActOf<'phase'>>): Traits {
  const stage = phase === 'Ready' ? 'ready' : phase === 'not ready' ? 'unready' : undefined
  // Nothing waits for the readiness of a Job's pod.
  if (stage && write!.owner?.startsWith('Job/')) return { variant: phase, ...minor }
  // One sentence cannot speak for pods with a probe and pods without.
  const variant = stage && isProbed ? `${phase} probed` : phase
  return { variant, failed: phase === 'Failed', continues: phase !== 'not ready', ...(stage && { stage }) }
}

export function decisionTraits(event: Observation<ActOf<'decided'>>): Traits {
  const { type, object, isFault, isMinor } = event.act.decision
  const variant = `${type} ${kindOfKey(object)}${isFault ? ' fault' : isMinor ? ' minor' : ''}`
  if (isFault) return { ...trouble(event), variant }
  if (isMinor) return { ...minor, variant }
  return type === 'elected' || type === 'gives-up' ? { variant } : { variant, weight: 'follows' }
}

/** Adds what follows from the kind that a component wrote. */
export function withWrite(traits: Traits, { actor, write }: Observation): Traits {
  const { kind, name, object, owner, effect } = write!
  if (kind === 'ServiceAccount' && actor === 'controller manager') return { weight: 'link' }
  if (traits.weight === 'link') return traits
  const isEveryNamespaces = effect.type === 'deleted' && (name === 'default' || name === 'kube-root-ca.crt')
  // The claim's new phase says the same as the binder's updates.
  const isBinding = actor === 'volume binder' && effect.type === 'updated'
  if (bookkeepingKinds.test(kindOfKey(object)) || isEveryNamespaces || isBinding)
    return { ...traits, ...minor, failed: false }
  if (traits.weight || traits.failed) return traits
  if (storageKinds.test(kind) && effect.type !== 'deleted') return { ...traits, stage: 'storage' }
  const isOwners = owner !== undefined && actor === `${kindOfKey(owner)} controller`
  const isRoutine =
    (upkeepers.test(actor) && effect.type !== 'released') ||
    (isOwners && /^(created|terminating|deleted|scaled)$/.test(effect.type))
  return { ...traits, isRoutine, ...(actor === 'Deployment controller' && isOwners && { stage: 'scale' }) }
}
