import { BridgeError } from '../../../preload/contract/bridge.ts'
import { targetId, type Target, type TargetComponent } from '../../../preload/contract/debugger.ts'
import type { LoopRegistry } from '../../api/client/loop/registry.ts'
import { shortText } from '../../kernel/short-text.ts'

const nodesListedMax = 10

const spellings = new Map(
  'CronJob DaemonSet Deployment Endpoints EndpointSlice Job PersistentVolume PersistentVolumeClaim ReplicaSet ReplicationController ResourceClaim ResourceQuota ServiceAccount StatefulSet CA CIDR IPAM TTL'
    .split(' ')
    .map((word) => [word.toLowerCase(), word]),
)

export function targetOf(component: TargetComponent, name: string): Target {
  const id = targetId(component, name)
  const words = id.replace('collector-controller', 'collector').split('-')
  const isOnNode = component === 'kubelet' || component === 'kube-proxy'
  const title = isOnNode ? `${component} on ${name}` : words.map((word) => spellings.get(word) ?? word).join(' ')
  return { id, component, name, title }
}

/** The loops that can be held, including those whose process is down. */
export class Targets {
  readonly #registry: LoopRegistry
  readonly #nodes: ReadonlyMap<string, unknown>

  constructor(registry: LoopRegistry, nodes: ReadonlyMap<string, unknown>) {
    this.#registry = registry
    this.#nodes = nodes
  }

  names(): Record<TargetComponent, string[]> {
    const nodes = [...this.#nodes.keys()]
    const names: Record<TargetComponent, string[]> = {
      scheduler: [''],
      controllers: [],
      cloud: [],
      kubelet: nodes,
      'kube-proxy': [...nodes],
    }
    for (const [id, { component, name, loops }] of this.#registry.byId)
      // A node can register under another name than its machine's.
      if (id === name || (name && loops.length > 0 && !this.#nodes.has(name))) names[component].push(name)
    names.controllers.sort()
    return names
  }

  ids(nodesMax = Infinity): string[] {
    return (Object.entries(this.names()) as [TargetComponent, string[]][]).flatMap(([component, names]) => {
      const isLong = component.startsWith('kube') && names.length > nodesMax
      return (isLong ? [...names.slice(0, nodesMax), '…'] : names).map((name) => targetId(component, name))
    })
  }

  find(id: string): Target | undefined {
    const { byId, holds, delays } = this.#registry
    const known = byId.get(id)
    if (known) return targetOf(known.component, known.name)
    if (id === 'scheduler') return targetOf(id, '')
    const [, component, node = ''] = /^(kubelet|kube-proxy)\/(.+)$/.exec(id) ?? []
    const exists = this.#nodes.has(node) || holds.has(id) || delays.has(id)
    return exists ? targetOf(component as TargetComponent, node) : undefined
  }

  /** Throws with the valid names, and any `others` that the caller accepts. */
  get(id: string, others: readonly string[] = []): Target {
    const target = this.find(id)
    if (target) return target
    const valid = [...others, ...this.ids(nodesListedMax)].join(', ')
    throw new BridgeError({
      code: 'not-found',
      message: `unknown target "${shortText(String(id), 100)}"; use ${valid}`,
    })
  }
}
