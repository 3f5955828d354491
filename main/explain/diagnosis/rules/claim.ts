import type { Suspect } from '../../../../preload/contract/finding.ts'
import { betaStorageClassAnnotation, storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import {
  namedObstaclesOf,
  noProvisioner,
  obstaclesOf,
  selectedNodeAnnotation,
  type Obstacle,
} from '../../../api/kinds/core/volume/volume-match.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { fieldAt, parsePath, pathText } from '../../objects/field-path.ts'
import {
  causedBy,
  code,
  eventEvidence,
  evidence,
  kubectl,
  listStep,
  reportText,
  type Context,
  type Finding,
  type RuleResult,
} from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { alternativesText, fixStep, namesOf, suggestionText } from './advice.ts'
import { amountOf, amountText, quantityText } from './pod-resources.ts'
import { failureOf } from './failures.ts'
import { lastErrorText, lastWarning } from './last-error.ts'
import { innermostError, lacksNodeIn } from './failure-messages.ts'
import {
  betaDefaultClassAnnotation,
  defaultClassAnnotation,
  isDefaultClass,
} from '../../../api/kinds/storage/storage-class.ts'
import { joined, prose, type Prose } from '../../../text/marked-text.ts'

type Claim = Stored<'PersistentVolumeClaim'>
type Volume = Stored<'PersistentVolume'>
type Advice = Pick<Finding, 'cause' | 'suspects' | 'next'>

const compareVolumes = listStep('pv', '', "Compare the claim with each volume's class, size and access modes")

/** Lists the suspects for a claim's field. The StatefulSet's template comes first if the value came from there. */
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

function recreate(claim: Claim, cause: Prose, field: string, fix: Prose, snapshot: Snapshot): Advice {
  const suspects = claimFields(claim, field, snapshot)
  const next = fixStep(suspects[0], fix, claim, snapshot)
  // A StatefulSet keeps using a claim that exists.
  const purpose = suspects.length > 1 ? prose`${next.purpose}. Delete the old claim too` : next.purpose
  return { cause, suspects, next: { ...next, purpose } }
}

interface Difference {
  /** Completes a sentence that starts with the volume. */
  readonly text: Prose
  readonly claimField: string
  readonly volumeField: string
}

/** Describes each check of the volume binder that the volume fails. */
function differences(claim: Claim, volume: Volume): Difference[] {
  const { spec: wanted, metadata } = claim
  const { spec } = volume
  const classText = (name: string): Prose => (name ? prose`class ${code(name)}` : 'no class')
  const mode = wanted?.accessModes?.find((each) => !spec?.accessModes?.includes(each))
  const holder = spec?.claimRef
  const differs = (text: Prose, claimField: string, volumeField = claimField): Difference => ({
    text,
    claimField,
    volumeField,
  })
  const texts: Partial<Record<Obstacle, Difference>> = {
    class: differs(
      prose`has ${classText(storageClassOf(volume))}, but the claim has ${classText(storageClassOf(claim))}`,
      classField(claim),
      classField(volume),
    ),
    size: differs(
      prose`has only ${amountText('storage', spec?.capacity?.['storage'])}, but the claim requests ${quantityText('storage', wanted?.resources?.requests?.['storage'])}`,
      'spec.resources.requests.storage',
      'spec.capacity.storage',
    ),
    accessModes: differs(prose`does not offer access mode ${code(mode)}, which the claim requests`, 'spec.accessModes'),
    volumeMode: differs(
      prose`has volume mode ${code(spec?.volumeMode)}, which differs from the claim's`,
      'spec.volumeMode',
    ),
    attributes: differs('has a different VolumeAttributesClass from the claim', 'spec.volumeAttributesClassName'),
    selector: differs(
      "does not have the labels that the claim's selector requires",
      'spec.selector',
      'metadata.labels',
    ),
    claimed: differs(
      prose`is reserved for ${holder?.name === metadata.name ? 'an earlier claim with the same name,' : 'claim'} ${code(`${holder?.namespace}/${holder?.name}`)}`,
      '',
      'spec.claimRef',
    ),
    deleting: differs('is being deleted', '', 'metadata.deletionTimestamp'),
  }
  const obstacles: readonly string[] = (wanted?.volumeName ? namedObstaclesOf : obstaclesOf)(volume, claim)
  return Object.entries(texts).flatMap(([obstacle, difference]) => (obstacles.includes(obstacle) ? difference : []))
}

/** Returns the field that sets the class. The beta annotation wins over `storageClassName`. */
const classField = ({ metadata }: Claim | Volume): string =>
  metadata.annotations?.[betaStorageClassAnnotation] === undefined
    ? 'spec.storageClassName'
    : pathText(['metadata', 'annotations', betaStorageClassAnnotation])

/**
 * Checks whether a client set the class. The managed fields and the last applied configuration hold only what clients
 * sent.
 */
const namesClass = ({ metadata }: Claim): boolean => JSON.stringify(metadata).includes('storageClassName')

function hasDefaultedClass(claim: Claim, snapshot: Snapshot): boolean {
  const storageClass = snapshot.get('StorageClass', storageClassOf(claim))
  return !!storageClass && isDefaultClass(storageClass) && !namesClass(claim)
}

/**
 * Explains why the closest volume does not match an unbound claim. Returns undefined if a volume matches, or none is
 * close.
 */
export function nearestVolume(
  claim: Claim,
  snapshot: Snapshot,
  volumes = snapshot.list('PersistentVolume'),
): Advice | undefined {
  const { volumeName } = claim.spec ?? {}
  // A volume of another class is less likely to be meant for the claim, and may hold other data.
  const isForeign = (volume: Volume): number => Number(storageClassOf(volume) !== storageClassOf(claim))
  const [nearest] = volumes
    .filter(({ metadata, status }) => (volumeName ? metadata.name === volumeName : status?.phase !== 'Bound'))
    .map((volume) => ({ volume, found: differences(claim, volume) }))
    .sort((a, b) => a.found.length - b.found.length || isForeign(a.volume) - isForeign(b.volume))
  const first = nearest?.found[0]
  if (!first || (!volumeName && nearest.found.length > 2)) return undefined
  const { volume, found } = nearest
  const name = code(volume.metadata.name)
  const opening = volumeName
    ? prose`${titleOf(claim)} cannot be bound, because PersistentVolume ${name}`
    : prose`No available PersistentVolume matches ${titleOf(claim)}. The closest match, ${name},`
  const isClass = first.claimField === classField(claim)
  const defaulted =
    isClass && hasDefaultedClass(claim, snapshot)
      ? ' A claim that sets no `storageClassName` gets the default class.'
      : ''
  const cause = prose`${opening} ${joined(
    found.map(({ text }) => text),
    '. The volume also ',
  )}.${defaulted}`
  const otherEnd = fieldOf(volume, first.volumeField)
  if (!first.claimField) return { cause, suspects: [otherEnd], next: compareVolumes }
  const fix = isClass
    ? prose`Set ${code('storageClassName')} to ${code(storageClassOf(volume) || '""')}`
    : prose`Make the claim match volume ${name}`
  const advice = recreate(claim, cause, first.claimField, fix, snapshot)
  return { ...advice, suspects: [...(advice.suspects ?? []), otherEnd] }
}

/** Explains a claim that has no provisioner and no similar volume. */
export function unprovisionable(claim: Claim, snapshot: Snapshot): Advice | undefined {
  const className = storageClassOf(claim)
  const provisioner = snapshot.get('StorageClass', className)?.provisioner ?? noProvisioner
  if (provisioner !== noProvisioner || !snapshot.knows('StorageClass') || !snapshot.knows('PersistentVolume'))
    return undefined
  const volumes = snapshot.list('PersistentVolume').filter((volume) => storageClassOf(volume) === className)
  // A volume that matches is only on another node than the pod.
  if (volumes.some((volume) => obstaclesOf(volume, claim).length === 0)) return undefined
  const taken = volumes.find(({ status }) => status?.phase === 'Bound')
  const holder = taken
    ? prose` ${titleOf(taken)} is bound to claim ${code(taken.spec?.claimRef?.name)}, and a volume can be bound to only one claim.`
    : ''
  return {
    cause: prose`No available PersistentVolume matches ${titleOf(claim)}, and the claim has no provisioner to create one.${holder}`,
    suspects: claimFields(claim, classField(claim), snapshot),
    next: listStep('pv', '', 'Create a PersistentVolume for the claim, or use a StorageClass that has a provisioner'),
  }
}

const unsupported = {
  'access-mode': ["the claim's access modes", 'spec.accessModes'],
  'volume-mode': ['block volumes', 'spec.volumeMode'],
} as const

/**
 * Compares a claim with the volumes that its selector matches. Removing the selector is no fix: the claim would get a
 * new, empty volume.
 */
function selectedVolume(claim: Claim, snapshot: Snapshot): Advice | undefined {
  if (!claim.spec?.selector) return undefined
  const labelled = snapshot.list('PersistentVolume').filter((each) => !obstaclesOf(each, claim).includes('selector'))
  return nearestVolume(claim, snapshot, labelled)
}

function notProvisioned(claim: Claim, storageClass: Stored<'StorageClass'>, snapshot: Snapshot): Advice {
  const provisioner = prose`Provisioner ${code(storageClass.provisioner)}`
  const failed = prose`${provisioner} failed to create a volume for ${titleOf(claim)}`
  const { reason } = failureOf({ object: claim, snapshot }, 'provisioning') ?? {}
  const next = kubectl('describe', claim, "Read the claim's provisioning events")
  const warning = lastWarning(claim, snapshot)
  const error = lastErrorText(innermostError(warning))
  if (lacksNodeIn(warning) && storageClass.volumeBindingMode !== 'WaitForFirstConsumer') {
    const suspect = fieldOf(storageClass, 'volumeBindingMode')
    return {
      cause: prose`${titleOf(claim)} gets no volume, because ${titleOf(storageClass)} does not wait until a pod is scheduled. ${provisioner} needs to know the pod's node before it can create the volume.`,
      suspects: [suspect],
      next: fixStep(suspect, 'Set `volumeBindingMode` to `WaitForFirstConsumer`', claim, snapshot),
    }
  }
  if (reason === 'selector')
    return {
      cause: prose`No available PersistentVolume matches the selector of ${titleOf(claim)}. ${provisioner} does not create volumes for claims that have a selector.`,
      suspects: claimFields(claim, 'spec.selector', snapshot),
      next: listStep('pv', '', 'Compare the selector with the labels of the volumes', { '--show-labels': true }),
    }
  if (reason === 'other') return { cause: prose`${failed}.${error}`, next }
  if (reason === 'capacity') {
    const cause = prose`${failed}, because it does not have enough capacity.`
    return recreate(claim, cause, 'spec.resources.requests.storage', 'Request less storage', snapshot)
  }
  if (reason) {
    const [feature, field] = unsupported[reason]
    const cause = prose`${failed}, because it does not support ${feature}.`
    return recreate(claim, cause, field, 'Request a mode that the provisioner supports', snapshot)
  }
  const others = snapshot.list('StorageClass').map((each) => each.provisioner)
  const near = suggestionText(storageClass.provisioner, others)
  return {
    cause: prose`${provisioner} has not created a volume for ${titleOf(claim)}.${near}`,
    suspects: [fieldOf(storageClass, 'provisioner')],
    next,
  }
}

/**
 * Blames a second default class, if that gave the claim its class. Of several default classes, admission picks the
 * newest.
 */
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
  if (!own || !other || !isNewest || namesClass(claim)) return advice
  const key =
    own.metadata.annotations?.[defaultClassAnnotation] === 'true' ? defaultClassAnnotation : betaDefaultClassAnnotation
  const why = prose`StorageClasses ${code(own.metadata.name)} and ${code(other.metadata.name)} are both marked as the default, so a claim without a class gets the newer one, ${code(own.metadata.name)}.`
  return {
    cause: advice ? prose`${why} ${advice.cause}` : why,
    suspects: [fieldOf(own, ['metadata', 'annotations', key]), ...(advice?.suspects ?? [])],
    next: kubectl('edit', own, 'Mark only one StorageClass as the default. Then delete the claim and create it again'),
  }
}

/** A driver has expanded a volume within this time, or has said why not. */
const expansionSeconds = 60

function notExpanded(claim: Claim, snapshot: Snapshot): Finding | undefined {
  const [wanted, actual] = [claim.spec?.resources?.requests?.['storage'], claim.status?.capacity?.['storage']]
  if (wanted === actual || amountOf('storage', wanted) <= amountOf('storage', actual)) return undefined
  const [event] = snapshot.events(claim, /Resiz|Expand/)
  if (event?.type !== 'Warning' || snapshot.secondsSince(event.firstTimestamp ?? event.eventTime) < expansionSeconds)
    return undefined
  return {
    code: 'resize',
    reason: event.reason ?? '',
    warning: true,
    cause: prose`${titleOf(claim)} requests ${amountText('storage', wanted)}, but its volume still has ${quantityText('storage', actual)}${reportText(event)}`,
    suspects: [fieldOf(claim, 'spec.resources.requests.storage')],
    evidence: eventEvidence(event),
    next: kubectl('describe', claim, "Check that the driver of the claim's StorageClass can expand volumes"),
  }
}

/**
 * Reports a pod whose `nodeName` blocks its claim. With `WaitForFirstConsumer`, a claim waits for the scheduler to
 * choose a node.
 */
export function bypassedScheduler(
  pod: Stored<'Pod'>,
  claims: readonly Claim[],
  snapshot: Snapshot,
): Finding | undefined {
  if (!pod.spec?.nodeName || snapshot.secondsSince(pod.metadata.creationTimestamp) < 15) return undefined
  const claim = claims.find((each) => awaitsConsumer(each, snapshot))
  if (!claim) return undefined
  const suspect = podField(pod, 'spec.nodeName', snapshot)
  return {
    code: 'claim-pending',
    reason: 'Claim pending',
    cause: prose`${titleOf(claim)} gets no volume, because the pod's ${code('nodeName')} bypasses the scheduler. The claim's StorageClass has ${code('volumeBindingMode: WaitForFirstConsumer')}, so the claim waits until the scheduler places a pod.`,
    suspects: [suspect],
    evidence: eventEvidence(snapshot.events(claim, /^WaitFor/)[0]),
    next: fixStep(suspect, 'Replace `nodeName` with a `nodeSelector`', pod, snapshot),
  }
}

function awaitsConsumer(claim: Claim, snapshot: Snapshot): boolean {
  if (claim.spec?.volumeName || claim.metadata.annotations?.[selectedNodeAnnotation] !== undefined) return false
  return snapshot.get('StorageClass', storageClassOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer'
}

export function diagnoseClaim(claim: Claim, context: Context): RuleResult {
  const { snapshot } = context
  const { phase = 'Pending' } = claim.status ?? {}
  if (phase === 'Bound') return notExpanded(claim, snapshot)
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
    const near = suggestionText(volumeName, namesOf(snapshot, 'PersistentVolume'))
    const cause = prose`${titleOf(claim)} refers to PersistentVolume ${code(volumeName)}, which does not exist.${near}`
    return finding({ cause, suspects: claimFields(claim, 'spec.volumeName', snapshot), next: compareVolumes })
  }
  if (className && volumes.length === 0 && snapshot.lacks('StorageClass', className)) {
    const ofVolumes = snapshot.list('PersistentVolume').flatMap((volume) => storageClassOf(volume) || [])
    const choices = alternativesText(
      className,
      [...new Set([...namesOf(snapshot, 'StorageClass'), ...ofVolumes])],
      'class',
    )
    const local = snapshot.list('StorageClass').find(({ provisioner }) => provisioner === 'rancher.io/local-path')
    const ofK3s =
      className === 'local-path' &&
      local &&
      prose` That is the default class of k3d and k3s. In this cluster, the class with the same provisioner is ${code(local.metadata.name)}.`
    return finding({
      cause: prose`${titleOf(claim)} requests StorageClass ${code(className)}, which does not exist.${ofK3s || choices}`,
      suspects: claimFields(claim, classField(claim), snapshot),
      next: listStep('storageclasses', '', 'Create the StorageClass, or recreate the claim with an existing class'),
    })
  }
  const storageClass = snapshot.get('StorageClass', className)
  if (awaitsConsumer(claim, snapshot)) return undefined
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
      cause: prose`${titleOf(claim)} is not bound. Orrery cannot read the PersistentVolumes or the StorageClasses, so only the claim's events can show why.`,
      next: kubectl('describe', claim, "Read the claim's events"),
    })
  if (!volumeName && storageClass && storageClass.provisioner !== noProvisioner)
    return finding(selectedVolume(claim, snapshot) ?? notProvisioned(claim, storageClass, snapshot))
  return finding(
    nearestVolume(claim, snapshot) ??
      (volumeName ? undefined : unprovisionable(claim, snapshot)) ?? {
        cause: volumeName
          ? prose`PersistentVolume ${code(volumeName)} is already bound, or does not match ${titleOf(claim)}.`
          : prose`No available PersistentVolume matches ${titleOf(claim)}, and the claim has no provisioner to create one.`,
        suspects: claimFields(claim, volumeName ? 'spec.volumeName' : classField(claim), snapshot),
        next: compareVolumes,
      },
  )
}
