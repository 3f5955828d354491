import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Policy } from './kinds.ts'
import { notSimulated, type Problem } from './problem.ts'
import type { ResolvedGateway, ResolvedListener } from './resolve-gateway.ts'
import { selects, type ResolvedRoute, type ResolvedRule } from './resolve-route.ts'
import type { ServiceBackend } from './resources.ts'

interface KindedPolicy {
  readonly kind: string
  readonly policy: Policy
}

/** No policy is simulated. This finds what each one attaches to, so that those requests fail. */
export class Policies {
  readonly #all: readonly KindedPolicy[]

  constructor(all: readonly KindedPolicy[]) {
    this.#all = all
  }

  /** Those on the rule, its route, the listener, the Gateway or its class. */
  ofRule(
    parent: ResolvedGateway,
    { listener }: ResolvedListener,
    { route }: ResolvedRoute,
    { rule }: ResolvedRule,
  ): KindedPolicy[] {
    return [...this.#on('HTTPRoute', route, rule.name), ...this.#ofGateway(parent, listener.name)]
  }

  ofBackend({ service, port }: ServiceBackend): KindedPolicy[] {
    return this.#on('Service', service, port.name)
  }

  /** Those that affect anything below a Gateway, which is their ancestor. */
  below(parent: ResolvedGateway): Set<Policy> {
    const found = parent.listeners.flatMap((listener) => [
      ...this.#ofGateway(parent, listener.listener.name),
      ...listener.routes.flatMap((route) => this.ofRoute(parent, listener, route)),
    ])
    return new Set(found.map(({ policy }) => policy))
  }

  ofRoute(parent: ResolvedGateway, listener: ResolvedListener, route: ResolvedRoute): KindedPolicy[] {
    if (this.#all.length === 0) return []
    return route.rules.flatMap((rule) => [
      ...this.ofRule(parent, listener, route, rule),
      ...[...rule.backends.map(({ target }) => target), ...rule.mirrors.values()].flatMap((target) =>
        'service' in target ? this.ofBackend(target) : [],
      ),
    ])
  }

  #ofGateway({ gateway, gatewayClass }: ResolvedGateway, listener: string): KindedPolicy[] {
    return [...this.#on('Gateway', gateway, listener), ...this.#on('GatewayClass', gatewayClass, undefined)]
  }

  #on(kind: string, { metadata }: KubeObject, section: string | undefined): KindedPolicy[] {
    return this.#all.filter(({ policy }) => {
      const { targetRef, targetRefs = [], targetSelectors = [] } = policy.spec ?? {}
      const isIn = (namespace = policy.metadata.namespace): boolean =>
        metadata.namespace === undefined || namespace === metadata.namespace
      return (
        [...targetRefs, ...(targetRef ? [targetRef] : [])].some(
          (ref) =>
            ref.kind === kind &&
            ref.name === metadata.name &&
            isIn(ref.namespace) &&
            (ref.sectionName ?? section) === section,
        ) ||
        targetSelectors.some(
          // A selector that can reach other namespaces counts in all of them.
          (each) =>
            each.kind === kind &&
            ((each.namespaces?.from ?? 'Same') !== 'Same' || isIn()) &&
            selects(each, metadata.labels),
        )
      )
    })
  }
}

export function policyProblem({ kind, policy: { metadata } }: KindedPolicy): Problem {
  const problem = notSimulated(kind)
  return { ...problem, message: `${problem.message}, and ${metadata.namespace}/${metadata.name} applies here` }
}
