/** Validation of pod updates, through the main resource and ephemeralcontainers. */
import type { Container, Pod, PodSpec, Toleration } from '../../../generated/types.ts'
import { emptyPath, fieldForbidden, fieldInvalid, fieldPath, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { decodedEqual, jsonEqual } from '../../../machinery/equality.ts'
import { internalForm } from '../../../machinery/internal-form.ts'
import { inclusiveRangeError } from '../../../machinery/names.ts'
import { isMirrorPod } from '../../../machinery/pod.ts'
import { unifiedDiff } from './pod-diff.ts'
import { validatePodMetadataAndSpec } from './pod-validation.ts'
import { validateTolerations } from './toleration-validation.ts'
import { imageSpaceErrors } from '../container/container-validation.ts'
import { podAnnotationUpdateErrors } from './annotation-validation.ts'
import { gatedPodErrors, withNodeAffinityOf } from './gated-pod-validation.ts'

const specPath = fieldPath('spec')
const int32Max = 2147483647
const noSpec: PodSpec = { containers: [] }

const updatable = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
]

/** A pod update can only change images and activeDeadlineSeconds, add tolerations and remove scheduling gates. */
export function validatePodUpdate(pod: Pod, old: Pod): FieldError[] {
  const errors = [...validatePodMetadataAndSpec(pod), ...podAnnotationUpdateErrors(pod, old)]
  const spec = pod.spec ?? noSpec
  const was = old.spec ?? noSpec
  // Fast path: most updates change only metadata.
  if (jsonEqual(spec, was)) return errors
  for (const field of ['containers', 'initContainers'] as const) {
    const list = imageErrors(spec[field], was[field], specPath.child(field))
    errors.push(...list)
    if ((spec[field]?.length ?? 0) !== (was[field]?.length ?? 0)) return errors
  }
  const deadline = deadlineErrors(spec, was)
  errors.push(...deadline)
  if (deadline.length > 0 && spec.activeDeadlineSeconds !== undefined) return errors
  errors.push(...tolerationErrors(spec.tolerations ?? [], was.tolerations ?? []), ...schedulingGateErrors(spec, was))
  if (was.schedulingGates?.length) errors.push(...gatedPodErrors(spec, was))
  const munged = withUpdatable(spec, was)
  if (!decodedEqual(munged, was))
    errors.push(
      fieldForbidden(
        specPath,
        `pod updates may not change fields other than ${updatable.join(',')}\n${unifiedDiff(internalForm(was, 'core.PodSpec'), internalForm(munged, 'core.PodSpec'))}`,
      ),
    )
  return errors
}

function imageErrors(
  containers: readonly Container[] | undefined,
  old: readonly Container[] | undefined,
  path: FieldPath,
): FieldError[] {
  if ((containers?.length ?? 0) !== (old?.length ?? 0))
    return [fieldForbidden(path, 'pod updates may not add or remove containers')]
  return (containers ?? []).flatMap((container, index) =>
    container.image
      ? imageSpaceErrors(container, path.index(index))
      : [fieldRequired(path.index(index).child('image'))],
  )
}

function deadlineErrors(spec: PodSpec, was: PodSpec): FieldError[] {
  const at = specPath.child('activeDeadlineSeconds')
  const [is, before] = [spec.activeDeadlineSeconds, was.activeDeadlineSeconds]
  if (is === undefined)
    return before === undefined ? [] : [fieldInvalid(at, null, 'must not update from a positive integer to nil value')]
  if (is < 0 || is > int32Max) return [fieldInvalid(at, is, inclusiveRangeError(0, int32Max))]
  return before !== undefined && before < is
    ? [fieldInvalid(at, is, 'must be less than or equal to previous value')]
    : []
}

function tolerationErrors(tolerations: readonly Toleration[], old: readonly Toleration[]): FieldError[] {
  const kept = old.every((one) =>
    tolerations.some((other) => jsonEqual({ ...one, tolerationSeconds: 0 }, { ...other, tolerationSeconds: 0 })),
  )
  const at = specPath.child('tolerations')
  // Upstream validates the new tolerations again.
  return kept
    ? validateTolerations(tolerations, at)
    : [fieldForbidden(at, 'existing toleration can not be modified except its tolerationSeconds')]
}

function schedulingGateErrors(spec: PodSpec, was: PodSpec): FieldError[] {
  const old = new Set((was.schedulingGates ?? []).map((gate) => gate.name))
  const gates = spec.schedulingGates ?? []
  const last = new Map(gates.map(({ name }, index) => [name, index]))
  return gates.flatMap((gate, index) =>
    old.has(gate.name) || last.get(gate.name) !== index
      ? []
      : [
          fieldForbidden(
            specPath.child('schedulingGates').index(index).child('name'),
            "only deletion is allowed, but found new scheduling gate '" + gate.name + "'",
          ),
        ],
  )
}

/** The new spec with every mutable field reset to its old value, for comparison with the old spec. */
function withUpdatable(spec: PodSpec, was: PodSpec): PodSpec {
  const images = (containers: Container[] | undefined, old: Container[] | undefined) =>
    containers?.map((container, index) => ({ ...container, image: old?.[index]?.image }))
  const munged: PodSpec = {
    ...spec,
    containers: images(spec.containers, was.containers) ?? [],
    activeDeadlineSeconds: was.activeDeadlineSeconds,
    tolerations: was.tolerations,
    schedulingGates: was.schedulingGates,
  }
  if (spec.initContainers) munged.initContainers = images(spec.initContainers, was.initContainers)
  if ((was.terminationGracePeriodSeconds ?? 0) < 0 && spec.terminationGracePeriodSeconds === 1)
    munged.terminationGracePeriodSeconds = was.terminationGracePeriodSeconds
  const compared = was.schedulingGates?.length
    ? { ...withNodeAffinityOf(munged, was), nodeSelector: was.nodeSelector }
    : munged
  return JSON.parse(JSON.stringify(compared)) as PodSpec
}

/** Ephemeral containers may be added, never changed or removed. */
export function validateEphemeralContainersUpdate(pod: Pod, old: Pod): FieldError[] {
  if (isMirrorPod(old)) return [fieldForbidden(emptyPath, 'static pods do not support ephemeral containers')]
  const errors = [...validatePodMetadataAndSpec(pod), ...podAnnotationUpdateErrors(pod, old)]
  const path = specPath.child('ephemeralContainers')
  const containers = pod.spec?.ephemeralContainers ?? []
  for (const before of old.spec?.ephemeralContainers ?? []) {
    const index = containers.findIndex((container) => container.name === before.name)
    if (index < 0)
      errors.push(fieldForbidden(path, `existing ephemeral containers "${before.name}" may not be removed\n`))
    else if (!decodedEqual(containers[index], before))
      errors.push(
        fieldForbidden(
          path,
          `existing ephemeral containers "${before.name}" may not be changed\n${unifiedDiff(internalForm(before, 'core.EphemeralContainer'), internalForm(containers[index], 'core.EphemeralContainer'))}`,
        ),
      )
  }
  return errors
}
