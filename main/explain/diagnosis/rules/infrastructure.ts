/** Many objects fail alike when the pod network or a storage driver does. They inherit its one finding. */
import { condition, type Context, type Diagnosis, type Finding, type RuleResult } from '../diagnosis.ts'
import type { ApiObject } from '../../objects/object.ts'
import { isKind } from '../snapshot.ts'
import { lacksNetwork } from './cluster.ts'
import { podNetworkCause } from './cni.ts'
import { storageCause } from './csi.ts'
import { failureOf } from './failures.ts'

function sharedCause(object: ApiObject, own: Finding, context: Context): Diagnosis | undefined {
  const { snapshot } = context
  const storage = (): Diagnosis | undefined => storageCause(object, own, context)
  if (isKind(object, 'Node')) {
    const cause = lacksNetwork(object) ? podNetworkCause(object, object.metadata.name, context) : undefined
    // The runtime's own problem reaches the Node as every component's does.
    return cause?.instance ? undefined : cause
  }
  if (isKind(object, 'PersistentVolumeClaim')) {
    const [suspect] = own.suspects ?? []
    return own.code === 'claim-pending' && (!suspect || suspect.field === 'provisioner') ? storage() : undefined
  }
  if (isKind(object, 'PersistentVolume') || object.kind === 'VolumeAttachment') return storage()
  if (!isKind(object, 'Pod')) return undefined
  if (object.metadata.deletionTimestamp) return own.checked && storage()
  const node = object.spec?.nodeName
  if (own.code === 'unschedulable') {
    const { rejections = [] } = failureOf({ object, snapshot }, 'scheduling') ?? {}
    return !own.suspects?.[0]?.value && rejections.some(({ filter }) => /Volume(Binding|Limits)/.test(filter))
      ? storage()
      : undefined
  }
  if (own.code === 'stalled') return condition(object, 'PodReadyToStartContainers', 'True') ? undefined : storage()
  const setup = own.code === 'mount' || own.code === 'setup'
  const { reason } = (setup && failureOf({ object, snapshot }, 'setup')) || {}
  if (reason === 'network' && node) return podNetworkCause(object, node, context)
  return reason === 'mount' || reason === 'attach' ? storage() : undefined
}

export function withInfrastructure(object: ApiObject, own: RuleResult, context: Context): RuleResult {
  const cause = own && !('origin' in own) ? sharedCause(object, own, context) : undefined
  return own && cause ? { ...cause, warning: false, isUnused: undefined, effect: own.cause } : own
}
