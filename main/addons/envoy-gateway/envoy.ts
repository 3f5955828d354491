import { extensionsManual } from '../../api/kinds/routing-extensions.ts'
import { textResponse } from '../../kernel/http.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { withFlags, type Usage } from '../shared/flags.ts'
import { startRemoteProxy } from '../shared/published/remote-proxy.ts'
import { notImplemented, runUnsimulatedProxy } from '../shared/published/unsimulated-proxy.ts'
import { envoyDialect } from './dialect.ts'
import { ports } from './environment.ts'

/** The ports of a configuration's listeners and admin interface. Those of clusters come after an `endpoint` key. */
function listeningPorts(text: string): number[] {
  const sockets = text.matchAll(/(\bendpoint"?\s*:)|port_?value"?\s*:\s*"?(\d{1,5})/gi)
  let isEndpoint = false
  return [...sockets].flatMap(([, endpoint, port]) => {
    const listens = port !== undefined && !isEndpoint && Number(port) <= 65_535
    isEndpoint = endpoint !== undefined
    return listens ? Number(port) : []
  })
}

const usage: Usage = {
  program: 'envoy',
  simulated: { text: 'config-path config-yaml service-cluster' },
  short: { 'config-path': 'c' },
  noEffect:
    'base-id component-log-level concurrency cpuset-threads drain-strategy drain-time-s l log-level service-node',
}

/** Envoy. Only a proxy that Envoy Gateway configures is simulated. */
export const envoyProgram = (node: AddonNode): Program =>
  withFlags(usage, (context, flags) => {
    const inline = flags.text('config-yaml') ?? ''
    const server = /address: (envoy-gateway\S*)\s+port_value: 18000/.exec(inline)?.[1]
    const name = flags.text('service-cluster')
    if (server && name) return managedProxy(node, context, server, name)
    const path = flags.text('config-path')
    const text = path ? ifReadable(() => context.files.readText(context.path(path))) : undefined
    return runUnsimulatedProxy(context, "Envoy's own configuration", listeningPorts(`${inline}\n${text ?? ''}`))
  })

async function managedProxy(node: AddonNode, context: ProcessContext, server: string, name: string): Promise<number> {
  const stopping = context.untilSignal('TERM', 'INT')
  const warn = (text: string): void => {
    const time = new Date(context.clock.now()).toISOString().replace('T', ' ').slice(0, -1)
    void context.stderr.write(`[${time}][1][warning][config] ${text}\n`)
  }
  node.setIdleUsage(context, [3, 30])
  const proxy = startRemoteProxy(node.machine, context, envoyDialect(context), {
    server,
    port: ports.xds,
    name,
    lost: (reason) => warn(`DeltaAggregatedResources gRPC config stream to xds_cluster closed: 14, ${reason}`),
    rejected: ({ message }) =>
      warn(`delta config for type.googleapis.com/envoy.config.listener.v3.Listener rejected: ${message}`),
  })
  let isDraining = false
  const readiness = () => {
    const state = isDraining ? 'DRAINING' : proxy.isConfigured ? 'LIVE' : 'PRE_INITIALIZING'
    return textResponse(state === 'LIVE' ? 200 : 503, `${state}\n`)
  }
  context.serveHttp(ports.readiness, (exchange) => exchange.respond(readiness()))
  context.serveHttp(ports.metrics, (exchange) => {
    context.notSimulated("Envoy's metrics page", 'it is empty', { manual: extensionsManual })
    exchange.respond(textResponse(200, ''))
  })
  context.serveHttp(
    ports.admin,
    (exchange) => {
      const { method, path } = exchange.request
      if (path === '/ready') return exchange.respond(readiness())
      if (path === '/stats?filter=downstream_rq_active')
        return exchange.respond(textResponse(200, `http.downstream_rq_active: ${proxy.active}\n`))
      if (method !== 'POST' || !/^\/healthcheck\/(?:fail|ok)$/.test(path))
        return exchange.respond(notImplemented(context, "Envoy's admin interface"))
      isDraining = path.endsWith('fail')
      exchange.respond(textResponse(200, 'OK\n'))
    },
    '127.0.0.1',
  )
  await stopping
  return 0
}
