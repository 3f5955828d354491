import { counted } from '../../../../main/text/number.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useEvidence } from '../../../shared/stores/evidence.ts'
import { isOffered } from '../../../shared/bridge/availability.ts'

/** Says that NetworkPolicies have no effect on these nodes, or on any node without them. Empty if they do. */
export function unenforcedText(nodes?: readonly (string | undefined)[]): string {
  const { networkPlugins, unenforced } = useEvidence()
  const [node, ...others] = [...unenforced].filter((each) => nodes?.includes(each) ?? true)
  if (node === undefined) return ''
  const place = others.length > 0 ? `${node} and ${counted(others.length, 'other node')}` : node
  return `NetworkPolicies have no effect on ${place}, because the network plugin ${networkPlugins[node]} does not enforce them.`
}

/** Why the policies that apply on these nodes may differ from the NetworkPolicy objects. */
export function enforcementGaps(nodes: readonly (string | undefined)[]): string[] {
  const lab = useLab()
  if (!isOffered('observe.machinery'))
    return ['the network plugin may not enforce NetworkPolicies, or may have policies of its own.']
  const { networkPlugins } = useEvidence()
  const stopped = nodes.find(
    (node) => node && !networkPlugins[node] && lab.machineryKnown && !lab.process(`kube-network-policies@${node}`),
  )
  return stopped ? [`kube-network-policies is not running on ${stopped}, so its rules may be out of date.`] : []
}
