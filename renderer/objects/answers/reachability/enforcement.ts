import { useLab } from '../../../shared/stores/lab.ts'
import { useEvidence } from '../../../shared/stores/evidence.ts'
import { isOffered } from '../../../shared/bridge/availability.ts'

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
