import type { EtcdClient } from '../../etcd/client.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { Resources } from '../registry/resources.ts'
import type { Feed } from '../storage/feed.ts'
import type { HealthCheck } from '../../../api/client/health-checks.ts'

const everywhere = ['livez', 'readyz', 'healthz'] as const

/** Upstream's post-start hooks in order. A hook with a group and plural exists only if that resource is served. */
const startHooks: readonly (readonly [name: string, group?: string, plural?: string])[] = [
  ['poststarthook/start-apiserver-admission-initializer'],
  ['poststarthook/generic-apiserver-start-informers'],
  ['poststarthook/priority-and-fairness-config-consumer', 'flowcontrol.apiserver.k8s.io', 'flowschemas'],
  ['poststarthook/priority-and-fairness-filter'],
  ['poststarthook/storage-object-count-tracker-hook'],
  ['poststarthook/start-apiextensions-informers', 'apiextensions.k8s.io', 'customresourcedefinitions'],
  ['poststarthook/start-apiextensions-controllers', 'apiextensions.k8s.io', 'customresourcedefinitions'],
  ['poststarthook/crd-informer-synced', 'apiextensions.k8s.io', 'customresourcedefinitions'],
  ['poststarthook/start-system-namespaces-controller'],
  ['poststarthook/peer-endpoint-reconciler-controller'],
  ['poststarthook/start-cluster-authentication-info-controller'],
  ['poststarthook/start-kube-apiserver-identity-lease-controller', 'coordination.k8s.io', 'leases'],
  ['poststarthook/start-kube-apiserver-identity-lease-garbage-collector', 'coordination.k8s.io', 'leases'],
  ['poststarthook/storage-readiness'],
  ['poststarthook/start-legacy-token-tracking-controller'],
  ['poststarthook/start-service-ip-repair-controllers'],
  ['poststarthook/rbac/bootstrap-roles'],
  ['poststarthook/scheduling/bootstrap-system-priority-classes'],
  ['poststarthook/priority-and-fairness-config-producer', 'flowcontrol.apiserver.k8s.io', 'flowschemas'],
  ['poststarthook/bootstrap-controller'],
  ['poststarthook/start-kubernetes-service-cidr-controller', 'networking.k8s.io', 'servicecidrs'],
  ['poststarthook/aggregator-reload-proxy-client-cert', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/start-kube-aggregator-informers', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/apiservice-status-local-available-controller', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/apiservice-status-remote-available-controller', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/apiservice-registration-controller', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/apiservice-wait-for-first-sync', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/apiservice-discovery-controller', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/kube-apiserver-autoregistration', 'apiregistration.k8s.io', 'apiservices'],
  ['autoregister-completion', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/apiservice-openapi-controller', 'apiregistration.k8s.io', 'apiservices'],
  ['poststarthook/apiservice-openapiv3-controller', 'apiregistration.k8s.io', 'apiservices'],
]

/** The timeout of the etcd check (upstream's --etcd-healthcheck-timeout). */
const etcdTimeoutMs = 2_000

export interface CheckParts {
  readonly process: Process
  readonly feed: Feed
  readonly etcd: EtcdClient
  readonly resources: Resources
  readonly isReady: () => boolean
  readonly isStopping: () => boolean
}

/** Upstream's health checks. All post-start hooks complete together here. */
export function healthChecks({
  process,
  feed,
  etcd,
  resources,
  isReady,
  isStopping,
}: CheckParts): readonly HealthCheck[] {
  const etcdProblem = (): Promise<string | undefined> =>
    process.clock.within(
      etcdTimeoutMs,
      etcd.range({ key: '/registry/health' }).then(
        () => undefined,
        (error: unknown) => `error getting data from etcd: ${error instanceof Error ? error.message : String(error)}`,
      ),
      'error getting data from etcd: context deadline exceeded',
    )
  const hooks = startHooks.filter(
    ([, group, plural]) => plural === undefined || resources.ofGroup(group!, plural) !== undefined,
  )
  return [
    { name: 'ping', endpoints: everywhere, problem: () => undefined },
    { name: 'log', endpoints: everywhere, problem: () => undefined },
    { name: 'loopback-serving-certificate', endpoints: ['livez', 'healthz'], problem: () => undefined },
    { name: 'etcd', endpoints: everywhere, problem: etcdProblem },
    { name: 'etcd-readiness', endpoints: ['readyz'], problem: etcdProblem },
    {
      name: 'informer-sync',
      endpoints: ['readyz'],
      problem: () => (feed.ready ? undefined : 'informers not started yet'),
    },
    ...hooks.map(([name]): HealthCheck => ({
      name,
      endpoints: everywhere,
      problem: () => (isReady() ? undefined : 'not finished'),
    })),
    { name: 'shutdown', endpoints: ['readyz'], problem: () => (isStopping() ? 'process is shutting down' : undefined) },
  ]
}
