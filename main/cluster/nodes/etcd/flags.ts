import { parseUrl } from '../../../control-plane/etcd/membership.ts'
import type { EtcdServerOptions } from '../../../control-plane/etcd/server.ts'
import { isHostName, type Endpoint } from '../../../kernel/network/connection.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { CommandLine } from '../../../api/machinery/command-line.ts'
import { isWildcard } from '../../../kernel/network/bind.ts'
import { resolveHost } from '../../../node-commands/host/etc-hosts.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import { because } from '../../../kernel/failure-cause.ts'

export type EtcdFlags = EtcdServerOptions & Required<Pick<EtcdServerOptions, 'dataDir' | 'peerUrls'>>

/** `dataDir` is a path as the process sees it. Throws for an invalid value. */
export function readEtcdFlags(context: ProcessContext, line: CommandLine): EtcdFlags {
  const text = (name: string): string | undefined => line.text(name)
  const invalid = (name: string, expected: string): never => {
    throw because(new Error(`invalid value ${JSON.stringify(text(name))} for flag --${name}: expected ${expected}`), {
      reason: 'invalid-setting',
      setting: `--${name}`,
    })
  }
  const integer = (name: string): number | undefined => {
    const value = text(name)
    return value === undefined ? undefined : /^\d+$/.test(value) ? Number(value) : invalid(name, 'a whole number')
  }
  const bool = (name: string): boolean | undefined => (line.has(name) ? line.flag(name, false) : undefined)
  const urls = (name: string, fallback = ''): string[] => {
    const list = [...new Set((text(name) || fallback).split(','))].filter((url) => url !== '')
    return list.every(parseUrl) ? list : invalid(name, 'URLs such as https://127.0.0.1:2379')
  }
  const listeners = (name: string, fallback?: string): Endpoint[] =>
    urls(name, fallback).map((url) => {
      const { address, port } = parseUrl(url)!
      if (isHostName(address))
        throw because(new Error(`expected IP in URL for binding (${url})`), {
          reason: 'invalid-setting',
          setting: `--${name}`,
        })
      return { address: isWildcard(address) ? '*' : address, port }
    })

  const name = text('name') || 'default'
  const state = text('initial-cluster-state') ?? 'new'
  const heartbeatMs = integer('heartbeat-interval') ?? 100
  const electionTimeoutMs = integer('election-timeout') ?? 1_000
  if (heartbeatMs < 10) invalid('heartbeat-interval', 'at least 10 (shorter intervals are not simulated)')
  if (electionTimeoutMs > 50_000) invalid('election-timeout', 'at most 50000')
  if (electionTimeoutMs < 5 * heartbeatMs)
    throw new Error(
      `--election-timeout[${electionTimeoutMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`,
    )
  const progressMs = line.durationMs('watch-progress-notify-interval', 0)
  if (line.has('listen-client-urls') && !line.has('advertise-client-urls'))
    throw because(new Error('--advertise-client-urls is required when --listen-client-urls is set explicitly'), {
      reason: 'missing-setting',
      setting: '--advertise-client-urls',
    })
  const client = listeners('listen-client-urls', 'http://localhost:2379')
  return {
    name,
    dataDir: absolutePath(context.cwd, text('data-dir') || `${name}.etcd`),
    peerUrls: urls('initial-advertise-peer-urls', 'http://localhost:2380'),
    clientUrls: urls('advertise-client-urls', 'http://localhost:2379'),
    listen: {
      client,
      peer: listeners('listen-peer-urls', 'http://localhost:2380'),
      metrics: listeners('listen-metrics-urls'),
    },
    isPlain: (listener) => !urls('listen-client-urls')[client.indexOf(listener)]?.startsWith('https:'),
    initialCluster: text('initial-cluster'),
    initialClusterState:
      state === 'new' || state === 'existing' ? state : invalid('initial-cluster-state', 'new or existing'),
    initialClusterToken: text('initial-cluster-token'),
    forceNewCluster: bool('force-new-cluster'),
    heartbeatMs,
    electionTimeoutMs,
    preVote: bool('pre-vote'),
    strictReconfigCheck: bool('strict-reconfig-check'),
    learnersMax: integer('max-learners'),
    catchUpEntries: integer('snapshot-catchup-entries') || undefined,
    quotaBytes: integer('quota-backend-bytes') || undefined,
    progressNotifyIntervalMs: Math.max(100, progressMs || 600_000),
    resolve: (url) => resolveInHosts(context, url),
  }
}

function resolveInHosts(context: ProcessContext, url: string): Endpoint | undefined {
  const endpoint = parseUrl(url)
  return endpoint && { ...endpoint, address: resolveHost(context, endpoint.address) }
}
