/** Kubernetes only stores NetworkPolicies. Whether they have an effect depends on each node's network plugin. */
import type { SpanEvent } from '../../../kernel/trace.ts'

/** Tells the observer of a node's network plugin. */
export interface NetworkPluginChange extends SpanEvent {
  readonly name: 'network-plugin'
  /** The machine's addresses. Its Node may have another name than the machine, and may not exist yet. */
  readonly addresses: readonly string[]
  /** The CNI type, such as `flannel`. Undefined for the lab's built-in network. */
  readonly plugin: string | undefined
}

/** `plugin` is undefined for the lab's built-in network. */
export const enforcesPolicies = (plugin: string | undefined): boolean => plugin === undefined || plugin === 'calico'

const none: ReadonlySet<string> = new Set()

/** Returns the nodes on which NetworkPolicies have no effect, given the plugins by node. */
export function unenforcedNodes(plugins: Readonly<Record<string, string>> = {}): ReadonlySet<string> {
  const nodes = Object.keys(plugins).filter((node) => !enforcesPolicies(plugins[node]))
  return nodes.length > 0 ? new Set(nodes) : none
}
