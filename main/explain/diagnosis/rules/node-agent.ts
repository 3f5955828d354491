/** A DaemonSet whose pod a node needs, such as a CNI add-on or a CSI node plugin. */
import { taintText } from '../../../api/machinery/taints.ts'
import { causedBy, code, evidence, type Context, type Diagnosis } from '../diagnosis.ts'
import type { ApiObject } from '../../objects/object.ts'
import { present } from '../present.ts'
import { podOf } from '../../objects/relations/pod-template.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { editStep, titleOf } from '../wording.ts'
import { withoutValue } from './advice.ts'
import { barringTaints } from '../../../api/machinery/node-fit.ts'
import { nodeMisses } from '../../../api/machinery/selector-misses.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { nodeChoice } from '../judges/pending.ts'

type DaemonSet = Stored<'DaemonSet'>

export const mountsFromNode = (workload: ApiObject, folder: RegExp): boolean =>
  podOf(workload)?.spec?.volumes?.some(({ hostPath }) => hostPath && folder.test(hostPath.path)) ?? false

export function agentOn(set: DaemonSet, node: string, snapshot: Snapshot): Stored<'Pod'> | undefined {
  return snapshot.ownedBy('Pod', set).find(({ spec }) => spec?.nodeName === node)
}

/** Explains why the node has no working pod of the DaemonSet. `role` is what that pod is to the node. */
export function agentCause(set: DaemonSet, nodeName: string, role: Prose, context: Context): Diagnosis | undefined {
  const { snapshot } = context
  const [pod, node, template] = [agentOn(set, nodeName, snapshot), snapshot.get('Node', nodeName), podOf(set)]
  if (pod || !node || !template) return causedBy(context, [pod], '')
  const opening = prose`Node ${code(nodeName)} has no ${role}, because ${titleOf(set)} runs no pod on it.`
  const common = {
    origin: set,
    code: 'node-skipped' as const,
    reason: 'Node skipped',
    evidence: evidence('Pods of the DaemonSet', set.status?.desiredNumberScheduled),
  }
  const { failures = [] } = nodeChoice(template, snapshot.list('Node')).byName.get(nodeName) ?? {}
  if (failures.some(({ plugin }) => plugin === 'NodeAffinity')) {
    const key = nodeMisses(template.spec, node).selector[0]?.key
    const value = key && template.spec?.nodeSelector?.[key]
    const own = fieldOf(
      set,
      key ? ['spec', 'template', 'spec', 'nodeSelector', key] : 'spec.template.spec.affinity.nodeAffinity',
    )
    return {
      ...common,
      cause: key
        ? prose`${opening} The DaemonSet requires the label ${code(`${key}=${value}`)}, which the node does not have.`
        : prose`${opening} The DaemonSet's node affinity excludes the node.`,
      suspects: present(own, key !== undefined && fieldOf(node, ['metadata', 'labels', key])),
      next: editStep(own, set, snapshot, 'Let the DaemonSet run on this node, or label the node to match'),
    }
  }
  // The controller adds tolerations for a node's conditions and its cordon.
  const taint = barringTaints(template, node).find(({ key }) => !key.startsWith('node.kubernetes.io/'))
  if (!taint) return causedBy(context, [set], '')
  const own = withoutValue(fieldOf(set, 'spec.template.spec.tolerations'))
  return {
    ...common,
    cause: prose`${opening} The DaemonSet does not tolerate the node's taint ${code(taintText(taint))}.`,
    suspects: [own, fieldOf(node, 'spec.taints')],
    next: editStep(own, set, snapshot, 'Add a toleration for the taint'),
  }
}
