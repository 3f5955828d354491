import type { ServerExchange } from '../../../kernel/http.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import type { CertificateManager } from '../certificates/certificate-manager.ts'
import type { ClientMetrics } from '../../../api/client/client-metrics.ts'
import type { ServerAccess } from '../config/server-access.ts'
import type { NodeAgent } from '../node-status/node-agent.ts'
import type { PodRegistry } from '../pod-workers/pod-registry.ts'
import type { PodDependencies } from '../pod-workers/pod-dependencies.ts'
import type { PodWorker } from '../pod-workers/pod-worker.ts'
import type { KubeletAuth } from './auth.ts'
import type { NodeLogs } from './node-logs.ts'

/** The kubelet's certificate managers. */
export interface KubeletCertificates {
  /** Unset if the kubeconfig's credentials are used as they are. */
  readonly client?: CertificateManager
  /** Unset if the serving certificate is self-signed. */
  readonly serving?: CertificateManager
}

export interface KubeletServerParts {
  readonly dependencies: PodDependencies
  readonly registry: PodRegistry
  readonly agent: NodeAgent
  /** Metrics of the kubelet's requests to the API server. */
  readonly requests: ClientMetrics
  /** host:port of the API server. */
  readonly server: string
  readonly nodeLogs?: NodeLogs
  readonly certificates?: KubeletCertificates
  readonly configuration?: () => object
  readonly tls: TlsServer
  readonly listen: ServerAccess
  readonly access: Pick<KubeletAuth, 'authenticate' | 'authorize'>
}

/** The argument of a route handler. */
export interface KubeletRequest {
  readonly exchange: ServerExchange
  /** Path segments after the route's name. */
  readonly segments: readonly string[]
  readonly query: URLSearchParams
  readonly parts: KubeletServerParts
}

/** Finds a pod's worker by namespace and name. A static pod has the same name as its mirror pod. */
export function findWorker(
  registry: PodRegistry,
  namespace: string | undefined,
  name: string | undefined,
): PodWorker | undefined {
  for (const worker of registry.workers())
    if (worker.pod.metadata.name === name && worker.pod.metadata.namespace === namespace) return worker
  return undefined
}

/**
 * For a route that enters the pod of its path. The pod's worker refreshes the cache only between its actions, so during
 * a hook or an image pull the cache lacks containers that already run.
 */
export function withCurrentContainers(serve: (request: KubeletRequest) => void): (request: KubeletRequest) => void {
  return (request) => {
    const { registry, dependencies } = request.parts
    const { cache, process } = dependencies
    const worker = findWorker(registry, request.segments[0], request.segments[1])
    if (!worker || !cache.isStale(worker.uid)) return serve(request)
    const { trace } = process.kernel
    const cause = trace.current
    const resume = (): void => {
      // The read may be shared with a sync, whose trace it then has.
      trace.current = cause
      serve(request)
    }
    cache.get(worker.uid).then(resume, resume)
  }
}
