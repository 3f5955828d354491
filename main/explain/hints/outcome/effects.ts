/** Correct commands that do more or less than beginners expect. The user may have meant them, so none is corrected. */
import type { Pod } from '../../../api/generated/types.ts'
import { noScheduleEvictsNothing } from '../../../api/kinds/core/cluster/node-unaffected.ts'
import { unaffectedBy } from '../../../api/kinds/unaffected.ts'
import { matchesSelector, selectorFromSet } from '../../../api/machinery/labels.ts'
import { controllerOf, type KubeObject } from '../../../api/machinery/object.ts'
import { isPodActive, isPodReady } from '../../../api/machinery/pod.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { valueAt } from '../../objects/field-path.ts'
import { isSystemNamespace } from '../../objects/workloads.ts'
import { code, plain, type Advice } from '../base/advice.ts'
import { workloadOf } from '../base/owners.ts'
import type { Write } from '../base/scene.ts'
import type { KubectlRun } from '../kubectl/run.ts'
import { firstOf } from '../base/first-of.ts'
import { objectOf } from '../base/resource-objects.ts'

type EffectRule = (write: Write, run: KubectlRun) => Prose | undefined

/** Reports a pod without a controller, whose new labels put it among one workload's pods in a Service. */
const strayPod: EffectRule = ({ resource, before, after }, { cluster }) => {
  const { name, namespace = '' } = after.metadata
  const pod = resource.kind === 'Pod' ? cluster.snapshot.get('Pod', name, namespace) : undefined
  if (!pod || !isPodActive(pod) || controllerOf(pod)) return undefined
  return firstOf(cluster.snapshot.list('Service', namespace), ({ metadata, spec }) => {
    const labels = spec?.type === 'ExternalName' ? {} : (spec?.selector ?? {})
    const selector = selectorFromSet(labels)
    const selects = (each: KubeObject): boolean => matchesSelector(selector, each.metadata.labels)
    const added = Object.keys(labels).find((key) => before?.metadata.labels?.[key] !== labels[key])
    if (added === undefined || !selects(after)) return undefined
    const others = cluster.snapshot
      .list('Pod', namespace)
      .filter((each) => each.metadata.name !== name && isPodActive(each) && selects(each))
    const [workload, ...more] = others.map((each) => workloadOf(cluster, each))
    if (!workload || more.some((each) => each?.resource.kind !== workload.resource.kind || each.name !== workload.name))
      return undefined
    return prose`Service ${code(metadata.name)} now selects Pod ${code(name)} as well as the pods of ${plain(workload.resource.kind)} ${code(workload.name)}. To keep the pod out of the Service, remove its label ${code(added)}`
  })
}

/** Reports that a workload will replace its deleted pods. Skips failing and system pods, which users delete to restart. */
const deletedReplicas: EffectRule = ({ resource, after }, { cluster, verb, writes }) => {
  const { namespace = '' } = after.metadata
  if (verb !== 'delete' || resource.kind !== 'Pod' || isSystemNamespace(namespace)) return undefined
  const owner = workloadOf(cluster, after)
  const workload = owner?.resource.builtIn && objectOf(cluster.snapshot, owner.resource, namespace, owner.name)
  if (!owner || !workload || workload.metadata.deletionTimestamp) return undefined
  const replicas = valueAt(workload, 'spec.replicas')
  const deleted = writes.filter(
    ({ before }) => before && controllerOf(before)?.uid === controllerOf(after)?.uid && isPodReady(before as Pod),
  )
  if (typeof replicas !== 'number' || replicas === 0 || deleted.length < replicas) return undefined
  const kind = plain(owner.resource.kind)
  const pods =
    replicas === 1 ? '1 replica, so the pod will be replaced' : `${replicas} replicas, so the pods will be replaced`
  return prose`${kind} ${code(owner.name)} still specifies ${pods}. To remove ${replicas === 1 ? 'it' : 'them'} permanently, delete the ${kind} or scale it to 0`
}

/** Reports the running pods that a new NoSchedule taint leaves on a node. */
const stayingPods: EffectRule = ({ resource, before, after }, { cluster, verb }) => {
  if (verb !== 'taint' || resource.kind !== 'Node') return undefined
  const list = (kind: string): KubeObject[] => (cluster.snapshot.listOf(kind) ?? []) as KubeObject[]
  const around = { list, usersOf: () => [] }
  const [first, ...more] = unaffectedBy([noScheduleEvictsNothing], { before, after }, around)?.objects ?? []
  if (!first) return undefined
  const staying =
    more.length > 0
      ? prose`pods such as ${code(first.metadata.name)} stay`
      : prose`Pod ${code(first.metadata.name)} stays`
  return prose`${code('NoSchedule')} keeps only new pods off ${code(after.metadata.name)}, so ${staying} there. To evict running pods too, use ${code('NoExecute')} or ${code('kubectl drain')}`
}

export function unexpectedEffect(run: KubectlRun, writes: readonly Write[]): Advice | undefined {
  const text = firstOf(
    writes.filter(({ resource }) => resource.builtIn),
    (write) => firstOf([strayPod, deletedReplicas, stayingPods], (rule) => rule(write, run)),
  )
  return text === undefined ? undefined : { topic: 'effect', text }
}
