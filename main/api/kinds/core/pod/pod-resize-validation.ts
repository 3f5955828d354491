/** Validation of the resize subresource. It can change only CPU and memory, and must keep the QoS class. */
import type { Container, Pod, PodSpec, ResourceRequirements } from '../../../generated/types.ts'
import { decodedEqual, semanticEqual } from '../../../machinery/equality.ts'
import { emptyPath, fieldForbidden, fieldInvalid, fieldPath } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isMirrorPod } from '../../../machinery/pod.ts'
import { isGateOn } from '../../serving-release.ts'
import { podQosClass } from './pod-qos.ts'
import { validatePodMetadataAndSpec } from './pod-validation.ts'

const specPath = fieldPath('spec')
const noSpec: PodSpec = { containers: [] }
const amounts = ['requests', 'limits'] as const
const onlyCpuAndMemory = 'only cpu and memory resources'

export function validatePodResize(pod: Pod, old: Pod): FieldError[] {
  const [spec, was] = [pod.spec ?? noSpec, old.spec ?? noSpec]
  if (isMirrorPod(old)) return [fieldForbidden(emptyPath, 'static pods cannot be resized')]
  if (was.os?.name === 'windows') return [fieldForbidden(emptyPath, 'windows pods cannot be resized')]
  const errors = validatePodMetadataAndSpec(pod)
  if (podQosClass(spec) !== (old.status?.qosClass ?? podQosClass(was)))
    errors.push(
      fieldInvalid(specPath, pod.status?.qosClass ?? '', 'Pod QOS Class may not change as a result of resizing'),
    )
  const running = old.status?.containerStatuses?.find(({ state }) => state?.running)
  if (running && !running.resources)
    errors.push(fieldForbidden(specPath, 'Pod running on node without support for resize'))
  if ([spec, was].some(({ resources }) => Object.keys({ ...resources?.requests, ...resources?.limits }).length > 0)) {
    const gate = 'InPlacePodLevelResourcesVerticalScaling'
    const detail = `resize of pods with pod-level resources is forbidden when ${gate}Enabled feature gate is disabled`
    if (!isGateOn(gate)) return [...errors, fieldForbidden(emptyPath, detail)]
    errors.push(...podLevelErrors(spec.resources, was.resources))
  }
  const order = [...orderErrors(spec, was, 'containers'), ...orderErrors(spec, was, 'initContainers')]
  return [...errors, ...(order.length > 0 ? order : containerErrors(spec, was))]
}

function podLevelErrors(resources: PodSpec['resources'], old: PodSpec['resources']): FieldError[] {
  const at = specPath.child('resources')
  if (old && !resources) return [fieldForbidden(at, 'pod-level resources cannot be removed')]
  const errors = removalErrors(resources, old, at, 'pod-level resource')
  if (changesOthers(resources, old))
    errors.push(fieldForbidden(specPath, `${onlyCpuAndMemory} are mutable at pod-level`))
  return errors
}

function orderErrors(spec: PodSpec, was: PodSpec, list: 'containers' | 'initContainers'): FieldError[] {
  const [containers = [], old = []] = [spec[list], was[list]]
  const at = specPath.child(list)
  if (containers.length !== old.length) return [fieldForbidden(at, `${list} may not be added or removed on resize`)]
  return containers.flatMap(({ name }, index) =>
    name === old[index]!.name
      ? []
      : [fieldForbidden(at.index(index).child('name'), `${list} may not be renamed or reordered on resize`)],
  )
}

function containerErrors(spec: PodSpec, was: PodSpec): FieldError[] {
  const errors: FieldError[] = []
  for (const [index, container] of (spec.initContainers ?? []).entries())
    errors.push(...initErrors(container, was.initContainers![index]!, specPath.child('initContainers').index(index)))
  for (const [index, container] of (spec.containers ?? []).entries()) {
    const old = was.containers[index]!
    const at = specPath.child('containers').index(index).child('resources')
    errors.push(...removalErrors(container.resources, old.resources, at, 'resource'))
    if (changesMore(container, old)) errors.push(fieldForbidden(specPath, `${onlyCpuAndMemory} are mutable`))
  }
  return errors
}

function initErrors(container: Container, old: Container, at: FieldPath): FieldError[] {
  const isSidecar = container.restartPolicy === 'Always'
  const isChanged = !decodedEqual(container, old)
  const resizesAll = isGateOn('InPlacePodVerticalScalingInitContainers')
  if (!isSidecar && !resizesAll)
    return isChanged ? [fieldForbidden(specPath, 'resources for non-sidecar init containers are immutable')] : []
  const errors = removalErrors(container.resources, old.resources, at.child('resources'), 'resource')
  if (changesMore(container, old))
    errors.push(
      resizesAll
        ? fieldForbidden(at, `${onlyCpuAndMemory} for init or sidecar containers are mutable`)
        : fieldForbidden(specPath, `${onlyCpuAndMemory} for sidecar containers are mutable`),
    )
  if (isChanged && !isSidecar && container.resizePolicy?.some((each) => each.restartPolicy === 'RestartContainer'))
    errors.push(
      fieldForbidden(at, 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized'),
    )
  return errors
}

type Resources = ResourceRequirements | undefined

function removalErrors(resources: Resources, old: Resources, at: FieldPath, noun: string): FieldError[] {
  return amounts
    .filter((list) => Object.keys(old?.[list] ?? {}).some((name) => resources?.[list]?.[name] === undefined))
    .map((list) => fieldForbidden(at.child(list), `${noun} ${list} cannot be removed`))
}

/** Whether an amount other than CPU and memory changes. */
function changesOthers(resources: Resources, old: Resources): boolean {
  const unset = { cpu: undefined, memory: undefined }
  return amounts.some((list) => !semanticEqual({ ...resources?.[list], ...unset }, { ...old?.[list], ...unset }))
}

/** Upstream compares without the new container's claims, so one that has claims cannot be resized. */
function changesMore(container: Container, old: Container): boolean {
  return (
    changesOthers(container.resources, old.resources) ||
    !decodedEqual(container.resizePolicy, old.resizePolicy) ||
    Boolean(old.resources?.claims?.length)
  )
}
