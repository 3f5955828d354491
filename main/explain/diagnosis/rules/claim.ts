import type { Suspect } from '../../../../preload/contract/finding.ts'
import { betaStorageClassAnnotation, storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import { namedObstaclesOf, obstaclesOf, type Obstacle } from '../../../api/kinds/core/volume/volume-match.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { fieldAt, parsePath, pathText } from '../../objects/field-path.ts'
import {
  causedBy,
  code,
  eventEvidence,
  evidence,
  kubectl,
  listStep,
  type Context,
  type Finding,
  type RuleResult,
} from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { alternativesText, fixStep, namesOf, nearestText } from './advice.ts'
import { failureOf } from './failures.ts'
import { lastErrorText, lastWarning } from './last-error.ts'
import { innermostError } from './failure-messages.ts'
import {
  betaDefaultClassAnnotation,
  defaultClassAnnotation,
  isDefaultClass,
} from '../../../api/kinds/storage/storage-class.ts'

type Claim = Stored<'PersistentVolumeClaim'>
type Volume = Stored<'PersistentVolume'>
type Advice = Pick<Finding, 'cause' | 'suspects' | 'next'>

const compareVolumes = listStep('pv', '', 'Compare with the class, size and access modes of the volumes')

/** A claim's field, in the StatefulSet's template if the value came from there. The claim then comes second. */
function claimFields(claim: Claim, field: string, snapshot: Snapshot): [Suspect, ...Suspect[]] {
  const path = parsePath(field)
  const own = fieldOf(claim, path)
  const stem = claim.metadata.name.replace(/-\d+$/, '')
  for (const set of snapshot.list('StatefulSet', claim.metadata.namespace))
    for (const [index, template] of (set.spec?.volumeClaimTemplates ?? []).entries()) {
      const isSource = `${template.metadata.name}-${set.metadata.name}` === stem
      if (isSource && jsonEqual(fieldAt(template, path), fieldAt(claim, path)))
        return [fieldOf(set, ['spec', 'volumeClaimTemplates', index, ...path]), own]
    }
  return [own]
}

function recreate(claim: Claim, cause: string, field: string, fix: string, snapshot: Snapshot): Advice {
  const suspects = claimFields(claim, field, snapshot)
  const next = fixStep(suspects[0], fix, claim, snapshot)
  // A StatefulSet keeps using a claim that exists.
  const purpose = suspects.length > 1 ? `${next.purpose}, and delete the claim` : next.purpose
  return { cause, suspects, next: { ...next, purpose } }
}

interface Difference {
  /** Completes "The volume". */
  readonly text: string
  readonly claimField: string
  readonly volumeField: string
}

/** Words what the binder's own checks find. */
function differences(claim: Claim, volume: Volume): Difference[] {
  const { spec: wanted, metadata } = claim
  const { spec } = volume
  const classText = (name: string): string => (name ? `class ${code(name)}` : 'no class')
  const mode = wanted?.accessModes?.find((each) => !spec?.accessModes?.includes(each))
  const holder = spec?.claimRef
  const texts: Partial<Record<Obstacle, readonly [text: string, claimField: string, volumeField?: string]>> = {
    class: [
      `has ${classText(storageClassOf(volume))}, and the claim has ${classText(storageClassOf(claim))}`,
      classField(claim),
      classField(volume),
    ],
    size: [
      `has ${code(spec?.capacity?.['storage'])}, and the claim requests ${code(wanted?.resources?.requests?.['storage'])}`,
      'spec.resources.requests.storage',
      'spec.capacity.storage',
    ],
    accessModes: [`lacks access mode ${code(mode)}`, 'spec.accessModes'],
    volumeMode: [`has volumeMode ${code(spec?.volumeMode)}`, 'spec.volumeMode'],
    attributes: ['has another VolumeAttributesClass', 'spec.volumeAttributesClassName'],
    selector: ["lacks the labels of the claim's selector", 'spec.selector', 'metadata.labels'],
    claimed: [
      `is reserved for ${holder?.name === metadata.name ? 'an earlier claim' : 'claim'} ${code(`${holder?.namespace}/${holder?.name}`)}`,
      '',
      'spec.claimRef',
    ],
    deleting: ['is being deleted', '', 'metadata.deletionTimestamp'],
  }
  const obstacles: readonly string[] = (wanted?.volumeName ? namedObstaclesOf : obstaclesOf)(volume, claim)
  return Object.entries(texts)
    .filter(([obstacle]) => obstacles.includes(obstacle))
    .map(([, [text, claimField, volumeField = claimField]]) => ({ text, claimField, volumeField }))
}

/** The beta annotation wins over the field. */
const classField = ({ metadata }: Claim | Volume): string =>
  metadata.annotations?.[betaStorageClassAnnotation] === undefined
    ? 'spec.storageClassName'
    : pathText(['metadata', 'annotations', betaStorageClassAnnotation])

/** Why the volume that comes closest does not match an unbound claim. Undefined if one matches, or none is close. */
export function nearestVolume(claim: Claim, snapshot: Snapshot): Advice | undefined {
  const { volumeName } = claim.spec ?? {}
  const [nearest] = snapshot
    .list('PersistentVolume')
    .filter(({ metadata, status }) => (volumeName ? metadata.name === volumeName : status?.phase !== 'Bound'))
    .map((volume) => ({ volume, found: differences(claim, volume) }))
    .sort((a, b) => a.found.length - b.found.length)
  const first = nearest?.found[0]
  if (!first || (!volumeName && nearest.found.length > 2)) return undefined
  const { volume, found } = nearest
  const name = code(volume.metadata.name)
  const opening = volumeName
    ? `PersistentVolume ${name} does not satisfy the claim. It`
    : `No available PersistentVolume matches the claim. The nearest, ${name},`
  const cause = `${opening} ${found.map(({ text }) => text).join('; it ')}.`
  const farEnd = fieldOf(volume, first.volumeField)
  if (!first.claimField) return { cause, suspects: [farEnd], next: compareVolumes }
  const advice = recreate(claim, cause, first.claimField, 'Request what the volume has', snapshot)
  return { ...advice, suspects: [...(advice.suspects ?? []), farEnd] }
}

const unsupported = {
  'access-mode': ['its access modes', 'spec.accessModes'],
  'volume-mode': ['block volumes', 'spec.volumeMode'],
  selector: ['a selector', 'spec.selector'],
} as const

function notProvisioned(claim: Claim, storageClass: Stored<'StorageClass'>, snapshot: Snapshot): Advice {
  const provisioner = `Provisioner ${code(storageClass.provisioner)}`
  const { reason } = failureOf({ object: claim, snapshot }, 'provisioning') ?? {}
  const next = kubectl('describe', claim, 'Read the provisioning events')
  const error = lastErrorText(innermostError(lastWarning(claim, snapshot)))
  if (reason === 'other') return { cause: `${provisioner} failed to create the volume.${error}`, next }
  if (reason === 'capacity') {
    const cause = `${provisioner} failed to create the volume: it lacks the capacity.`
    return recreate(claim, cause, 'spec.resources.requests.storage', 'Request less', snapshot)
  }
  if (reason) {
    const [feature, field] = unsupported[reason]
    const cause = `${provisioner} failed to create the volume: it does not support ${feature}.`
    return recreate(claim, cause, field, 'Request what the provisioner supports', snapshot)
  }
  const others = snapshot.list('StorageClass').map((each) => each.provisioner)
  const near = nearestText(storageClass.provisioner, others, 'provisioner')
  return {
    cause: `${provisioner} has not created the volume.${near}`,
    suspects: [fieldOf(storageClass, 'provisioner')],
    next,
  }
}

/** Of several default classes, admission gives a claim the newest. */
export function withDefaultClass<A extends Advice | undefined>(
  advice: A,
  claim: Claim,
  snapshot: Snapshot,
): A | Advice {
  const defaults = snapshot.list('StorageClass').filter(isDefaultClass)
  const own = defaults.find(({ metadata }) => metadata.name === storageClassOf(claim))
  const other = defaults.find((each) => each !== own)
  const isNewest = defaults.every(
    ({ metadata }) => (metadata.creationTimestamp ?? '') <= (own?.metadata.creationTimestamp ?? ''),
  )
  // The managed fields and the last applied configuration have only what a client sent.
  if (!own || !other || !isNewest || JSON.stringify(claim.metadata).includes('storageClassName')) return advice
  const key =
    own.metadata.annotations?.[defaultClassAnnotation] === 'true' ? defaultClassAnnotation : betaDefaultClassAnnotation
  const why = `StorageClass ${code(own.metadata.name)} is a default class as well as ${code(other.metadata.name)}, and a claim that names none gets the newer.`
  return {
    cause: advice ? `${why} ${advice.cause}` : why,
    suspects: [fieldOf(own, ['metadata', 'annotations', key]), ...(advice?.suspects ?? [])],
    next: kubectl('edit', own, 'Keep one default class, then delete and recreate the claim'),
  }
}

export function diagnoseClaim(claim: Claim, context: Context): RuleResult {
  const { snapshot } = context
  const { phase = 'Pending' } = claim.status ?? {}
  if (phase === 'Bound') return undefined
  const className = storageClassOf(claim)
  const { volumeName, accessModes = [], resources } = claim.spec ?? {}
  const [event] = snapshot.events(claim, /Failed|Mismatch|Lost|Misbound/)
  const volumes = snapshot.list('PersistentVolume').filter((volume) => storageClassOf(volume) === className)
  const finding = (advice: Advice): Finding => ({
    code: phase === 'Pending' ? 'claim-pending' : 'claim-lost',
    reason: `Claim ${phase.toLowerCase()}`,
    evidence: [
      ...evidence(
        'Request',
        `${resources?.requests?.['storage']}, ${accessModes.join(', ')}, class ${className || 'none'}`,
      ),
      ...eventEvidence(event),
      ...volumes
        .slice(0, 3)
        .flatMap(({ metadata, spec, status }) =>
          evidence(
            `Volume ${metadata.name}`,
            `${spec?.capacity?.['storage']}, ${spec?.accessModes?.join(', ')}, ${status?.phase}`,
          ),
        ),
    ],
    ...(volumeName ? advice : withDefaultClass(advice, claim, snapshot)),
  })
  if (volumeName && snapshot.lacks('PersistentVolume', volumeName)) {
    const near = nearestText(volumeName, namesOf(snapshot, 'PersistentVolume'))
    const cause = `The claim names PersistentVolume ${code(volumeName)}, which does not exist.${near}`
    return finding({ cause, suspects: claimFields(claim, 'spec.volumeName', snapshot), next: compareVolumes })
  }
  if (className && volumes.length === 0 && snapshot.lacks('StorageClass', className)) {
    const ofVolumes = snapshot.list('PersistentVolume').flatMap((volume) => storageClassOf(volume) || [])
    const choices = alternativesText(
      className,
      [...new Set([...namesOf(snapshot, 'StorageClass'), ...ofVolumes])],
      'class',
    )
    return finding({
      cause: `The claim requests StorageClass ${code(className)}, which does not exist.${choices}`,
      suspects: claimFields(claim, classField(claim), snapshot),
      next: listStep('storageclasses', '', 'Create the class, or recreate the claim with one of these'),
    })
  }
  const storageClass = snapshot.get('StorageClass', className)
  const hasConsumer = claim.metadata.annotations?.['volume.kubernetes.io/selected-node'] !== undefined
  if (!volumeName && storageClass?.volumeBindingMode === 'WaitForFirstConsumer' && !hasConsumer) return undefined
  if (!event && (!snapshot.knows('StorageClass') || snapshot.secondsSince(claim.metadata.creationTimestamp) < 30))
    return undefined
  const stopped = causedBy(
    context,
    [snapshot.get('Lease', 'kube-controller-manager', 'kube-system')],
    'The claim is not bound.',
  )
  if (stopped) return stopped
  if (!snapshot.knows('StorageClass') || !snapshot.knows('PersistentVolume'))
    return finding({
      cause: 'The claim is not bound. Volumes or StorageClasses cannot be read, so only its events can say why.',
      next: kubectl('describe', claim, 'Read its events'),
    })
  if (!volumeName && storageClass && storageClass.provisioner !== 'kubernetes.io/no-provisioner')
    return finding(notProvisioned(claim, storageClass, snapshot))
  return finding(
    nearestVolume(claim, snapshot) ?? {
      cause: volumeName
        ? `PersistentVolume ${code(volumeName)} is already bound or does not satisfy the claim.`
        : 'No available PersistentVolume matches the claim, and it has no provisioner to create one.',
      suspects: claimFields(claim, volumeName ? 'spec.volumeName' : classField(claim), snapshot),
      next: compareVolumes,
    },
  )
}
