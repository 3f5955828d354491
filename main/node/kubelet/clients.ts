import { ClientMetrics, CountedTransport } from '../../api/client/client-metrics.ts'
import type { ApiClient } from '../../api/client/contract.ts'
import type { RateLimit } from '../../api/client/rate-limit.ts'
import { RateLimiters } from '../../api/client/rate-limiter.ts'
import { restClient } from '../../api/client/rest-client.ts'
import { RetryingTransport } from '../../api/client/retrying-transport.ts'
import { runningVersion, runningRelease } from '../../api/machinery/kubernetes-version.ts'
import type { HttpTransport } from '../../kernel/http.ts'
import type { Process } from '../../kernel/machine.ts'
import { hostPort, type Endpoint } from '../../kernel/network/connection.ts'
import { defaultKubeletRateLimits } from './config/rate-limits.ts'
import { existsIn } from '../../api/machinery/releases.ts'

/** Earlier kubelets leave an eventRecordQPS of 0 to client-go, which uses its default. */
const zeroIsUnlimited = { since: '1.37' } as const

export interface KubeletClients {
  readonly client: ApiClient
  readonly eventClient: ApiClient
  /** For the node's status and Lease. It has no rate limit, so that a busy node does not look dead. */
  readonly heartbeatClient: ApiClient
  readonly requests: ClientMetrics
}

export function kubeletClients(
  process: Process,
  server: Endpoint,
  connection: HttpTransport,
  limits = defaultKubeletRateLimits,
): KubeletClients {
  const requests = new ClientMetrics()
  const transport = new RetryingTransport(new CountedTransport(connection, requests, process.clock), process.clock)
  const limiters = new RateLimiters(process, hostPort(server), requests)
  const userAgent = `kubelet/${runningVersion(process)} (linux/amd64) kubernetes`
  const limited = (limit: RateLimit): ApiClient => restClient(transport, { userAgent, limiter: limiters.create(limit) })
  return {
    client: limited(limits.api),
    eventClient: limited(
      limits.events.qps === 0 && existsIn(zeroIsUnlimited, runningRelease(process))
        ? { ...limits.events, qps: -1 }
        : limits.events,
    ),
    heartbeatClient: restClient(transport, { userAgent }),
    requests,
  }
}
