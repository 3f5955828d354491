import type { Caller, PodName } from '../../../../preload/contract/evidence.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import type { CallSource } from '../../../kernel/network/call-watcher.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'

export interface PodIdentity {
  readonly type: 'pod'
  readonly pod: PodName
  readonly workload: string
}

/** Finds the pods behind network stacks and processes. */
export class PodIdentities {
  readonly #objects: ObjectCache
  /** null for a stack without a Pod, such as that of a live traffic client. */
  readonly #byStack = new WeakMap<NetworkStack, PodIdentity | null>()

  constructor(objects: ObjectCache) {
    this.#objects = objects
  }

  named(pod: PodName): PodIdentity | undefined {
    const found = this.#objects.get<Pod>(podKind, pod.namespace, pod.name)
    return (
      found && { type: 'pod', pod: { namespace: pod.namespace, name: pod.name }, workload: workloadKey(found.metadata) }
    )
  }

  ofStack(stack: NetworkStack | undefined): PodIdentity | undefined {
    if (!stack?.parent) return undefined
    let known = this.#byStack.get(stack)
    if (known === undefined) {
      const [namespace = '', name = ''] = stack.name.split('/')
      this.#byStack.set(stack, (known = this.named({ namespace, name }) ?? null))
    }
    return known ?? undefined
  }

  /** A pod on the host's network has no stack of its own. */
  ofSource({ stack, origin }: CallSource): PodIdentity | undefined {
    const pod = origin?.facts?.pod
    return pod && !stack.parent ? this.named(pod) : this.ofStack(stack)
  }

  /** Whether a success of `pod` ends a failure: it is the pod that failed, or that one no longer runs. */
  supersedes(pod: PodName, failed: Caller): boolean {
    if (failed.type !== 'pod' || failed.pod.name === pod.name) return true
    const phase = this.#objects.get<Pod>(podKind, failed.pod.namespace, failed.pod.name)?.status?.phase
    return phase !== 'Running' && phase !== 'Pending'
  }
}

export function stackAt(near: NetworkStack, { address }: { readonly address: string }): NetworkStack | undefined {
  return address.startsWith('127.') || address === '::1' ? near : near.network.stackAt(address, near)
}
