import type { RouteTable } from '../../../../preload/contract/topics/routing.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import type { Dialect } from './dialect.ts'
import type { UpstreamSource } from './endpoints.ts'
import type { Filters } from './filters.ts'

/** What live traffic and the window's route test read from a proxy. */
export interface RunningProxy {
  readonly dialect: Dialect
  readonly table: RouteTable
  readonly upstreams: UpstreamSource
  readonly filters: Filters
  /** Its pod's network. */
  readonly stack: NetworkStack
  /** Its container's image. */
  readonly image: string
}

const proxies = new WeakMap<Kernel, Set<RunningProxy>>()

/** The proxies of a lab, oldest first. */
export function runningProxies(kernel: Kernel): Set<RunningProxy> {
  let found = proxies.get(kernel)
  if (!found) proxies.set(kernel, (found = new Set()))
  return found
}
