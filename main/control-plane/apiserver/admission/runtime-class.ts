import type { Pod, PodSpec, RuntimeClass } from '../../../api/generated/types.ts'
import { quantitiesEqual } from '../../../api/machinery/equality.ts'
import { failure, StatusError } from '../../../api/machinery/status-error.ts'
import { targetsResource, lookupProblem, admissionForbidden } from './admission.ts'
import type { AdmissionAttributes, AdmissionPlugin } from './admission.ts'
import { mergedTolerations } from './tolerations.ts'

export interface RuntimeClassParts {
  readonly cached: (name: string) => RuntimeClass | undefined
  readonly read: (name: string) => Promise<RuntimeClass | undefined>
}

/** Applies the RuntimeClass's overhead and scheduling constraints to pods. Follows upstream's RuntimeClass plugin. */
export function runtimeClassAdmission(parts: RuntimeClassParts): AdmissionPlugin {
  const withClass = (
    attributes: AdmissionAttributes,
    act: (runtimeClass: RuntimeClass | undefined) => void,
  ): void | Promise<void> => {
    const name = (attributes.object as Pod).spec?.runtimeClassName
    if (name == null) return act(undefined)
    const known = parts.cached(name)
    if (known) return act(known)
    const problem = lookupProblem(name)
    if (problem) throw new StatusError(failure(500, '', problem))
    return parts.read(name).then((found) => {
      if (!found)
        throw admissionForbidden(attributes, `pod rejected: RuntimeClass ${JSON.stringify(name)} not found`, {
          reason: 'missing-object',
          kind: 'RuntimeClass',
          name,
        })
      act(found)
    })
  }
  return {
    name: 'RuntimeClass',
    handles: (attributes) => targetsResource(attributes, '', 'pods') && attributes.operation === 'CREATE',
    admit: (attributes) =>
      withClass(attributes, (runtimeClass) => {
        const { spec } = attributes.object as Pod
        if (!spec || !runtimeClass) return
        setOverhead(attributes, spec, runtimeClass)
        setScheduling(attributes, spec, runtimeClass)
      }),
    validate: (attributes) =>
      withClass(attributes, (runtimeClass) => {
        const overhead = (attributes.object as Pod).spec?.overhead
        if (runtimeClass?.overhead) {
          if (!sameAmounts(overhead, runtimeClass.overhead.podFixed))
            throw admissionForbidden(
              attributes,
              "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead",
            )
        } else if (overhead)
          throw admissionForbidden(
            attributes,
            'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
          )
      }),
  }
}

function setOverhead(attributes: AdmissionAttributes, spec: PodSpec, { overhead }: RuntimeClass): void {
  if (!overhead) return
  if (spec.overhead && Object.keys(spec.overhead).length > 0 && !sameAmounts(spec.overhead, overhead.podFixed))
    throw admissionForbidden(attributes, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead")
  spec.overhead = { ...overhead.podFixed }
}

function setScheduling(attributes: AdmissionAttributes, spec: PodSpec, { scheduling }: RuntimeClass): void {
  if (!scheduling) return
  const wanted = scheduling.nodeSelector ?? {}
  if (Object.keys(wanted).length > 0) {
    for (const key in wanted) {
      const own = spec.nodeSelector?.[key]
      if (own !== undefined && own !== wanted[key])
        throw admissionForbidden(
          attributes,
          `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${wanted[key]}; pod.spec.nodeSelector[${key}] = ${own}`,
        )
    }
    spec.nodeSelector = { ...spec.nodeSelector, ...wanted }
  }
  const more = scheduling.tolerations ?? []
  if (more.length > 0) spec.tolerations = mergedTolerations([...(spec.tolerations ?? []), ...more])
}

function sameAmounts(
  a: Readonly<Record<string, string>> | undefined,
  b: Readonly<Record<string, string>> | undefined,
): boolean {
  const names = Object.keys(a ?? {})
  return (
    names.length === Object.keys(b ?? {}).length &&
    names.every((name) => b?.[name] !== undefined && quantitiesEqual(a![name]!, b[name]))
  )
}
