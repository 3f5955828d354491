import { ClientMetrics, CountedTransport } from '../../api/client/client-metrics.ts'
import { runController, type ControllerDefinition, type RunningController } from '../../api/client/controller.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { leaderElection, type LeaderElection } from '../../api/client/leader-election.ts'
import { managerHealth, startWhenSynced } from '../../api/client/manager-health.ts'
import { defaultRateLimits, type RateLimit } from '../../api/client/rate-limit.ts'
import { RateLimiters } from '../../api/client/rate-limiter.ts'
import { RetryingTransport } from '../../api/client/retrying-transport.ts'
import { restClient } from '../../api/client/rest-client.ts'
import { serveSecurePort, type SecureServing } from '../../api/client/secure-port.ts'
import type { FlagFiles } from '../../api/machinery/command-line.ts'
import { runningVersion, runningRelease } from '../../api/machinery/kubernetes-version.ts'
import { HttpClient, type ClientCertificate, type HttpTransport } from '../../kernel/http.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { CertificateAuthority } from './certificate-signing-request/certificate.ts'
import { rateLimitOf } from './client-rate-limits.ts'
import { managerSettings } from './command-line.ts'
import { ControllerSwitch } from './controller-names.ts'
import { controllersOf } from './controllers.ts'
import { serviceAccountCredentials } from './framework/service-account-credentials.ts'
import type { SecretTokenClaims } from './service-account/tokens-controller.ts'
import type { AutoscalerSettings } from './horizontal-pod-autoscaler/settings.ts'
import { metricsText, type ManagerFacts } from './metrics/metrics-page.ts'
import { writeCounter } from './write-counter.ts'
import { isAvailable } from '../../api/machinery/feature-gates/gates.ts'
import { because } from '../../kernel/failure-cause.ts'

export interface KubeControllerManagerOptions {
  /** The API server's endpoint. A function is called for each new connection. */
  readonly server?: Endpoint | (() => Endpoint)
  /** Default: `system:kube-controller-manager`. */
  readonly certificate?: ClientCertificate
  /** Overrides `server` and `certificate`. */
  readonly transport?: (process: Process) => HttpTransport
  /** The connection for controllers that have credentials of their own. Default: one to `server`. */
  readonly anonymousTransport?: (process: Process) => HttpTransport
  /** --use-service-account-credentials; default true if there is a `server`. */
  readonly usesServiceAccounts?: boolean
  /** --leader-elect; default true. */
  readonly leaderElect?: boolean
  /** --root-ca-file: PEM for every namespace's kube-root-ca.crt. */
  readonly rootCertificate?: string
  /** --service-account-private-key-file: signs the tokens in service account Secrets, which stay empty without it. */
  readonly signToken?: (claims: SecretTokenClaims) => string
  /** --cluster-signing-cert-file and -key-file. Without it, CSRs are not signed. */
  readonly certificateAuthority?: CertificateAuthority
  /** --cluster-signing-duration; default a year. */
  readonly signingDurationMs?: number
  /** --cluster-cidr: one CIDR, or two separated by a comma; default 10.244.0.0/16. */
  readonly clusterCidr?: string
  /** --service-cluster-ip-range. */
  readonly serviceCidrs?: readonly string[]
  /** --node-cidr-mask-size-ipv4; default 24. */
  readonly nodeCidrMaskSize?: number
  /** --allocate-node-cidrs; default true. */
  readonly allocateNodeCidrs?: boolean
  /** --node-monitor-grace-period; default 50 000. */
  readonly nodeMonitorGracePeriodMs?: number
  /** --node-startup-grace-period; default 60 000. */
  readonly nodeStartupGracePeriodMs?: number
  /** --terminated-pod-gc-threshold; default 12 500. */
  readonly terminatedPodsMax?: number
  /** --horizontal-pod-autoscaler-…. */
  readonly autoscaler?: AutoscalerSettings
  /** --kube-api-qps and --kube-api-burst, applied to each controller separately; default 20 and 30. */
  readonly rateLimit?: RateLimit
  /** --concurrent-…-syncs, by controller; default: each controller's own. */
  readonly workers?: Readonly<Record<string, number>>
  /** --controllers: `*`, `name`, `-name`; default `*`. */
  readonly controllers?: readonly string[]
  /** --secure-port; default 10257, 0 = none. */
  readonly port?: number
  readonly serving?: SecureServing
  /** The command line without argv[0]. It overrides the other options. */
  readonly flags?: readonly string[]
  /** Reads the files that flags refer to. */
  readonly files?: FlagFiles
}

/** The delay before a misconfigured manager exits. */
const exitDelayMs = 120

/**
 * kube-controller-manager: runs all controllers on shared informers while it is the elected leader. Each controller
 * can use its own service account. As upstream, the process exits when it loses the lease,
 * and must be restarted.
 */
export function kubeControllerManager(given: KubeControllerManagerOptions): (process: Process) => Program {
  return (process) => {
    let options: KubeControllerManagerOptions
    let definitions: readonly ControllerDefinition[]
    try {
      options = given.flags && given.files ? managerSettings(given, given.flags, given.files) : given
      definitions = enabled(options).filter((definition) => isAvailable(definition, runningRelease(process)))
    } catch (error) {
      process.journal.error('command failed', { err: (error as Error).message })
      process.clock.after(exitDelayMs, () => process.scope.close())
      return {}
    }
    const requests = new ClientMetrics()
    const counted = (uncounted: HttpTransport): HttpTransport =>
      new RetryingTransport(new CountedTransport(uncounted, requests, process.clock), process.clock)
    const transport = counted(transportOf(process, options))
    const userAgent = (part: string): string =>
      `kube-controller-manager/${runningVersion(process)} (linux/amd64) kubernetes/${part}`
    const { rateLimit = defaultRateLimits['kube-controller-manager'] } = options
    const limiters = new RateLimiters(process, hostOf(options), requests)
    const manager = restClient(transport, { userAgent: userAgent('tokens'), limiter: limiters.create(rateLimit) })
    const { server, anonymousTransport, usesServiceAccounts = true } = options
    const credentials =
      server && usesServiceAccounts
        ? serviceAccountCredentials(
            process,
            counted(anonymousTransport?.(process) ?? new HttpClient(process, server)),
            {
              tokens: manager,
              accounts: restClient(transport, { userAgent: userAgent('kube-controller-manager') }),
            },
          )
        : (): HttpTransport => transport
    const running: RunningController[] = []
    let election: LeaderElection | undefined
    const facts = (): ManagerFacts => ({
      controllers: running.map((each) => each.view()),
      metrics: running.map((each) => each.metrics),
      election,
      client: requests,
      host: hostOf(options),
      process,
      now: process.clock.now(),
      version: runningVersion(process),
    })
    process.journal.info('Starting', { version: runningVersion(process) })
    const health = managerHealth(options.leaderElect !== false)
    const port = options.port ?? 10257
    if (port !== 0)
      serveSecurePort(process, {
        component: 'kube-controller-manager',
        port,
        client: restClient(transport, { userAgent: userAgent('kube-controller-manager') }),
        serving: given.serving,
        health,
        pages: { '/metrics': () => metricsText(facts()) },
      })

    const runAll = (): void => {
      const informers = new InformerSet(process, restClient(transport, { userAgent: userAgent('shared-informers') }))
      process.expose('informers', () => informers.snapshot())
      process.expose('controllers', () => running.map((each) => each.queueMetrics()))
      process.expose('queue-depths', () =>
        Object.fromEntries(
          running.filter(({ queue }) => queue.length > 0).map(({ name, queue }) => [name, queue.length]),
        ),
      )
      const countingWrites = writeCounter(process)
      for (const definition of definitions) {
        const signed = definition.actsAsManager ? transport : credentials(definition.name)
        const client = restClient(countingWrites(definition.name, signed), {
          userAgent: userAgent(definition.name),
          limiter: limiters.create(rateLimitOf(definition.name, rateLimit)),
          // Upstream has separate clients for discovery, scale and metrics.
          rawLimiter: limiters.create(rateLimitOf(definition.name, rateLimit)),
        })
        const view = informers.view()
        const events = eventRecorder(process, client, definition.eventSource ?? definition.name)
        const controller = runController(definition, { process, client, informers: view, events }, true)
        running.push(controller)
        startWhenSynced(process, health, definition.name, view.whenSynced(), () => controller.start())
      }
      process.changed('controllers')
      informers.start()
    }

    if (options.leaderElect === false) runAll()
    else {
      const client = restClient(transport, {
        userAgent: userAgent('leader-election'),
        timeoutMs: 5_000,
        limiter: limiters.create(rateLimit),
      })
      election = leaderElection(process, client, {
        name: 'kube-controller-manager',
        identity: `${process.machine.name}_${process.random.uuid()}`,
        events: eventRecorder(
          process,
          restClient(transport, { userAgent: userAgent('leader-election') }),
          'kube-controller-manager',
        ),
        onStarted: runAll,
        onStopped: () => {
          process.journal.error('leaderelection lost')
          process.machine.process(process.name)?.crash()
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
}

/** The `host` label of request metrics. */
function hostOf({ server }: KubeControllerManagerOptions): string {
  const endpoint = typeof server === 'function' ? server() : server
  return endpoint ? `${endpoint.address}:${endpoint.port}` : ''
}

function transportOf(process: Process, options: KubeControllerManagerOptions): HttpTransport {
  if (options.transport) return options.transport(process)
  if (!options.server) throw new Error('kube-controller-manager needs a server or a transport')
  return new HttpClient(
    process,
    options.server,
    options.certificate ?? { commonName: 'system:kube-controller-manager', organizations: [] },
  )
}

/** The enabled controllers. Throws for an unknown name. */
function enabled(options: KubeControllerManagerOptions): readonly ControllerDefinition[] {
  const { workers = {}, controllers = ['*'] } = options
  const definitions = controllersOf(options)
  const chosen = new ControllerSwitch(controllers)
  const known = definitions.map(({ name }) => name)
  const problem = chosen.problem(known)
  if (problem !== undefined)
    throw because(new Error(problem), { reason: 'invalid-setting', setting: '--controllers', known })
  return definitions
    .filter(({ name }) => chosen.isOn(name))
    .map((definition) =>
      workers[definition.name] === undefined ? definition : { ...definition, workers: workers[definition.name]! },
    )
}
