import { ClientMetrics, CountedTransport } from '../../api/client/client-metrics.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { HealthChecks, pingCheck } from '../../api/client/health-checks.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { Loop } from '../../api/client/loop/loop.ts'
import { leaderElection, type LeaderElection } from '../../api/client/leader-election.ts'
import { defaultRateLimits, type RateLimit } from '../../api/client/rate-limit.ts'
import { RateLimiters } from '../../api/client/rate-limiter.ts'
import { RetryingTransport } from '../../api/client/retrying-transport.ts'
import { restClient } from '../../api/client/rest-client.ts'
import { serveSecurePort, type SecureServing } from '../../api/client/secure-port.ts'
import { seriesEventRecorder } from '../../api/client/series-event-recorder.ts'
import type { ApiClient, Informer, Informers } from '../../api/client/contract.ts'
import type { Pod } from '../../api/generated/types.ts'
import { replicaSetKind } from '../../api/kinds/apps/replica-set.ts'
import { statefulSetKind } from '../../api/kinds/apps/stateful-set.ts'
import { namespaceKind } from '../../api/kinds/core/cluster/namespace.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { replicationControllerKind } from '../../api/kinds/core/pod-template/replication-controller.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { podDisruptionBudgetKind } from '../../api/kinds/policy/pod-disruption-budget.ts'
import { runningVersion, runningRelease } from '../../api/machinery/kubernetes-version.ts'
import { HttpClient, type ClientCertificate, type HttpTransport } from '../../kernel/http.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import { hostPort, type Endpoint } from '../../kernel/network/connection.ts'
import { deviceInformers } from './devices/device-sources.ts'
import { schedulerSettings } from './configuration/flags.ts'
import { profilePlugins } from './configuration/profile-plugins.ts'
import { defaultPlugins } from './plugins/default-plugins.ts'
import { handleEvents } from './event-handlers.ts'
import { podResourcesText } from './metrics.ts'
import { Scheduler, type SchedulerProfile } from './scheduler.ts'
import { defaultSpreadingSelector } from './spreading.ts'
import { queuesView, schedulerMetrics } from './view.ts'
import { volumeInformers } from './volumes/volume-sources.ts'
import type { Release } from '../../api/machinery/releases.ts'

export interface KubeSchedulerOptions {
  /** The API server's endpoint. A function is called for each new connection. */
  readonly server?: Endpoint | (() => Endpoint)
  /** Default: `system:kube-scheduler`. */
  readonly certificate?: ClientCertificate
  /** Overrides `server` and `certificate`. */
  readonly transport?: (process: Process) => HttpTransport
  /** Overrides all of the above, for tests. */
  readonly client?: (process: Process) => ApiClient
  /** Default: one, `default-scheduler`, with the default plugins. */
  readonly profiles?: readonly SchedulerProfile[]
  /** 0 (default): adaptive. */
  readonly percentageOfNodesToScore?: number
  /** Default: 50 requests a second, with a burst of 100. */
  readonly rateLimit?: RateLimit
  /** --leader-elect; default true. */
  readonly leaderElect?: boolean
  /** Default: `kube-scheduler` in `kube-system`. */
  readonly lease?: { readonly name: string; readonly namespace: string }
  /** --secure-port; default 10259, 0 = none. */
  readonly port?: number
  readonly serving?: SecureServing
  /** Write each decision into annotations of its pod, under kube-scheduler-simulator's keys; default false. */
  readonly annotates?: boolean
  /** The command line without argv[0]. It overrides the other options. */
  readonly flags?: readonly string[]
  /** Reads the `--config` file. Throws if it cannot be read. */
  readonly readText?: (path: string) => string
}

interface StartOptions extends KubeSchedulerOptions {
  readonly initialBackoffMs?: number
  readonly maxBackoffMs?: number
}

/**
 * kube-scheduler: schedules the pods of its profiles while it is the elected leader. Follows upstream's scheduling
 * framework, without extenders. As upstream, the process exits when it loses the lease.
 */
export function kubeScheduler(given: KubeSchedulerOptions): (process: Process) => Program {
  return (process) => {
    try {
      return start(
        process,
        given.flags ? { ...given, ...optionsOf(runningRelease(process), given.flags, given.readText) } : given,
      )
    } catch (error) {
      process.journal.error('command failed', { err: (error as Error).message })
      process.clock.after(exitDelayMs, () => process.scope.close())
      return {}
    }
  }
}

/** The delay before a misconfigured scheduler exits. */
const exitDelayMs = 120

/** The options from the flags and the configuration file. */
function optionsOf(
  release: Release,
  flags: readonly string[],
  readText: (path: string) => string = (path) => {
    throw new Error(`open ${path}: no such file or directory`)
  },
): Partial<StartOptions> {
  const { configuration, leaderElect, port, annotates, rateLimit } = schedulerSettings(flags, readText)
  const { profiles, percentageOfNodesToScore, podInitialBackoffMs, podMaxBackoffMs } = configuration
  return {
    leaderElect,
    lease: configuration.lease,
    port,
    annotates,
    rateLimit,
    percentageOfNodesToScore,
    initialBackoffMs: podInitialBackoffMs,
    maxBackoffMs: podMaxBackoffMs,
    profiles: profiles.map((profile) => ({
      schedulerName: profile.schedulerName,
      plugins: (dependencies) =>
        profilePlugins(
          profile.schedulerName,
          defaultPlugins({ ...dependencies, arguments: profile.arguments, release }),
          profile.plugins,
        ),
      ...(profile.percentageOfNodesToScore !== undefined && {
        percentageOfNodesToScore: profile.percentageOfNodesToScore,
      }),
    })),
  }
}

function start(process: Process, options: StartOptions): Program {
  const requests = new ClientMetrics()
  const server = typeof options.server === 'function' ? options.server() : options.server
  const host = server ? hostPort(server) : ''
  const connect = clientFactory(process, options, requests, host)
  const client = connect('scheduler')
  const informers = new InformerSet(process, client)
  const loop = new Loop(process, 'scheduler')
  const view = loop.view(informers)
  const pods = view.of(podKind, { fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' })
  const scheduler = makeScheduler(process, client, connect('scheduler'), view, pods, loop, options)
  let election: LeaderElection | undefined
  process.expose('queues', () => queuesView(scheduler))
  process.expose('placements', () => scheduler.metrics.placements.toReversed())
  process.expose('decisions', () => scheduler.decisions.list())
  process.expose('informers', () => informers.snapshot())
  process.journal.info('Starting Kubernetes Scheduler', { version: runningVersion(process) })
  let isSynced = false
  const port = options.port ?? 10259
  if (port !== 0) {
    const pages = {
      '/metrics': () =>
        schedulerMetrics(scheduler, {
          leading: election?.isLeader ?? true,
          version: runningVersion(process),
          process,
          requests,
          host,
          now: process.clock.now(),
        }),
      '/metrics/resources': () => podResourcesText(pods.list()),
    }
    serveSecurePort(process, {
      component: 'kube-scheduler',
      port,
      client: connect('scheduler'),
      serving: options.serving,
      health: schedulerHealth(options.leaderElect !== false, () => isSynced),
      pages,
    })
  }
  informers.start()
  process.journal.info('Waiting for caches to sync')
  void informers.whenSynced().then(() => {
    isSynced = true
    process.journal.info('Caches are synced')
  })
  const run = (): void => {
    void informers.whenSynced().then(() => {
      if (process.scope.closed) return
      scheduler.run()
    })
  }
  if (options.leaderElect === false) run()
  else {
    const electing = connect('leader-election')
    election = leaderElection(process, electing, {
      ...(options.lease ?? { name: 'kube-scheduler' }),
      identity: `${process.machine.name}_${process.random.uuid()}`,
      events: eventRecorder(process, electing, 'default-scheduler'),
      onStarted: run,
      onStopped: () => {
        process.journal.error('Leaderelection lost')
        process.scope.close()
      },
      onNewLeader: () => process.changed('leader-election'),
    })
    process.expose('leader-election', () => ({
      isLeader: election?.isLeader ?? false,
      leader: election?.leader ?? '',
      lease: election?.lease?.spec ?? null,
    }))
  }
  return { stop: () => election?.stop() }
}

function schedulerHealth(elects: boolean, isSynced: () => boolean): HealthChecks {
  return new HealthChecks([
    pingCheck('ping', 'livez'),
    elects ? pingCheck('leaderElection', 'healthz', 'readyz') : pingCheck('ping', 'healthz'),
    pingCheck('shutdown', 'readyz'),
    {
      name: 'sched-handler-sync',
      endpoints: ['readyz'],
      problem: () => (isSynced() ? undefined : 'handlers are not fully synchronized'),
    },
  ])
}

function makeScheduler(
  process: Process,
  client: ApiClient,
  eventClient: ApiClient,
  informers: Informers,
  pods: Informer<Pod>,
  loop: Loop,
  options: StartOptions,
): Scheduler {
  const nodes = informers.of(nodeKind)
  const namespaces = informers.of(namespaceKind)
  const workloads = {
    services: informers.of(serviceKind),
    replicationControllers: informers.of(replicationControllerKind),
    replicaSets: informers.of(replicaSetKind),
    statefulSets: informers.of(statefulSetKind),
  }
  const volumes = volumeInformers(informers, pods, nodes)
  const devices = deviceInformers(informers)
  const budgets = informers.of(podDisruptionBudgetKind)
  const scheduler = new Scheduler({
    loop,
    process,
    client,
    eventsOf: (schedulerName) => seriesEventRecorder(process, eventClient, schedulerName, process.machine.name),
    pods,
    sources: {
      namespaceLabels: (namespace) => namespaces.get(undefined, namespace)?.metadata.labels,
      spreadingSelector: (pod) => defaultSpreadingSelector(pod, workloads),
    },
    volumes,
    devices,
    budgetsOf: (namespace) => budgets.list(namespace),
    ...(options.annotates !== undefined && { annotates: options.annotates }),
    profiles: options.profiles ?? [{ schedulerName: 'default-scheduler' }],
    percentageOfNodesToScore: options.percentageOfNodesToScore ?? 0,
    ...(options.initialBackoffMs !== undefined && { initialBackoffMs: options.initialBackoffMs }),
    ...(options.maxBackoffMs !== undefined && { maxBackoffMs: options.maxBackoffMs }),
  })
  handleEvents({
    pods,
    nodes,
    storage: volumes,
    devices,
    cache: scheduler.cache,
    queue: scheduler.queue,
    frameworks: scheduler.frameworks,
  })
  return scheduler
}

/** Each client has its own rate limiter. */
function clientFactory(
  process: Process,
  options: KubeSchedulerOptions,
  requests: ClientMetrics,
  host: string,
): (part: string) => ApiClient {
  if (options.client) {
    const client = options.client(process)
    return () => client
  }
  const transport = new CountedTransport(transportOf(process, options), requests, process.clock)
  const limiters = new RateLimiters(process, host, requests)
  return (part) =>
    restClient(new RetryingTransport(transport, process.clock), {
      userAgent: `kube-scheduler/${runningVersion(process)} (linux/amd64) kubernetes/${part}`,
      limiter: limiters.create(options.rateLimit ?? defaultRateLimits['kube-scheduler']),
    })
}

function transportOf(process: Process, options: KubeSchedulerOptions): HttpTransport {
  if (options.transport) return options.transport(process)
  if (!options.server) throw new Error('kube-scheduler needs a server, a transport or a client')
  return new HttpClient(
    process,
    options.server,
    options.certificate ?? { commonName: 'system:kube-scheduler', organizations: [] },
  )
}
