import type { TrafficKind } from '../../../kernel/traffic-kind.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Delivery, Network } from '../../../kernel/network/network.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import type { Span } from '../../../kernel/trace.ts'
import { invocationOf } from '../history/command.ts'
import { opensSession } from '../recording/traffic-owners.ts'
import type { MessageBatch, MessageFlow, MessageQuery, PathEnd } from '../../../../preload/contract/observe.ts'
import { isEventful, liveMsAfter } from '../../../../preload/contract/eventful.ts'
import { hasNoPodObject } from '../../../node/network/policy/node-policies.ts'
import { untracedClient } from '../../../node-commands/clients/request-trace.ts'
import { Coalescer } from '../polling/coalesce.node.ts'

const batchPeriodMs = 100
/** Each batch wakes the window, so heartbeats and probes alone are sent less often. */
const routinePeriodMs = 500
const flowsMax = 400
/** Beyond this many distinct flows in one batch, flows that differ only in their label are merged. */
const distinctMax = 200

/** The process behind each well-known port of a node. */
const processByPort: Readonly<Record<number, string>> = {
  2379: 'etcd',
  2380: 'etcd',
  2381: 'etcd',
  6443: 'kube-apiserver',
  10249: 'kube-proxy',
  10250: 'kubelet',
  10256: 'kube-proxy',
  10257: 'kube-controller-manager',
  10259: 'kube-scheduler',
}

type OpenFlow = { -readonly [K in keyof MessageFlow]: MessageFlow[K] }

/**
 * Batches network messages for the window, merging similar ones and dropping the excess. Costs nothing without a
 * listener.
 */
export class MessageFeed {
  /** Whether the user has called an API server from outside the lab. */
  hasOutsideUser = false
  readonly #kernel: Kernel
  readonly #network: Network
  readonly #listeners = new Set<(batch: MessageBatch) => void>()
  readonly #coalescer: Coalescer
  #flows = new Map<string, OpenFlow>()
  #dropped = 0
  /** How many listeners want heartbeats and probes while nothing else happens. */
  #routineListeners = 0
  #unsubscribe: (() => void) | undefined

  constructor(kernel: Kernel, network: Network) {
    this.#kernel = kernel
    this.#network = network
    this.#coalescer = new Coalescer(batchPeriodMs, () => this.#flush())
  }

  listen(emit: (batch: MessageBatch) => void, { userOnly, skipsRoutine }: MessageQuery = {}): () => void {
    const listener = (batch: MessageBatch): void => {
      const flows = userOnly ? batch.flows.filter(({ user }) => user) : batch.flows
      if (!userOnly || flows.length > 0) emit({ ...batch, flows })
    }
    const wantsRoutine = !userOnly && !skipsRoutine
    this.#listeners.add(listener)
    if (wantsRoutine) this.#routineListeners++
    this.#unsubscribe ??= this.#network.onDelivery((delivery) => this.#add(delivery))
    return () => {
      if (this.#listeners.delete(listener) && wantsRoutine) this.#routineListeners--
      if (this.#listeners.size > 0) return
      this.#unsubscribe?.()
      this.#unsubscribe = undefined
    }
  }

  /** Adds a request from outside the simulated network, such as from the host's kubectl or the window. */
  addOutside(agent: string, machine: string, kind: TrafficKind, label: string, user: boolean): void {
    this.hasOutsideUser ||= user
    if (this.#listeners.size === 0) return
    this.#merge({
      from: { machine: '', process: agent },
      to: { machine, process: 'kube-apiserver' },
      kind,
      label,
      count: 1,
      bytes: 0,
      sentAt: this.#kernel.now(),
      transitMs: 0.1,
      spanId: this.#kernel.trace.current,
      user,
    })
  }

  close(): void {
    this.#unsubscribe?.()
    this.#coalescer.stop()
  }

  #add(delivery: Delivery): void {
    // The map draws live traffic on its Service's own lines.
    if (delivery.dialer === untracedClient || hasNoPodObject(delivery.from) || hasNoPodObject(delivery.to)) return
    const root = delivery.cause === 0 ? undefined : this.#kernel.trace.root(delivery.cause)
    const { kind, label, isHandshake, bytes } = delivery.message
    this.#merge({
      from: endOf(delivery.from, delivery.fromPort, delivery.fromDialer ? delivery.dialer : ''),
      to: endOf(delivery.to, delivery.toPort, delivery.fromDialer ? '' : delivery.dialer),
      kind,
      label,
      isHandshake,
      count: 1,
      bytes,
      sentAt: delivery.sentAt,
      transitMs: delivery.arrivesAt === undefined ? -1 : delivery.arrivesAt - delivery.sentAt,
      spanId: delivery.cause,
      user: root?.attributes.user === true && !isApplications(delivery, root),
    })
  }

  #merge(flow: OpenFlow): void {
    if (this.#routineListeners === 0 && !this.#coalescer.isLive && !isEventful(flow)) return
    const ends = `${flow.from.machine}/${flow.from.process}/${flow.from.pod ?? ''}>${flow.to.machine}/${flow.to.process}/${flow.to.pod ?? ''}|${flow.kind}|${flow.user}`
    const key = this.#flows.size < distinctMax ? `${ends}|${flow.label}` : ends
    const known = this.#flows.get(key)
    if (known) {
      known.count++
      known.bytes += flow.bytes
    } else if (this.#flows.size < flowsMax) this.#flows.set(key, flow)
    else this.#dropped++
    if (isEventful(flow)) this.#coalescer.stayLive(liveMsAfter(flow))
    this.#coalescer.pokeWithin(this.#coalescer.isLive ? batchPeriodMs : routinePeriodMs)
  }

  #flush(): void {
    const batch: MessageBatch = { time: this.#kernel.now(), flows: [...this.#flows.values()], dropped: this.#dropped }
    this.#flows = new Map()
    this.#dropped = 0
    for (const listener of this.#listeners) listener(batch)
  }
}

/** A pod's own calls descend from the request that created it, but are the user's only if the command named a program. */
function isApplications({ message: { kind } }: Delivery, root: Span): boolean {
  if ((kind !== 'traffic' && kind !== 'dns') || root.end === undefined) return false
  const invocation = invocationOf(root)
  return root.attributes.method !== undefined && invocation !== undefined && !opensSession(invocation)
}

function endOf(stack: NetworkStack, port: number, dialer: string): PathEnd {
  if (stack.parent) return { machine: stack.machine, process: '', pod: stack.name }
  // A node's kubectl is the user's terminal, which the map draws outside the cluster.
  if (dialer === 'kubectl') return { machine: '', process: dialer }
  return { machine: stack.machine, process: dialer || processByPort[port] || '' }
}
