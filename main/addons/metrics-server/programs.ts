/**
 * The metrics-server program. It scrapes the kubelets every --metric-resolution, keeps the last two samples, and serves
 * metrics.k8s.io. Not modelled: its own certificates, and verifying the kubelets'.
 */
import type { MetricsRound } from '../../../preload/contract/topics/usage.ts'
import type { Node } from '../../api/generated/types.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import type { CommandLine } from '../../api/machinery/command-line.ts'
import { matchesSelector, parseSelector, type Selector } from '../../api/machinery/labels.ts'
import { selfSignedServer } from '../../api/machinery/x509/self-signed-server.ts'
import { HttpClient } from '../../kernel/http.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import { hosted, inClusterClient, tokenPath } from '../../node/network/in-cluster.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { withFlags } from '../shared/flags.ts'
import { usage } from './flags.ts'
import { listReadings, metricsApi, type MetricsApiParts } from './metrics-api.ts'
import { MetricsStorage } from './metrics-storage.ts'
import { parseScrape } from './resource-metrics.ts'
import type { Scrape } from './resource-metrics.ts'
import { goListen } from '../../programs/network/go-http.ts'

const scrapeTimeoutMs = 10_000
const defaultAddressTypes = ['Hostname', 'InternalDNS', 'InternalIP', 'ExternalDNS', 'ExternalIP']
const memoryBytes = 22 * 1_048_576

export function metricsServerProgram(): Program {
  return withFlags(usage, async (context, flags) => {
    const resolutionMs = flags.durationMs('metric-resolution', 0) || 60_000
    const timeoutMs = flags.durationMs('kubelet-request-timeout', 0) || scrapeTimeoutMs
    let selector: Selector
    try {
      selector = parseSelector(flags.text('node-selector') ?? '')
    } catch (error) {
      await context.stderr.write(`Error: ${(error as Error).message}\n`)
      return 1
    }
    const stopping = context.untilSignal('TERM', 'INT')
    context.useMemory(memoryBytes)
    context.load(3)
    const host = hosted(context, 'metrics-server')
    const api = inClusterClient(context, 'metrics-server/v0.8.0')
    const informers = new InformerSet(host, api)
    const nodes = informers.of(nodeKind)
    const pods = informers.of(podKind)
    const storage = new MetricsStorage(resolutionMs)
    const parts: MetricsApiParts = {
      storage,
      nodes: () => nodes.list(),
      pods: (namespace) => pods.list(namespace),
      now: () => context.clock.now(),
    }
    const { trace } = host.kernel
    const stored: MetricsRound = {
      name: 'metrics-round',
      source: context.hostname,
      periodMs: resolutionMs,
      readings: () => listReadings(parts),
    }
    const clients = new Map<string, HttpClient>()
    const scrape = async (node: Node): Promise<Scrape | undefined> => {
      const endpoint = kubeletOf(node, flags)
      if (!endpoint) return undefined
      const key = `${endpoint.address}:${endpoint.port}`
      let client = clients.get(key)
      if (!client) clients.set(key, (client = new HttpClient(host, endpoint)))
      try {
        const token = context.files.readText(tokenPath).trim()
        const { status, body } = await client.request(
          { method: 'GET', path: '/metrics/resource', headers: { authorization: `Bearer ${token}`, host: key } },
          { timeoutMs },
        )
        if (status !== 200) throw new Error(`request failed, status: "${status}"`)
        return parseScrape(body instanceof Uint8Array ? new TextDecoder().decode(body) : '', context.clock.now())
      } catch (error) {
        host.journal.error('Failed to scrape node', { err: error, node: node.metadata.name })
        return undefined
      }
    }
    const round = async (): Promise<void> => {
      const all = nodes.list().filter(({ metadata }) => matchesSelector(selector, metadata.labels))
      const scrapes = await Promise.all(all.map(scrape))
      const found = new Map<string, Scrape>()
      for (const [index, one] of scrapes.entries()) if (one) found.set(all[index]!.metadata.name, one)
      storage.store(found)
      if (trace.keepsHistory && storage.ready) trace.emit(trace.current, stored)
      const current = new Set(all.map((node) => node.metadata.name))
      if (clients.size > 2 * current.size)
        for (const [key, client] of clients) {
          client.close()
          clients.delete(key)
        }
    }
    informers.start()
    const port = flags.number('secure-port', 443)
    const listening = await goListen(
      context,
      port,
      metricsApi(parts),
      flags.text('bind-address'),
      selfSignedServer({
        subject: [{ type: 'CN', value: `localhost@${Math.floor(context.clock.now() / 1000)}` }],
        names: { dnsNames: ['localhost'], ipAddresses: ['127.0.0.1'] },
        random: context.stack.network.kernel.random.stream(`certificate of ${context.hostname}`),
        now: () => context.clock.now(),
      }),
    )
    if (!listening) return 1
    host.journal.infof(`Serving securely on ${flags.text('bind-address') ?? '[::]'}:${port}`)
    void informers.whenSynced().then(async () => {
      for (;;) {
        const startedAt = context.clock.now()
        await round()
        await context.sleep(Math.max(0, resolutionMs - (context.clock.now() - startedAt)))
      }
    })
    await stopping
    return 0
  })
}

function kubeletOf(node: Node, flags: CommandLine): Endpoint | undefined {
  const preferred = flags.list('kubelet-preferred-address-types') ?? defaultAddressTypes
  const ownPort =
    flags.flag('kubelet-use-node-status-port', false) && node.status?.daemonEndpoints?.kubeletEndpoint?.Port
  const addresses = node.status?.addresses ?? []
  // Node names do not resolve in cluster DNS, so use the first IP address of a preferred type, or else the InternalIP.
  for (const type of [...preferred, 'InternalIP']) {
    const found = addresses.find((address) => address.type === type && /^[\d.]+$|:/.test(address.address))
    if (found) return { address: found.address, port: ownPort || flags.number('kubelet-port', 10_250) }
  }
  return undefined
}
