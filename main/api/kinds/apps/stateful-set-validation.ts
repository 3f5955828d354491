import type { StatefulSet, StatefulSetSpec, Volume } from '../../generated/types.ts'
import {
  fieldForbidden,
  fieldInvalid,
  fieldNotSupported,
  fieldPath,
  fieldRequired,
} from '../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../machinery/field-error.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import { internalForm } from '../../machinery/internal-form.ts'
import { isDns1123Label } from '../../machinery/names.ts'
import {
  isZero,
  nonNegative,
  nonNegativeIntOrPercent,
  notMoreThan100Percent,
} from '../core/fields/number-validation.ts'
import { claimSpecErrors } from '../core/volume/persistent-volume-claim-validation.ts'
import {
  longRunningErrors,
  templateLabelAndAnnotationErrors,
  validatePodTemplate,
} from '../core/pod-template/pod-template-validation.ts'
import { selectedTemplateErrors } from './selector-validation.ts'

/** Immutable fields are validated only on create (`isNew`). */
export function validateStatefulSet(set: StatefulSet, isNew = true): FieldError[] {
  const spec = set.spec ?? { selector: {}, template: {} }
  const at = fieldPath('spec')
  const errors: FieldError[] = []
  if (!spec.podManagementPolicy) errors.push(fieldRequired(at.child('podManagementPolicy')))
  else if (spec.podManagementPolicy !== 'OrderedReady' && spec.podManagementPolicy !== 'Parallel')
    errors.push(
      fieldInvalid(at.child('podManagementPolicy'), spec.podManagementPolicy, "must be 'OrderedReady' or 'Parallel'"),
    )
  errors.push(...updateStrategyErrors(set))
  errors.push(...retentionErrors(set))
  if (isNew)
    for (const [index, claim] of (spec.volumeClaimTemplates ?? []).entries())
      errors.push(...claimSpecErrors(claim.spec ?? {}, at.child('volumeClaimTemplates').index(index).child('spec')))
  errors.push(
    ...nonNegative(spec.replicas ?? 0, at.child('replicas')),
    ...nonNegative(spec.minReadySeconds ?? 0, at.child('minReadySeconds')),
  )
  if (spec.ordinals) errors.push(...nonNegative(spec.ordinals.start ?? 0, at.child('ordinals.start')))
  if (isNew && spec.serviceName)
    for (const message of isDns1123Label(spec.serviceName))
      errors.push(fieldInvalid(at.child('serviceName'), spec.serviceName, message))
  errors.push(
    ...selectedTemplateErrors(spec, at, { empty: 'empty selector is invalid for statefulset', invalid: '' }, () =>
      templateErrors(spec, at.child('template')),
    ),
  )
  return [...errors, ...longRunningErrors(spec.template, at.child('template'), 'StatefulSet')]
}

/**
 * Validates the template as its pods will use it: with the volumeClaimTemplates as volumes, and without hostname and
 * subdomain. Upstream validates its metadata twice.
 */
function templateErrors({ template, volumeClaimTemplates = [] }: StatefulSetSpec, at: FieldPath): FieldError[] {
  const claims = [...new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''))].map((name): Volume => ({
    name,
    persistentVolumeClaim: { claimName: name },
  }))
  const { subdomain: _subdomain, hostname: _hostname, ...spec } = template.spec ?? { containers: [] }
  const volumes = [
    ...claims,
    ...(spec.volumes ?? []).filter((volume) => !claims.some((claim) => claim.name === volume.name)),
  ]
  return [
    ...validatePodTemplate({ ...template, spec: claims.length > 0 ? { ...spec, volumes } : spec }, at),
    ...templateLabelAndAnnotationErrors(template, at),
  ]
}

function updateStrategyErrors(set: StatefulSet): FieldError[] {
  const at = fieldPath('spec', 'updateStrategy')
  const { type, rollingUpdate } = set.spec?.updateStrategy ?? {}
  if (type === 'OnDelete')
    return rollingUpdate
      ? [fieldInvalid(at.child('rollingUpdate'), rollingUpdate, "only allowed for updateStrategy 'RollingUpdate'")]
      : []
  if (type !== 'RollingUpdate')
    return type
      ? [
          fieldInvalid(
            at,
            internalForm(set.spec?.updateStrategy, 'apps.StatefulSetUpdateStrategy'),
            "must be 'RollingUpdate' or 'OnDelete'",
          ),
        ]
      : [fieldRequired(at)]
  if (!rollingUpdate) return []
  const path = at.child('rollingUpdate')
  const errors = nonNegative(rollingUpdate.partition ?? 0, path.child('partition'))
  if (rollingUpdate.maxUnavailable !== undefined) {
    errors.push(...nonNegativeIntOrPercent(rollingUpdate.maxUnavailable, path.child('maxUnavailable')))
    if (isZero(rollingUpdate.maxUnavailable))
      errors.push(fieldInvalid(path.child('maxUnavailable'), rollingUpdate.maxUnavailable, 'cannot be 0'))
    errors.push(...notMoreThan100Percent(rollingUpdate.maxUnavailable, path.child('maxUnavailable')))
  }
  return errors
}

function retentionErrors(set: StatefulSet): FieldError[] {
  const policy = set.spec?.persistentVolumeClaimRetentionPolicy
  if (!policy) return []
  return (['whenDeleted', 'whenScaled'] as const).flatMap((field) => {
    const value = policy[field] ?? ''
    return value === 'Retain' || value === 'Delete'
      ? []
      : [
          fieldNotSupported(fieldPath('spec', 'persistentVolumeClaimRetentionPolicy', field), value, [
            'Retain',
            'Delete',
          ]),
        ]
  })
}

const mayChange = new Set([
  'replicas',
  'template',
  'updateStrategy',
  'persistentVolumeClaimRetentionPolicy',
  'ordinals',
  'minReadySeconds',
  'revisionHistoryLimit',
])

export function validateStatefulSetUpdate(set: StatefulSet, old: StatefulSet): FieldError[] {
  const errors = validateStatefulSet(set, false)
  const fixed = (spec: object | undefined) =>
    Object.fromEntries(Object.entries(spec ?? {}).filter(([field]) => !mayChange.has(field)))
  if (!decodedEqual(fixed(set.spec), fixed(old.spec))) {
    errors.push(
      fieldForbidden(
        fieldPath('spec'),
        "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
      ),
    )
  }
  return errors
}

export function validateStatefulSetStatusUpdate(set: StatefulSet, old: StatefulSet): FieldError[] {
  const status = set.status
  const at = fieldPath('status')
  const errors = (['observedGeneration', 'collisionCount'] as const).flatMap((field) =>
    nonNegative(status?.[field] ?? 0, at.child(field)),
  )
  for (const field of [
    'replicas',
    'readyReplicas',
    'currentReplicas',
    'updatedReplicas',
    'availableReplicas',
  ] as const) {
    errors.push(...nonNegative(status?.[field] ?? 0, at.child(field)))
    if (field !== 'replicas' && (status?.[field] ?? 0) > (status?.replicas ?? 0))
      errors.push(fieldInvalid(at.child(field), status?.[field] ?? 0, 'cannot be greater than status.replicas'))
  }
  if ((status?.availableReplicas ?? 0) > (status?.readyReplicas ?? 0))
    errors.push(
      fieldInvalid(
        at.child('availableReplicas'),
        status?.availableReplicas,
        'cannot be greater than status.readyReplicas',
      ),
    )
  if (old.status?.collisionCount !== undefined && (status?.collisionCount ?? -1) < old.status.collisionCount)
    errors.push(fieldInvalid(at.child('collisionCount'), status?.collisionCount ?? 0, 'cannot be decremented'))
  return errors
}
