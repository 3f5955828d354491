import type { RouteRule } from '../../../preload/contract/topics/routing.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { extensionsManual } from '../../api/kinds/routing-extensions.ts'
import { canonicalJson } from '../../api/machinery/hash.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { isWildcard } from '../../programs/network/bind.ts'
import { goFetch } from '../../programs/network/go-http.ts'
import type { AddonNode } from '../shared/addon.ts'
import { operandsOf } from '../shared/flags.ts'
import { syncLoop } from '../shared/published/sync-loop.ts'
import { runUnsimulatedProxy } from '../shared/published/unsimulated-proxy.ts'
import { HttpProxy } from '../shared/routing/http-proxy.ts'
import { CrdProvider } from './crd-provider.ts'
import { traefikDialect, type ServerState } from './dialect.ts'
import { GatewayProvider } from './gateway-provider.ts'
import { IngressProvider } from './ingress-provider.ts'
import { logger, type Log } from './log.ts'
import { NginxProvider } from './nginx-provider.ts'
import type { Provider, ProviderHost } from './provider.ts'
import { DynamicConfiguration, routeTable } from './routers.ts'
import { ConfigurationError, StaticConfiguration } from './static-configuration.ts'

const providerTypes = {
  kubernetesingress: IngressProvider,
  kubernetesingressnginx: NginxProvider,
  kubernetescrd: CrdProvider,
  kubernetesgateway: GatewayProvider,
}

export const traefikProgram =
  (node: AddonNode): Program =>
  async (context) => {
    const { version } = context.settings as { readonly version: string }
    const [major = 3, minor = Infinity] = (version.match(/\d+/g) ?? []).map(Number)
    const [command] = operandsOf(context)
    if (command === 'version') {
      await context.stdout.write(`Version:      ${version}\nOS/Arch:      linux/amd64\n`)
      return 0
    }
    if (major < 2) return runUnsimulatedProxy(context, 'Traefik v1', [80])
    try {
      if (command === 'healthcheck') return await healthCheck(context, new StaticConfiguration(context))
      const options = new StaticConfiguration(context)
      const log = logger(context, options, major === 2)
      log('info', `Traefik version ${version}`, { version })
      return await serve(node, context, options, [major, minor], log)
    } catch (error) {
      if (!(error instanceof ConfigurationError)) throw error
      await context.stderr.write(`command traefik error: ${error.message}\n`)
      return 1
    }
  }

async function healthCheck(context: ProcessContext, options: StaticConfiguration): Promise<number> {
  const entryPoint = options.entryPoints.find(({ name }) => name === options.servedOn('ping'))
  const reply = entryPoint && (await goFetch(context, `http://127.0.0.1:${entryPoint.port}/ping`))
  const error = !reply
    ? 'please enable `ping` to use health check'
    : !reply.ok
      ? reply.error
      : reply.status === 200
        ? undefined
        : `status ${reply.status}`
  await context.stdout.write(error ? `Error calling healthcheck: ${error}\n` : `OK: http://:${entryPoint!.port}/ping\n`)
  return error ? 1 : 0
}

/** The file provider is not simulated, but its default TLS options would also protect the Kubernetes routes. */
function hasClientAuth(context: ProcessContext, options: StaticConfiguration): boolean {
  const { files } = context
  const [file, folder] = [options.text('providers.file.filename'), options.text('providers.file.directory')]
  const inFolder = folder ? ifReadable(() => files.list(context.path(folder)).map((name) => `${folder}/${name}`)) : []
  return [...(file ? [file] : []), ...(inFolder ?? [])].some((each) => {
    const text = ifReadable(() => files.readText(context.path(each))) ?? ''
    return /^[^#\n]*clientAuth/im.test(text) && /\bdefault\b/.test(text)
  })
}

async function serve(
  node: AddonNode,
  context: ProcessContext,
  options: StaticConfiguration,
  version: ProviderHost['version'],
  log: Log,
): Promise<number> {
  const stopping = context.untilSignal('TERM', 'INT')
  const note = (feature: string, instead: string, assumed?: { failsRequests: true }): void =>
    context.notSimulated(feature, instead, { manual: extensionsManual, assumed })
  const failing = options.entryPoints.map(({ failingOption }) => failingOption)
  for (const name of options.notSimulated.filter((each) => !failing.includes(each)))
    note(`Traefik's option ${name}`, 'it has no effect')
  for (const name of options.otherProviders)
    note(`Traefik's option ${name}`, 'requests that no Kubernetes route takes get status 501', { failsRequests: true })
  for (const { name, host } of options.entryPoints)
    if (!isWildcard(host)) note(`the address of Traefik's entry point ${name}`, 'it does not listen; give only a port')
  node.warnNotSimulated(
    context.scope,
    'traefik',
    [...options.otherProviders, ...options.notSimulated].map((name) => `--${name}`),
  )
  node.setIdleUsage(context, [2, 40])

  const providers: Provider[] = []
  const state: ServerState = { isTerminating: false, active: 0, routerNames: new WeakMap<RouteRule, string>() }
  const proxy = new HttpProxy(node.machine, context, traefikDialect(context, options, state), (service, preview) => {
    for (const { upstreams } of providers) {
      const upstream = upstreams(service, preview)
      if (upstream) return upstream
    }
    return undefined
  })
  let reported = new Set<string>()
  const reload = (): void => {
    const found = new DynamicConfiguration()
    for (const provider of providers) provider.load(found)
    if (hasClientAuth(context, options)) found.tlsRefusal = found.refusal("clientAuth in Traefik's file provider")
    const table = routeTable(options, found, state.routerNames)
    proxy.setTable(table)
    const errors = new Map(found.errors.map((error) => [canonicalJson(error), error]))
    for (const [key, { message, fields }] of errors) if (!reported.has(key)) log('error', message, fields)
    for (const feature of found.notSimulated)
      if (!reported.has(feature)) note(feature, 'Traefik fails the routes that depend on it')
    reported = new Set([...errors.keys(), ...found.notSimulated])
  }
  try {
    reload()
  } catch (error) {
    throw new ConfigurationError(`error while building entryPoint: error opening listener: ${(error as Error).message}`)
  }

  const writeStatuses = syncLoop(
    context.clock,
    async () => {
      for (const provider of providers) await provider.writeStatuses?.()
    },
    ({ message }) => log('error', 'Error while updating ingress status', { error: message }),
  )
  const changed = syncLoop(
    context.clock,
    () => {
      reload()
      writeStatuses()
    },
    ({ message }) => log('error', 'Error while loading the configuration', { error: message }),
  )
  const enabled = Object.entries(providerTypes).filter(([name]) => options.isOn(`providers.${name}`))
  if (enabled.length > 0 && !context.env.has('KUBERNETES_SERVICE_HOST'))
    log('error', 'Cannot start the provider', { error: 'endpoint missing for external cluster client' })
  else if (enabled.length > 0) {
    const host = hosted(context, 'traefik')
    const client = inClusterClient(context, 'traefik')
    const informers = new InformerSet(host, client)
    for (const [name, Type] of enabled) {
      log('info', 'Starting provider', { providerName: name })
      providers.push(new Type({ host, client, informers, options, version, changed }))
    }
    informers.start()
  }

  await stopping
  state.isTerminating = true
  log('info', 'Stopping server gracefully')
  const longest = (name: string, otherwise: number): number =>
    Math.max(
      0,
      ...options.entryPoints.map((each) =>
        options.durationMs(`entrypoints.${each.name}.transport.lifecycle.${name}`, otherwise),
      ),
    )
  await context.sleep(longest('requestacceptgracetimeout', 0))
  const deadline = context.clock.now() + longest('gracetimeout', 10_000)
  while (state.active > 0 && context.clock.now() < deadline) await context.sleep(20)
  log('info', 'Server stopped')
  return 0
}
