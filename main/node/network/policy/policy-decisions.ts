import { namesOf } from '../../../api/client/loop/wording.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import type { CompiledPolicy } from '../../../api/kinds/networking/policy-rules.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

const podsNamedMax = 20

function acts({ namespace, name }: CompiledPolicy, pods: readonly Pod[], saw: Prose, action: Prose): OwnDecision {
  const others = pods.slice(0, podsNamedMax).map((pod) => objectKeyOf('Pod', pod))
  return { type: 'acts', object: `NetworkPolicy/${namespace}/${name}`, saw, action, others }
}

export function enforcesPolicy(policy: CompiledPolicy, pods: readonly Pod[]): OwnDecision {
  const subject = prose`NetworkPolicy ${code(policy.name)} selects`
  if (pods.length === 0) return acts(policy, pods, prose`${subject} no pod`, 'blocks nothing because of it yet')
  const directions = [policy.ingress && 'incoming (ingress)', policy.egress && 'outgoing (egress)'].filter(Boolean)
  const connections = `${pods.length === 1 ? 'that pod’s' : 'their'} ${directions.join(' and ')} connections`
  const hasRules = !!policy.ingress?.length || !!policy.egress?.length
  const action = hasRules
    ? `allows ${connections} only if a rule matches them`
    : `blocks ${connections}, unless a policy allows them`
  return acts(policy, pods, prose`${subject} ${namesOf(pods)}`, action)
}

export const dropsPolicy = (policy: CompiledPolicy, pods: readonly Pod[]): OwnDecision =>
  acts(
    policy,
    pods,
    prose`NetworkPolicy ${code(policy.name)} is gone`,
    prose`stops applying its rules${pods.length > 0 ? prose` to ${namesOf(pods)}` : ''}`,
  )
