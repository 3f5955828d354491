import type { Node } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import type { NetworkPluginChange } from '../../../api/kinds/networking/policy-enforcement.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'

/** The network plugins of the machines that do not use the lab's built-in network. */
export class NetworkPlugins {
  readonly #byAddress = new Map<string, string>()

  get isEmpty(): boolean {
    return this.#byAddress.size === 0
  }

  record({ addresses, plugin }: NetworkPluginChange): void {
    for (const address of addresses)
      if (plugin === undefined) this.#byAddress.delete(address)
      else this.#byAddress.set(address, plugin)
  }

  byNode(objects: ObjectCache): Record<string, string> {
    const nodes = this.isEmpty ? [] : [...objects.list<Node>(nodeKind)]
    return Object.fromEntries(
      nodes.flatMap(({ metadata, status }) => {
        const plugin = status?.addresses?.map(({ address }) => this.#byAddress.get(address)).find(Boolean)
        return plugin ? [[metadata.name, plugin] as const] : []
      }),
    )
  }
}
