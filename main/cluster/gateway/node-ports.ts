import type { Machine } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network.ts'
import { rulesOf } from '../../node/proxy/node-rules.ts'
import { externalEndpoints, type ServicePortRules } from '../../node/proxy/service-rules.ts'

/** A port that every node has open for a Service. */
export interface NodePort {
  readonly service: string
  readonly protocol: 'tcp' | 'udp'
  readonly nodePort: number
}

/** The node ports of Services, as the first machine that has any knows them. */
export function nodePortsOf(machines: Iterable<Machine>): NodePort[] {
  for (const { stack } of machines) {
    const found = [...rulesOf(stack).rules()].flatMap(({ name, family, protocol, nodePort }) =>
      family === 'IPv4' && nodePort !== 0 && protocol !== 'sctp' ? [{ service: name, protocol, nodePort }] : [],
    )
    if (found.length > 0) return found
  }
  return []
}

/** A node that serves the port: under externalTrafficPolicy Local not every one does. */
export function reachNodePort(
  machines: Iterable<Machine>,
  { service, protocol, nodePort }: NodePort,
): Endpoint | undefined {
  const isMeant = (rules: ServicePortRules): boolean =>
    rules.name === service && rules.protocol === protocol && rules.family === 'IPv4'
  const on = [...machines].filter((machine) => machine.poweredOn)
  const serving =
    on.find(({ stack }) =>
      [...rulesOf(stack).rules()].some((rules) => isMeant(rules) && externalEndpoints(rules).length > 0),
    ) ?? on[0]
  return serving && { address: serving.stack.address, port: nodePort }
}
