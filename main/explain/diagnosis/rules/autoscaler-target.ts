/** Leads from the reason for which an autoscaler does not scale to the field that decided it. */
import { prose, type Prose } from '../../../text/marked-text.ts'
import { containersOf } from '../pod-settings.ts'
import { leavesOf } from '../../objects/field-path.ts'
import type { ApiObject } from '../../objects/object.ts'
import { code, type Finding } from '../diagnosis.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { alternativesText, fixStep } from './advice.ts'
import { metricLackIn } from './failure-messages.ts'
import { resourceText } from './pod-resources.ts'

type Explanation = Pick<Finding, 'cause' | 'suspects' | 'next'>

export interface ScaleTarget {
  readonly apiVersion?: string
  readonly kind: string
  readonly name: string
}

const scalableKinds = ['Deployment', 'StatefulSet', 'ReplicaSet'] as const
const fixedKinds = ['DaemonSet', 'Job', 'CronJob', 'Pod', 'Service']

/** Explains `FailedGetScale`. Returns undefined if no workload has the target's name. */
export function wrongTarget(autoscaler: ApiObject, target: ScaleTarget, snapshot: Snapshot): Explanation | undefined {
  const { apiVersion = '', kind, name } = target
  const blame = (because: Prose, field: string, fix: Prose): Explanation => {
    const suspect = fieldOf(autoscaler, ['spec', 'scaleTargetRef', field])
    return {
      cause: prose`${titleOf(autoscaler)} cannot scale ${kind} ${code(name)}, because ${because}.`,
      suspects: [suspect],
      next: fixStep(suspect, fix, autoscaler, snapshot),
    }
  }
  const namesakes = scalableKinds.flatMap((each) => snapshot.get(each, name, autoscaler.metadata.namespace) ?? [])
  const isBuiltIn = !apiVersion.includes('.')
  if (!isBuiltIn) return undefined
  if (namesakes.some((each) => each.kind === kind)) {
    if (apiVersion === 'apps/v1') return undefined
    const given = apiVersion ? code(`apiVersion: ${apiVersion}`) : 'no `apiVersion`'
    return blame(
      prose`its ${code('scaleTargetRef')} has ${given}. A ${kind} belongs to ${code('apps/v1')}`,
      'apiVersion',
      'Set `apiVersion` to `apps/v1` in `scaleTargetRef`',
    )
  }
  const [meant] = namesakes
  if (meant)
    return blame(
      `the workload with that name is a ${meant.kind}`,
      'kind',
      prose`Change the target's kind from ${code(kind)} to ${code(meant.kind)}`,
    )
  if (!fixedKinds.includes(kind)) return undefined
  return blame(`a ${kind} has no replica count`, 'kind', 'Point `scaleTargetRef` at a Deployment or a StatefulSet')
}

/**
 * Explains a metric that the pods' specs make impossible to compute. Returns undefined if the current pods have what it
 * needs.
 */
export function unmeasurable(
  autoscaler: ApiObject,
  message: string | undefined,
  target: ApiObject,
  pods: readonly Stored<'Pod'>[],
  snapshot: Snapshot,
): Explanation | undefined {
  const { resource, container: name } = metricLackIn(message)
  const opening = prose`${titleOf(autoscaler)} does not scale ${titleOf(target)}`
  const fields = leavesOf(autoscaler.spec, ['spec'])
  // While a rollout replaces the pods, the newest one shows whether the template is still at fault.
  const [pod] = pods.toSorted((a, b) =>
    (b.metadata.creationTimestamp ?? '').localeCompare(a.metadata.creationTimestamp ?? ''),
  )
  if (!pod) return undefined
  const containers = containersOf(pod)
  if (!resource) {
    const names = containers.map(({ container }) => container.name)
    const field = fields.find(({ path, value }) => path.at(-1) === 'container' && value === name)
    if (!name || !field || names.includes(name)) return undefined
    const suspect = fieldOf(autoscaler, field.path)
    return {
      cause: prose`${opening}, because its metric measures container ${code(name)}, which the pods do not have.${alternativesText(name, names, 'container')}`,
      suspects: [suspect],
      next: fixStep(suspect, "Correct the container's name in the metric", autoscaler, snapshot),
    }
  }
  // Before Kubernetes 1.27, the message names no container.
  const lacking = containers.find(
    ({ container }) => container.name === (name ?? container.name) && !container.resources?.requests?.[resource],
  )
  if (!lacking) return undefined
  const suspect = podField(pod, [...lacking.path, 'resources', 'requests', resource], snapshot)
  const metric = fields.find(({ path, value }) => path[1] === 'metrics' && value === resource)
  return {
    cause: prose`${opening}, because container ${code(lacking.container.name)} has no ${resourceText(resource)} request. The autoscaler measures utilization as a percentage of the requests.`,
    suspects: present(suspect, metric && fieldOf(autoscaler, metric.path)),
    next: fixStep(
      suspect,
      prose`Give container ${code(lacking.container.name)} a ${resourceText(resource)} request`,
      pod,
      snapshot,
    ),
  }
}
