import { runController, type ControllerDefinition, type RunningController } from '../../api/client/controller.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { leaderElection, type LeaderElection } from '../../api/client/leader-election.ts'
import { managerHealth, startWhenSynced } from '../../api/client/manager-health.ts'
import { defaultRateLimits, type RateLimit } from '../../api/client/rate-limit.ts'
import { RateLimiters } from '../../api/client/rate-limiter.ts'
import { restClient } from '../../api/client/rest-client.ts'
import { serveSecurePort } from '../../api/client/secure-port.ts'
import { runningRelease, runningVersion } from '../../api/machinery/kubernetes-version.ts'
import { HttpClient, type ClientCertificate, type HttpTransport } from '../../kernel/http.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import { hostPort, type Endpoint } from '../../kernel/network/connection.ts'
import { actionLog, type TrackAction } from './action-log.ts'
import { cloudClient, countingCalls, type Cloud } from './cloud-client.ts'
import { cloudMetricsText } from './metrics.ts'
import { cloudNodeController } from './node/cloud-node-controller.ts'
import { cloudNodeLifecycleController } from './node/cloud-node-lifecycle-controller.ts'
import { routeController } from './route/route-controller.ts'
import { serviceController } from './service/service-controller.ts'

const cloudControllerManagerName = 'cloud-controller-manager'

export interface CloudControllerManagerOptions {
  readonly server: Endpoint | (() => Endpoint)
  /** The endpoint of the cloud's API. */
  readonly cloud: Endpoint
  /** --cluster-cidr. */
  readonly clusterCidr: string
  /** Default: `system:cloud-controller-manager`. */
  readonly certificate?: ClientCertificate
  /** Overrides `server` and `certificate`. */
  readonly transport?: (process: Process) => HttpTransport
  /** --kube-api-qps and --kube-api-burst, applied to each controller separately. Default: 20 and 30. */
  readonly rateLimit?: RateLimit
  /** --secure-port; default 10258. */
  readonly port?: number
  /** The client CA bundle of the secure port, as PEM. */
  readonly clientAuthority?: string
}

/** The controllers, in start order. */
function cloudControllers(cloud: Cloud, clusterCidr: string, track: TrackAction): ControllerDefinition[] {
  return [
    cloudNodeController(cloud, track),
    cloudNodeLifecycleController(cloud, track),
    serviceController(cloud, track),
    routeController(cloud, clusterCidr, track),
  ]
}

/**
 * cloud-controller-manager: runs the four cloud controllers, under its own identity, while it is the elected leader.
 * The process exits if it loses the lease, and the kubelet restarts it.
 */
export function cloudControllerManager(options: CloudControllerManagerOptions): (process: Process) => Program {
  return (process) => {
    const transport =
      options.transport?.(process) ??
      new HttpClient(
        process,
        options.server,
        options.certificate ?? { commonName: `system:${cloudControllerManagerName}`, organizations: [] },
      )
    const agent = (part: string): string =>
      `${cloudControllerManagerName}/${runningVersion(process)} (linux/amd64) kubernetes/${part}`
    const { server, rateLimit = defaultRateLimits[cloudControllerManagerName] } = options
    const limiters = new RateLimiters(process, hostPort(typeof server === 'function' ? server() : server))
    const running: RunningController[] = []
    const elected: { election?: LeaderElection } = {}
    const metrics = (): string =>
      cloudMetricsText(
        cloudControllerManagerName,
        running.map((each) => each.view()),
        elected.election,
        runningRelease(process),
      )
    process.journal.info('Starting', { version: runningVersion(process) })
    const health = managerHealth(true)
    serveSecurePort(process, {
      component: cloudControllerManagerName,
      port: options.port ?? 10_258,
      client: restClient(transport, { userAgent: agent(cloudControllerManagerName) }),
      clientAuthority: options.clientAuthority,
      health,
      pages: { '/metrics': metrics },
    })
    const runAll = (): void => {
      const cloud = cloudClient(
        countingCalls(process, new HttpClient(process, options.cloud)),
        cloudControllerManagerName,
      )
      const informers = new InformerSet(process, restClient(transport, { userAgent: agent('shared-informers') }))
      process.expose('informers', () => informers.snapshot())
      process.expose('controllers', () => running.map((each) => each.queueMetrics()))
      for (const definition of cloudControllers(cloud, options.clusterCidr, actionLog(process))) {
        const client = restClient(transport, {
          userAgent: agent('cloud-controllers'),
          limiter: limiters.create(rateLimit),
        })
        const view = informers.view()
        const controller = runController(definition, {
          process,
          client,
          informers: view,
          events: eventRecorder(process, client, definition.eventSource ?? definition.name),
        })
        running.push(controller)
        startWhenSynced(process, health, definition.name, view.whenSynced(), () => controller.start())
      }
      process.changed('controllers')
      informers.start()
    }
    const electing = restClient(transport, {
      userAgent: agent('leader-election'),
      timeoutMs: 5_000,
      limiter: limiters.create(rateLimit),
    })
    const election = leaderElection(process, electing, {
      name: cloudControllerManagerName,
      identity: `${process.machine.name}_${process.random.uuid()}`,
      events: eventRecorder(process, electing, cloudControllerManagerName),
      onStarted: runAll,
      onStopped: () => {
        process.journal.error('leaderelection lost')
        process.machine.process(process.name)?.crash()
      },
      onNewLeader: () => process.changed('leader-election'),
    })
    elected.election = election
    process.expose('leader-election', () => ({
      isLeader: election.isLeader ?? false,
      leader: election.leader ?? '',
      lease: election.lease?.spec ?? null,
    }))
    return { stop: () => election.stop() }
  }
}
