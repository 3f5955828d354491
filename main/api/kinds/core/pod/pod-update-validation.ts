/** Validation of pod updates, through the main resource and each subresource. */
import type { Container, Pod, PodSpec, Toleration } from '../../../generated/types.ts'
import { fieldForbidden, fieldInvalid, fieldPath, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { decodedEqual, jsonEqual } from '../../../machinery/equality.ts'
import { internalForm } from '../../../machinery/internal-form.ts'
import { inclusiveRangeError } from '../../../machinery/names.ts'
import { unifiedDiff } from './pod-diff.ts'
import { podQosClass } from './pod-qos.ts'
import { validatePodMetadataAndSpec } from './pod-validation.ts'
import { validateTolerations } from './toleration-validation.ts'
import { isGateOn } from '../../serving-release.ts'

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
  const errors = validatePodMetadataAndSpec(pod)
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
  if (deadline.length > 0) return [...errors, ...deadline]
  errors.push(...tolerationErrors(spec.tolerations ?? [], was.tolerations ?? []), ...schedulingGateErrors(spec, was))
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
  return (containers ?? []).flatMap(({ image = '' }, index) => {
    const at = path.index(index).child('image')
    if (image === '') return [fieldRequired(at)]
    return image !== image.trim() && image !== old?.[index]?.image
      ? [fieldInvalid(at, image, 'must not have leading or trailing whitespace')]
      : []
  })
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
  if (was.schedulingGates?.length) {
    // A pod with scheduling gates can still add nodeSelector entries.
    if (Object.entries(was.nodeSelector ?? {}).every(([key, value]) => spec.nodeSelector?.[key] === value))
      munged.nodeSelector = was.nodeSelector
    if (!was.affinity?.nodeAffinity) munged.affinity = was.affinity
  }
  return JSON.parse(JSON.stringify(munged)) as PodSpec
}

/** Ephemeral containers may be added, never changed or removed. */
export function validateEphemeralContainersUpdate(pod: Pod, old: Pod): FieldError[] {
  const errors = validatePodMetadataAndSpec(pod)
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

function podLevelResizeErrors(now: PodSpec['resources'], before: PodSpec['resources']): FieldError[] {
  const at = specPath.child('resources')
  if (before && !now) return [fieldForbidden(at, 'pod-level resources cannot be removed')]
  const errors: FieldError[] = []
  for (const list of ['requests', 'limits'] as const) {
    if (Object.keys(before?.[list] ?? {}).some((name) => now?.[list]?.[name] === undefined))
      errors.push(fieldForbidden(at.child(list), `pod-level resource ${list} cannot be removed`))
  }
  const others = (resources: PodSpec['resources']): unknown =>
    (['requests', 'limits'] as const).map((list) =>
      Object.fromEntries(
        Object.entries(resources?.[list] ?? {}).filter(([name]) => name !== 'cpu' && name !== 'memory'),
      ),
    )
  if (!jsonEqual(others(now), others(before)))
    errors.push(fieldForbidden(specPath, 'only cpu and memory resources are mutable at pod-level'))
  return errors
}

function gatedResizeErrors(spec: PodSpec, was: PodSpec): FieldError[] {
  const { requests, limits } = was.resources ?? {}
  if (!isGateOn('InPlacePodLevelResourcesVerticalScaling') && Object.keys({ ...requests, ...limits }).length > 0)
    return [
      fieldForbidden(
        fieldPath(''),
        'resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled',
      ),
    ]
  if (isGateOn('InPlacePodVerticalScalingInitContainers')) return []
  return (spec.initContainers ?? [])
    .filter((each, index) => each.restartPolicy !== 'Always' && !decodedEqual(each, was.initContainers?.[index]))
    .map(() => fieldForbidden(specPath, 'resources for non-sidecar init containers are immutable'))
}

/** A resize can change only CPU and memory, and must keep the QoS class. */
export function validatePodResize(pod: Pod, old: Pod): FieldError[] {
  const errors = validatePodMetadataAndSpec(pod)
  const spec = pod.spec ?? noSpec
  const before = old.status?.qosClass ?? podQosClass(old.spec ?? noSpec)
  const after = podQosClass(spec)
  if (after !== before)
    errors.push(fieldInvalid(specPath, after, 'Pod QOS Class may not change as a result of resizing'))
  errors.push(...gatedResizeErrors(spec, old.spec ?? noSpec))
  errors.push(...podLevelResizeErrors(spec.resources, old.spec?.resources))
  for (const field of ['containers', 'initContainers'] as const) {
    for (const [index, container] of (spec[field] ?? []).entries()) {
      const was = old.spec?.[field]?.[index]?.resources ?? {}
      const at = specPath.child(field).index(index).child('resources')
      for (const list of ['limits', 'requests'] as const) {
        const names = new Set([...Object.keys(was[list] ?? {}), ...Object.keys(container.resources?.[list] ?? {})])
        for (const name of names) {
          if (name !== 'cpu' && name !== 'memory' && was[list]?.[name] !== container.resources?.[list]?.[name])
            errors.push(fieldForbidden(at, 'only cpu and memory resources are mutable'))
          else if (was[list]?.[name] !== undefined && container.resources?.[list]?.[name] === undefined)
            errors.push(fieldForbidden(at.child(list), `resource ${list} cannot be removed`))
        }
      }
    }
  }
  return errors
}
