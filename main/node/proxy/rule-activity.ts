import type { RuleChange, RuleEndpoint, ServiceConnection } from '../../../preload/contract/topics/node-network.ts'
import { isSystemNamespace } from '../../api/machinery/system-namespace.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import type { Flow } from '../../kernel/network/flow.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import { clientOf, RecentLog } from '../network/recent-log.ts'
import { userActionsOf } from '../user-actions.ts'
import { internalEndpoints, type ServicePortRules } from './service-rules.ts'
import type { ProxyEndpoint } from './usable-endpoints.ts'

/** What the rules did to a connection. */
export interface RuleDecision {
  readonly rules?: ServicePortRules
  readonly endpoint?: ProxyEndpoint
  readonly choices?: number
  readonly obstacle?: ServiceConnection['obstacle']
}

/** The recent connections through one node's rules, and the rules' last change, for the dashboard. */
export class RuleActivity {
  readonly listeners = new Set<() => void>()
  readonly connections = new RecentLog<ServiceConnection>()
  change: RuleChange | undefined
  readonly #stack: NetworkStack

  constructor(stack: NetworkStack) {
    this.#stack = stack
  }

  /** Call before the flow is rewritten. It is recorded once its outcome is known. */
  decided(flow: Flow, { rules, endpoint, choices = 0, obstacle }: RuleDecision): void {
    const { source, sourceAddress, protocol } = flow
    const dialed = hostPort(flow.destination)
    flow.onRouted = (laterObstacle) => {
      if (!rules && laterObstacle !== 'no-host') return
      // Daemons give their name when they dial, and commands such as curl do not.
      const isDaemon = Boolean(flow.dialer) && source.machine !== 'host'
      const isChatter = isDaemon && (!source.parent || rules?.name === 'default/kubernetes:https')
      const user = !isChatter && !isSystemNamespace(source.name)
      const started = this.connections.add(source, `${protocol} ${dialed}`, user, {
        client: clientOf(source, sourceAddress),
        protocol,
        dialed,
        service: rules?.name,
        clusterIp: rules?.clusterIp,
        endpoint: endpoint && ruleEndpoint(this.#stack, endpoint),
        choices,
        source: flow.sourceAddress,
        obstacle: obstacle ?? laterObstacle,
      })
      // A load balancer's machine probes every node in turn.
      const isBalancer = !source.parent && source.name !== source.machine
      if (started && !isBalancer) userActionsOf(source.network.kernel).record('kube-proxy', this.#stack.machine)
      this.#changed()
    }
  }

  replaced(service: string, [before]: readonly ServicePortRules[], [after]: readonly ServicePortRules[]): void {
    this.#changed()
    if ((!before && !after) || service === 'default/kubernetes' || isSystemNamespace(service)) return
    const old = before ? internalEndpoints(before) : []
    const next = after ? internalEndpoints(after) : []
    const isSame = old.length === next.length && old.every(({ text }, index) => text === next[index]!.text)
    if (isSame && before?.port === after?.port && before?.nodePort === after?.nodePort) return
    this.change = {
      time: this.#stack.network.kernel.now(),
      service,
      type: !before ? 'added' : after ? 'updated' : 'removed',
      endpointsBefore: old.length,
      endpoints: next.length,
    }
  }

  #changed(): void {
    for (const listener of this.listeners) listener()
  }
}

export function ruleEndpoint({ network }: NetworkStack, { address, text }: ProxyEndpoint): RuleEndpoint {
  const owner = network.stackAt(address)
  return { text, owner: owner && clientOf(owner, address) }
}

const activities = new WeakMap<NetworkStack, RuleActivity>()

export function activityOf(stack: NetworkStack): RuleActivity {
  let activity = activities.get(stack)
  if (!activity) activities.set(stack, (activity = new RuleActivity(stack)))
  return activity
}
