import { counted } from '../../../main/text/number.ts'
import { useEvidence } from './evidence.ts'

/** Says that NetworkPolicies have no effect on some of `nodes`, which defaults to all. Empty if they do have one. */
export function unenforcedText(nodes?: readonly (string | undefined)[]): string {
  const { networkPlugins, unenforced } = useEvidence()
  const [node, ...others] = [...unenforced].filter((each) => nodes?.includes(each) ?? true)
  if (node === undefined) return ''
  const place = others.length > 0 ? `${node} and ${counted(others.length, 'other node')}` : node
  return `NetworkPolicies have no effect on ${place}, because the network plugin ${networkPlugins[node]} does not enforce them.`
}
