import type { NodeRulesView } from '../../../preload/contract/topics/node-network.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import { installedRules } from './node-rules.ts'
import { activityOf, ruleEndpoint } from './rule-activity.ts'
import { internalEndpoints } from './service-rules.ts'

const rulesMax = 500
const endpointsMax = 12

/** A bounded snapshot of a node's rules. It includes those that recent activity refers to. */
export function nodeRulesView(stack: NetworkStack): NodeRulesView {
  const node = installedRules(stack)
  if (!node) return { mode: 'iptables', total: 0, rules: [], connections: [] }
  const { change, connections: log } = activityOf(stack)
  const connections = log.list()
  const used = new Set(connections.map(({ service }) => service))
  const all = [...node.rules()]
  const rules = all
    .filter(({ name }, index) => index < rulesMax || used.has(name) || name.split(':')[0] === change?.service)
    .map((port) => ({
      name: port.name,
      protocol: port.protocol,
      clusterIp: port.clusterIp,
      port: port.port,
      nodePort: port.nodePort,
      endpointCount: internalEndpoints(port).length,
      endpoints: internalEndpoints(port)
        .slice(0, endpointsMax)
        .map((endpoint) => ruleEndpoint(stack, endpoint)),
      choice: port.affinitySeconds > 0 ? 'affinity' : node.mode === 'ipvs' ? node.scheduler : 'random',
      localOnly: port.internalLocal && port.anyEndpoints,
    }))
  return { mode: node.mode, total: all.length, rules, connections, change }
}
