import type { Machine } from '../../../kernel/machine.ts'
import { hosted } from '../../../node/network/in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Dialect } from '../routing/dialect.ts'
import { upstreamKey } from '../routing/endpoints.ts'
import { HttpProxy } from '../routing/http-proxy.ts'
import { followConfig, type Subscription } from './config-stream.ts'
import type { ProxyConfig } from './proxy-controller.ts'

export interface RemoteProxy {
  /** Whether it has had a configuration. */
  readonly isConfigured: boolean
  /** Requests in flight. */
  readonly active: number
}

/** Starts a proxy that gets its routes and endpoints from a `ProxyController`. */
export function startRemoteProxy(
  machine: Machine,
  context: ProcessContext,
  dialect: Dialect,
  subscription: Omit<Subscription<ProxyConfig>, 'received'> & { rejected(error: Error): void },
): RemoteProxy {
  const state = { isConfigured: false, active: 0 }
  let upstreams: ProxyConfig['upstreams'] = {}
  const counting: Dialect = {
    ...dialect,
    forwardedHeaders(call) {
      if (!call.preview) state.active++
      return dialect.forwardedHeaders(call)
    },
    log(call, response) {
      state.active--
      dialect.log(call, response)
    },
  }
  const proxy = new HttpProxy(machine, context, counting, (service) => upstreams[upstreamKey(service)])
  void followConfig<ProxyConfig>(context, hosted(context, 'proxy'), {
    ...subscription,
    received(config) {
      upstreams = config.upstreams
      try {
        if (config.table !== proxy.table) proxy.setTable(config.table)
        state.isConfigured = true
      } catch (error) {
        subscription.rejected(error as Error)
      }
    },
  })
  return state
}
