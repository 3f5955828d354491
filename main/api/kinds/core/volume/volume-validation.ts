/** Validation of a pod's volumes. The sources shared with PersistentVolumes are in volume-source-validation.ts. */
import type { PersistentVolumeClaimTemplate, Volume } from '../../../generated/types.ts'
import {
  fieldDuplicate,
  fieldForbidden,
  fieldInvalid,
  fieldNotSupported,
  fieldRequired,
} from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isDns1123Label, isDns1123Subdomain } from '../../../machinery/names.ts'
import { bytesOf } from '../../../machinery/quantity.ts'
import { descendingPathErrors } from '../fields/path-validation.ts'
import { claimSpecErrors } from './persistent-volume-claim-validation.ts'
import { projectedErrors } from './projected-volume-validation.ts'
import { templateMetadataErrors } from '../pod-template/template-metadata-validation.ts'
import { volumeSourcesOf } from './volume-defaults.ts'
import { downwardErrors, itemErrors, modeErrors } from './volume-file-validation.ts'
import { csiDriverNameErrors, sourceErrors } from './volume-source-validation.ts'

/**
 * The volumes' owner. A pod's name determines its ephemeral claims' names, and only a pod requires an image volume's
 * reference.
 */
export interface VolumesOwner {
  readonly podName?: string | undefined
  readonly isPod?: boolean
}

/** Validates volumes, and adds the valid ones to `valid` by name. Only those can be mounted. */
export function volumesErrors(
  volumes: readonly Volume[] | undefined,
  owner: VolumesOwner,
  valid: Map<string, Volume>,
  path: FieldPath,
): FieldError[] {
  if (!volumes) return []
  const errors: FieldError[] = []
  const made = new Set(
    owner.podName
      ? volumes.filter((volume) => volume.ephemeral).map((volume) => `${owner.podName}-${volume.name}`)
      : [],
  )
  for (const [index, volume] of volumes.entries()) {
    const at = path.index(index)
    const own = volumeErrors(volume, owner, at)
    if (!volume.name) own.push(fieldRequired(at.child('name')))
    else
      for (const message of isDns1123Label(volume.name)) own.push(fieldInvalid(at.child('name'), volume.name, message))
    if (valid.has(volume.name)) own.push(fieldDuplicate(at.child('name'), volume.name))
    if (own.length === 0) valid.set(volume.name, volume)
    errors.push(...own)
    const claim = volume.persistentVolumeClaim?.claimName
    if (claim !== undefined && made.has(claim))
      errors.push(
        fieldInvalid(
          at.child('persistentVolumeClaim', 'claimName'),
          claim,
          'must not reference a PVC that gets created for an ephemeral volume',
        ),
      )
  }
  return errors
}

/** Upstream's spelling of these paths in the error for a second source. */
const spelled: Readonly<Record<string, string>> = { downwardAPI: 'downwarAPI', cephfs: 'cephFS' }

function volumeErrors(volume: Volume, owner: VolumesOwner, at: FieldPath): FieldError[] {
  const [first, ...more] = volumeSourcesOf(volume)
  if (first === undefined) return [fieldRequired(at, 'must specify a volume type')]
  const errors = ownSources[first]?.(volume, at.child(first), owner, at) ?? sourceErrors(volume, first, volume.name, at)
  for (const source of more)
    errors.push(fieldForbidden(at.child(spelled[source] ?? source), 'may not specify more than 1 volume type'))
  return errors
}

const pullPolicies = ['Always', 'IfNotPresent', 'Never']

/** Validators for the sources that only pod volumes have. */
const ownSources: {
  readonly [source: string]: (volume: Volume, at: FieldPath, owner: VolumesOwner, volumePath: FieldPath) => FieldError[]
} = {
  emptyDir: ({ emptyDir }, at) =>
    emptyDir?.sizeLimit && bytesOf(emptyDir.sizeLimit) < 0
      ? [fieldForbidden(at.child('sizeLimit'), 'SizeLimit field must be a valid resource quantity')]
      : [],
  secret: ({ secret }, at) => [
    ...required(secret?.secretName, at.child('secretName')),
    ...modeErrors(secret?.defaultMode, at.child('defaultMode')),
    ...itemErrors(secret?.items, at.child('items')),
  ],
  configMap: ({ configMap }, at) => [
    ...required(configMap?.name, at.child('name')),
    ...modeErrors(configMap?.defaultMode, at.child('defaultMode')),
    ...itemErrors(configMap?.items, at.child('items')),
  ],
  persistentVolumeClaim: ({ persistentVolumeClaim }, at) =>
    required(persistentVolumeClaim?.claimName, at.child('claimName')),
  downwardAPI: ({ downwardAPI }, at) => [
    ...modeErrors(downwardAPI?.defaultMode, at.child('defaultMode')),
    ...(downwardAPI?.items ?? []).flatMap((file) => downwardErrors(file, at)),
  ],
  projected: ({ projected }, at) => [
    ...modeErrors(projected?.defaultMode, at.child('defaultMode')),
    ...projectedErrors(projected?.sources, at),
  ],
  gitRepo: ({ gitRepo }, at) => [
    ...required(gitRepo?.repository, at.child('repository')),
    ...descendingPathErrors(gitRepo?.directory ?? '', at.child('directory')),
  ],
  csi: ({ csi }, at) => {
    const secret = csi?.nodePublishSecretRef
    const named = secret?.name
      ? isDns1123Subdomain(secret.name).map((message) => fieldInvalid(at.child('name'), secret.name, message))
      : secret
        ? [fieldRequired(at.child('nodePublishSecretRef', 'name'))]
        : []
    return [...csiDriverNameErrors(csi?.driver ?? '', at.child('driver')), ...named]
  },
  ephemeral: ({ ephemeral, name }, at, { podName }, volumePath) => {
    const claimName = `${podName}-${name}`
    const named =
      podName && name
        ? isDns1123Subdomain(claimName).map((message) =>
            fieldInvalid(volumePath.child('name'), name, `PVC name ${JSON.stringify(claimName)}: ${message}`),
          )
        : []
    return [...claimTemplateErrors(ephemeral?.volumeClaimTemplate, at.child('volumeClaimTemplate')), ...named]
  },
  image: ({ image }, at, { isPod }) => {
    const policy = image?.pullPolicy
    return [
      ...(isPod ? required(image?.reference, at.child('reference')) : []),
      ...(policy
        ? pullPolicies.includes(policy)
          ? []
          : [fieldNotSupported(at.child('pullPolicy'), policy, pullPolicies)]
        : [fieldRequired(at.child('pullPolicy'))]),
    ]
  },
}

function required(value: unknown, at: FieldPath): FieldError[] {
  return value ? [] : [fieldRequired(at)]
}

/** Validates the claim template of an ephemeral volume. */
function claimTemplateErrors(template: PersistentVolumeClaimTemplate | undefined, at: FieldPath): FieldError[] {
  if (!template) return [fieldRequired(at)]
  return [
    ...templateMetadataErrors(template.metadata, at.child('metadata')),
    ...claimSpecErrors(template.spec ?? {}, at.child('spec')),
  ]
}
