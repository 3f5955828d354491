import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { DnsView, NodeRulesView } from '../../../../preload/contract/topics/node-network.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { lookupLogOf } from '../../../node/network/dns/lookup-log.ts'
import { ruleListenersOf } from '../../../node/proxy/rule-activity.ts'
import { nodeRulesView } from '../../../node/proxy/rules-view.ts'
import { Coalescer } from '../polling/coalesce.node.ts'

export function listenNodeRules(machine: Machine | undefined, emit: (view: NodeRulesView) => void): () => void {
  if (!machine) throw new BridgeError({ code: 'not-found', message: 'there is no such machine' })
  return follow(ruleListenersOf(machine.stack), () => emit(nodeRulesView(machine.stack)))
}

export function listenDns(network: Network, emit: (view: DnsView) => void): () => void {
  const log = lookupLogOf(network)
  return follow(log.listeners, () => emit(log.view()))
}

function follow(listeners: Set<() => void>, send: () => void): () => void {
  const coalescer = new Coalescer(250, send)
  listeners.add(coalescer.poke)
  send()
  return () => {
    coalescer.stop()
    listeners.delete(coalescer.poke)
  }
}
