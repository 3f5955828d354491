import type { LastActions, NodeComponent } from '../../preload/contract/topics/node-network.ts'
import type { Kernel } from '../kernel/kernel.ts'

/** Identifies the user's request that the running event follows from, or is 0. */
export function currentAction({ trace }: Kernel): number {
  const root = trace.root(trace.current)
  return root?.attributes.user === true ? root.id : 0
}

/** Where each node component last worked for the user, so that its dashboard can open there. */
export class UserActions {
  readonly listeners = new Set<() => void>()
  machines: LastActions = {}
  readonly #actions = new Map<NodeComponent, number>()

  /** The first machine that an action reaches wins, so that a rollout does not move the dashboard about. */
  record(component: NodeComponent, machine: string, action?: number): void {
    if (action !== undefined) {
      if (action <= (this.#actions.get(component) ?? 0)) return
      this.#actions.set(component, action)
    }
    if (this.machines[component] === machine) return
    this.machines = { ...this.machines, [component]: machine }
    for (const listener of this.listeners) listener()
  }
}

const byKernel = new WeakMap<Kernel, UserActions>()

export function userActionsOf(kernel: Kernel): UserActions {
  let actions = byKernel.get(kernel)
  if (!actions) byKernel.set(kernel, (actions = new UserActions()))
  return actions
}
