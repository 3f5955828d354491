import type { Suspect } from '../../../../preload/contract/finding.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { fieldAt } from '../../objects/field-path.ts'
import type { ApiObject } from '../../objects/object.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { plural } from '../../../text/plural.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, condition, kubectl, type NextStep } from '../diagnosis.ts'
import { isKind, type KindName, type Snapshot } from '../snapshot.ts'

/** The fields of a pod that an update may change, as far as findings name them. */
const mutableInPod = /^spec\.(\w+\[\d+\]\.image|tolerations|schedulingGates.*)$/
const namesListedMax = 5

/** Drops the value from a suspect that is a whole section, or a field to add. */
export const withoutValue = (suspect: Suspect): Suspect => ({ ...suspect, value: undefined })

export const namesOf = (snapshot: Snapshot, kind: KindName, namespace = ''): readonly string[] =>
  snapshot.names(kind, namespace)

/** Suggests the name that was probably meant, or else lists a few names. The text is empty or starts with a space. */
export function alternativesText(wanted: string, names: readonly string[], noun: string): Prose {
  const suggestion = suggestionText(wanted, names)
  if (suggestion || names.length === 0 || names.length > namesListedMax) return suggestion
  if (names.length === 1) return prose` The only ${noun} is ${code(names[0])}.`
  return prose` The existing ${plural(noun)} are ${proseList(names.map(code), namesListedMax)}.`
}

/** Suggests the name for which `wanted` is probably a typo. The text is empty or starts with a space. */
export function suggestionText(wanted: string, names: Iterable<string>): Prose {
  return didYouMean(nearestName(wanted, names))
}

/** Asks whether a similar name was meant. The question starts with a space, and is empty without a name. */
export const didYouMean = (name: string | undefined): Prose => (name ? prose` Did you mean ${code(name)}?` : '')

export const correctTypoText = (typo: string, name: string): Prose => prose`Change ${code(typo)} to ${code(name)}`

/** Introduces the command that lists a kind, when an object of that kind is missing. */
export const checkNameText = (kind: string): string =>
  `Compare the name with the existing ${plural(kind)}, or create the missing ${kind}`

/** By kind: the fields that the API server does not let an update change. */
const immutableFields = new Map([
  ['Deployment', /^spec\.selector/],
  ['ReplicaSet', /^spec\.selector/],
  ['DaemonSet', /^spec\.selector/],
  ['StatefulSet', /^spec\.(selector|volumeClaimTemplates|serviceName|podManagementPolicy)/],
  ['Job', /^spec/],
  ['Service', /^spec\.(clusterIP|loadBalancerClass)/],
  ['Secret', /^type$/],
  ['RoleBinding', /^roleRef/],
  ['ClusterRoleBinding', /^roleRef/],
  ['PersistentVolume', /^spec\.(nodeAffinity|volumeMode|hostPath|local|nfs|csi)/],
  ['PersistentVolumeClaim', /^spec/],
  ['StorageClass', /^(provisioner|parameters|reclaimPolicy|volumeBindingMode)/],
  ['RuntimeClass', /^handler/],
  ['PriorityClass', /^(value|preemptionPolicy)/],
  ['IngressClass', /^spec\.controller/],
  ['GatewayClass', /^spec\.controllerName/],
  ['ResourceClaim', /^spec/],
  ['ResourceClaimTemplate', /^spec/],
])
const mutableInBoundClaim = /^spec\.(resources\.requests|volumeAttributesClassName)/

const isBound = (object: ApiObject): boolean => fieldAt(object, ['status', 'phase']) === 'Bound'

function isImmutable(object: ApiObject, field: string): boolean {
  if (/^metadata\.(labels|annotations|finalizers)/.test(field)) return false
  if (/^metadata\.name(space)?$/.test(field)) return true
  if ((isKind(object, 'ConfigMap') || isKind(object, 'Secret')) && object.immutable) return true
  if (object.kind === 'Pod') return !mutableInPod.test(field)
  if (isBound(object) && mutableInBoundClaim.test(field)) return false
  return immutableFields.get(object.kind)?.test(field) ?? false
}

const shortNouns = new Map([
  ['Pod', 'pod'],
  ['PersistentVolumeClaim', 'claim'],
])

const nounOf = ({ kind }: ApiObject): string => shortNouns.get(kind) ?? kind

/** Says how to replace an object with its edited file. Deleting a bound claim or its volume can delete the data. */
function replacementText(object: ApiObject): Prose {
  if (isKind(object, 'PersistentVolume') && object.spec?.persistentVolumeReclaimPolicy !== 'Retain')
    return 'Before you replace the PersistentVolume, set its reclaim policy to `Retain`. Otherwise, its data can be deleted'
  if (object.kind === 'PersistentVolumeClaim' && isBound(object))
    return 'Then apply the file with another name, and move the data to the new claim. Deleting the old claim can delete its data'
  if (isKind(object, 'StatefulSet') && object.spec?.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete')
    return 'Then delete the StatefulSet with `--cascade=orphan`, which keeps its claims, and apply the file'
  return `Then delete the ${nounOf(object)} and apply the file`
}

/** Says how to make `change` to an immutable field. */
function recreationText(object: ApiObject, change: Prose): Prose {
  return prose`${change}. To change the ${nounOf(object)}, save its YAML to a file and edit the file. ${replacementText(object)}`
}

/** Advises deleting a StatefulSet's pod if it would come back with a newer template. */
export function outdatedPodStep({ metadata }: ApiObject, snapshot: Snapshot): NextStep | undefined {
  const { name, namespace, labels, ownerReferences } = metadata
  const owner = ownerReferences?.find(({ controller }) => controller)
  const set = owner?.kind === 'StatefulSet' ? snapshot.get('StatefulSet', owner.name, namespace) : undefined
  const revision = labels?.['controller-revision-hash']
  if (!set?.status?.updateRevision || !revision || revision === set.status.updateRevision) return undefined
  const isHeld = Number(name.split('-').at(-1)) < (set.spec?.updateStrategy?.rollingUpdate?.partition ?? 0)
  if (isHeld && revision === set.status.currentRevision) return undefined
  return {
    type: 'repair',
    purpose: 'The StatefulSet has a newer template, but its rollout is waiting for this pod. Delete the pod',
    command: buildCommand('kubectl delete pod', [name], { '-n': namespace }),
  }
}

/** Redirects the fix to the object's controller, which would undo an edit or lose it with the object. */
function controlledStep(object: ApiObject, purpose: Prose, snapshot: Snapshot): NextStep | undefined {
  const owner = object.metadata.ownerReferences?.find(({ controller }) => controller)
  if (!owner) return undefined
  if (owner.kind === 'Node')
    return {
      purpose: prose`${purpose}. Make the change in the static pod's manifest`,
      command: buildCommand('ls', ['/etc/kubernetes/manifests'], {}, { node: owner.name }),
    }
  return (
    outdatedPodStep(object, snapshot) ??
    kubectl(
      'get',
      object,
      prose`${purpose}. Make the change in the ${owner.kind} that manages this ${nounOf(object)}`,
      {
        '-o': 'yaml',
      },
    )
  )
}

/**
 * Says how to change a suspect so that the change is accepted and takes effect. If the suspect's object is missing, the
 * step describes `shown`.
 */
export function fixStep(
  { target, field = '' }: Suspect,
  purpose: Prose,
  shown: ApiObject,
  snapshot: Snapshot,
): NextStep {
  const object = 'kind' in target && snapshot.find(target)
  if (!object) return kubectl('describe', shown, purpose)
  const controlled = controlledStep(object, purpose, snapshot)
  if (controlled) return controlled
  if (isImmutable(object, field)) return kubectl('get', object, recreationText(object, purpose), { '-o': 'yaml' })
  // A StatefulSet's rollout waits for a pod that is not ready.
  const isBlocked =
    object.kind === 'StatefulSet' &&
    shown.metadata.ownerReferences?.[0]?.uid === object.metadata.uid &&
    !condition(shown, 'Ready', 'True')
  return kubectl('edit', object, isBlocked ? prose`${purpose}. Then delete pod ${code(shown.metadata.name)}` : purpose)
}
