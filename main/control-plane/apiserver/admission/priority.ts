import type { Pod, PodSpec, PriorityClass } from '../../../api/generated/types.ts'
import { defaultPriorityClass } from '../../../api/kinds/core/pod/admission-defaults.ts'
import { systemPriorityClasses } from '../../../api/kinds/scheduling/priority-class.ts'
import type { WatchCache } from '../storage/watch-cache.ts'
import { targetsResource, admissionForbidden } from './admission.ts'
import type { AdmissionPlugin } from './admission.ts'

/**
 * Resolves a pod's PriorityClass to its value, stops clients from setting the value directly, and allows only one
 * default class. Follows upstream's Priority.
 */
export function priorityAdmission(classes: WatchCache): AdmissionPlugin {
  const find = (name: string): PriorityClass | undefined => classes.get(name) as PriorityClass | undefined
  return {
    name: 'Priority',
    handles: (attributes) =>
      (attributes.operation === 'CREATE' || attributes.operation === 'UPDATE') &&
      (targetsResource(attributes, '', 'pods') || targetsResource(attributes, 'scheduling.k8s.io', 'priorityclasses')),
    validate(attributes) {
      if (attributes.kind.plural !== 'priorityclasses' || !(attributes.object as PriorityClass).globalDefault) return
      const standard = defaultClass(classes)
      if (standard && (attributes.operation === 'CREATE' || standard.metadata.name !== attributes.name))
        throw admissionForbidden(
          attributes,
          `PriorityClass ${standard.metadata.name} is already marked as default. Only one default can exist`,
        )
    },
    admit(attributes) {
      if (attributes.kind.plural !== 'pods') return
      const { spec } = attributes.object as Pod
      if (!spec) return
      if (attributes.operation === 'UPDATE') return keepPriority(spec, (attributes.oldObject as Pod).spec)
      let priority = 0
      let policy = 'PreemptLowerPriority'
      if (!spec.priorityClassName) {
        const standard = defaultClass(classes)
        if (standard) {
          spec.priorityClassName = standard.metadata.name
          priority = standard.value ?? 0
          policy = standard.preemptionPolicy ?? policy
        }
      } else {
        const system = systemPriorityClasses.find((each) => each.name === spec.priorityClassName)
        const found = find(spec.priorityClassName)
        if (!found && !system)
          throw admissionForbidden(attributes, `no PriorityClass with name ${spec.priorityClassName} was found`, {
            reason: 'missing-object',
            kind: 'PriorityClass',
            name: spec.priorityClassName,
          })
        priority = found?.value ?? system?.value ?? 0
        policy = found?.preemptionPolicy ?? policy
      }
      if (spec.priority !== undefined && spec.priority !== priority) {
        throw admissionForbidden(
          attributes,
          `the integer value of priority (${spec.priority}) must not be provided in pod spec; priority admission controller computed ${priority} from the given PriorityClass name`,
        )
      }
      if (spec.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy) {
        throw admissionForbidden(
          attributes,
          `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${policy} from the given PriorityClass name`,
        )
      }
      spec.priority = priority
      spec.preemptionPolicy = policy
    },
  }
}

/** Restores what an update of a pod has left out. */
export function keepPriority(spec: PodSpec, old: PodSpec | undefined): void {
  if (spec.priority === undefined && old?.priority !== undefined) spec.priority = old.priority
  if (spec.preemptionPolicy === undefined && old?.preemptionPolicy !== undefined)
    spec.preemptionPolicy = old.preemptionPolicy
}

function defaultClass(classes: WatchCache): PriorityClass | undefined {
  const all: PriorityClass[] = []
  classes.scan(undefined, (object) => all.push(object as PriorityClass) > 0)
  return defaultPriorityClass(all)
}
