import type { Machine } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import { rulesOf } from '../../node/proxy/node-rules.ts'
import { externalEndpoints, type ServicePortRules } from '../../node/proxy/service-rules.ts'

export interface NodePort {
  readonly service: string
  readonly protocol: 'tcp' | 'udp'
  readonly nodePort: number
}

/** Lists the Services' node ports from the kube-proxy rules of the first machine that has any. */
export function nodePortsOf(machines: Iterable<Machine>): NodePort[] {
  for (const { stack } of machines) {
    const found = [...rulesOf(stack).rules()].flatMap(({ name, family, protocol, nodePort }) =>
      family === 'IPv4' && nodePort !== 0 && protocol !== 'sctp' ? [{ service: name, protocol, nodePort }] : [],
    )
    if (found.length > 0) return found
  }
  return []
}

/** Picks a node that serves the port. With externalTrafficPolicy Local, some nodes do not. */
export function nodePortEndpoint(
  machines: Iterable<Machine>,
  { service, protocol, nodePort }: NodePort,
): Endpoint | undefined {
  const matchesPort = (rules: ServicePortRules): boolean =>
    rules.name === service && rules.protocol === protocol && rules.family === 'IPv4'
  const on = [...machines].filter((machine) => machine.poweredOn)
  const serving =
    on.find(({ stack }) =>
      [...rulesOf(stack).rules()].some((rules) => matchesPort(rules) && externalEndpoints(rules).length > 0),
    ) ?? on[0]
  return serving && { address: serving.stack.address, port: nodePort }
}
