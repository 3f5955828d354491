import { readEtcdCommandLine } from '../../../control-plane/etcd/flag-names.ts'
import { parseUrl } from '../../../control-plane/etcd/membership.ts'
import type { EtcdServerOptions } from '../../../control-plane/etcd/server.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

export type EtcdFlags = EtcdServerOptions & Required<Pick<EtcdServerOptions, 'dataDir' | 'peerUrls'>>

const isAddress = (host: string): boolean => /^[\d.]+$|:/.test(host)

/** Reads etcd's flags and `ETCD_*` variables. `dataDir` is a path in the container. Throws for an invalid value. */
export function readEtcdFlags(context: ProcessContext): EtcdFlags {
  const { argv, env, stack } = context
  const line = readEtcdCommandLine(argv, env)
  const text = (name: string): string | undefined => line.text(name)
  const invalid = (name: string, expected: string): never => {
    throw new Error(`invalid value ${JSON.stringify(text(name))} for flag --${name}: expected ${expected}`)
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
      if (!isAddress(address)) throw new Error(`expected IP in URL for binding (${url})`)
      if (address === '0.0.0.0' || address === '::') return { address: '*', port }
      if (address.startsWith('127.') || address === '::1' || stack.owns(address)) return { address, port }
      throw new Error(`listen tcp ${address}:${port}: bind: cannot assign requested address`)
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
  return {
    name,
    dataDir: context.path(text('data-dir') || `${name}.etcd`),
    peerUrls: urls('initial-advertise-peer-urls', 'http://localhost:2380'),
    clientUrls: urls('advertise-client-urls', 'http://localhost:2379'),
    listen: {
      client: listeners('listen-client-urls', 'http://localhost:2379'),
      peer: listeners('listen-peer-urls', 'http://localhost:2380'),
      metrics: listeners('listen-metrics-urls'),
    },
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

function resolveInHosts({ files }: ProcessContext, url: string): Endpoint | undefined {
  const endpoint = parseUrl(url)
  if (!endpoint || isAddress(endpoint.address)) return endpoint
  for (const line of files.exists('/etc/hosts') ? files.readText('/etc/hosts').split('\n') : []) {
    const [address = '', ...names] = line.split('#')[0]!.trim().split(/\s+/)
    if (names.includes(endpoint.address)) return { address, port: endpoint.port }
  }
  return undefined
}
