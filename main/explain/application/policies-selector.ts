import type { LabelSelector, LabelSelectorRequirement, Pod } from '../../api/generated/types.ts'
import { matchesLabels } from '../../api/machinery/labels.ts'
import type { Workload } from './workloads.ts'

export interface Rival {
  readonly name: string
  readonly pod: Pod
}

export interface WorkloadSelector {
  readonly selector: LabelSelector
  /** The others that it selects too, since no label tells them apart. */
  readonly alike: readonly string[]
}

/** Controllers set these anew for each pod, revision or run. */
const volatile =
  /(^|\/)(pod-template-hash|pod-template-generation|controller-revision-hash|controller-uid|pod-name|pod-index|job-completion-index)$|^topology\.kubernetes\.io\//
const jobName = /(^|\/)job-name$/
const versioned = /(^|\/)(version|chart)$/
const naming = ['app.kubernetes.io/name', 'app', 'k8s-app', 'run', 'name', 'batch.kubernetes.io/job-name']

/** A pod's labels, without those that its next replica or revision will not have. */
export const lastingLabels = ({ metadata }: Pod): Record<string, string> =>
  Object.fromEntries(Object.entries(metadata.labels ?? {}).filter(([key]) => !volatile.test(key)))

const labelsOf = ({ metadata }: Pod): Readonly<Record<string, string>> => metadata.labels ?? {}

/** The fewest lasting labels that select a workload's pods, and none of the other pods in its namespace. */
export function selectorFor(workload: Workload, rivals: readonly Rival[]): WorkloadSelector {
  const own = [...workload.templates, ...workload.pods].map(labelsOf)
  const lasts = (key: string): boolean =>
    !volatile.test(key) && !(jobName.test(key) && workload.reference.kind !== 'Job')
  const common = Object.entries(own[0] ?? {})
    .filter(([key, value]) => lasts(key) && own.every((labels) => labels[key] === value))
    .sort(([a], [b]) => Number(versioned.test(a)) - Number(versioned.test(b)))
  const declared = (workload.object?.spec as { selector?: LabelSelector } | undefined)?.selector?.matchLabels ?? {}
  const ofController = common.filter(([key]) => Object.hasOwn(declared, key))
  const named = naming.flatMap((key) => common.filter(([each]) => each === key))
  const matchLabels = Object.fromEntries(ofController.length > 0 ? ofController : [...named, ...common].slice(0, 1))
  const absent = new Set<string>()
  const alike = new Set<string>()
  for (const { name, pod } of rivals) {
    const labels = labelsOf(pod)
    if (!matchesLabels(matchLabels, labels) || [...absent].some((key) => Object.hasOwn(labels, key))) continue
    const differing = common.find(([key, value]) => labels[key] !== value)
    const lacking = Object.keys(labels).find((key) => lasts(key) && own.every((each) => !Object.hasOwn(each, key)))
    if (differing) matchLabels[differing[0]] = differing[1]
    else if (lacking) absent.add(lacking)
    else alike.add(name)
  }
  const matchExpressions = [...absent].map((key): LabelSelectorRequirement => ({ key, operator: 'DoesNotExist' }))
  return {
    selector: {
      ...(Object.keys(matchLabels).length > 0 && { matchLabels }),
      ...(absent.size > 0 && { matchExpressions }),
    },
    alike: [...alike],
  }
}
