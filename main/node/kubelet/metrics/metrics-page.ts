import { clientFamilies } from '../../../api/client/client-metrics.ts'
import type { Volume } from '../../../api/generated/types.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import { runningRelease, runningVersion } from '../../../api/machinery/kubernetes-version.ts'
import { MetricSet, tally, type MetricFamily, type Sample } from '../../../api/machinery/metrics/metric-set.ts'
import { MetricsPage } from '../../../api/machinery/metrics/page.ts'
import { processMetrics } from '../../../api/machinery/metrics/process-metrics.ts'
import { kubeletUsage } from '../../machine-usage.ts'
import type { CertificateManager } from '../certificates/certificate-manager.ts'
import type { ClaimUsage } from '../volumes/claimed-volumes.ts'
import type { PodWorker } from '../pod-workers/pod-worker.ts'
import type { KubeletCertificates, KubeletServerParts } from '../server/request.ts'
import { isStaticPod } from '../pod-workers/static-pods.ts'
import { featureMetricName, featureMetrics } from '../../../api/machinery/metrics/feature-metrics.ts'

/** GET /metrics: kubelet, pod, API client and process metrics, sorted by name. */
export function metricsText(parts: KubeletServerParts): string {
  const { dependencies, certificates, requests } = parts
  const { process } = dependencies
  const now = process.clock.now()
  const families: MetricFamily[] = [
    ...dependencies.metrics.set.families,
    ...podGauges(parts).families,
    ...(certificates ? certificateMetrics(certificates, now).families : []),
  ]
  for (const { name, type, help, write } of clientFamilies(requests, parts.server)) {
    families.push({
      name,
      writeTo: (page) => {
        page.family(name, type, 'ALPHA', help)
        write(page)
      },
    })
  }
  families.push({
    name: 'process_cpu_seconds_total',
    writeTo: (page) => processMetrics(page, { startedAt: process.startedAt, usage: kubeletUsage }, now),
  })
  families.push({ name: featureMetricName, writeTo: (page) => featureMetrics(page, runningRelease(process)) })
  const page = new MetricsPage()
  for (const each of families.sort((a, b) => compareBytes(a.name, b.name))) each.writeTo(page)
  return page.text
}

/** Gauges for the current pods, containers and volumes. */
function podGauges({ dependencies, registry }: KubeletServerParts): MetricSet {
  const set = new MetricSet()
  const gauge = (name: string, help: string, ...samples: readonly Sample[]): void =>
    set.gauge(name, 'ALPHA', help, () => samples)
  const workers = [...registry.workers()]
  const containers: Record<string, number> = { created: 0, running: 0, exited: 0, unknown: 0 }
  let running = 0
  for (const { uid } of workers) {
    const known = dependencies.cache.known(uid)
    if (known.sandboxes[0]?.state === 'ready') running++
    for (const container of known.containers) containers[container.state]!++
  }
  const bySource = (counted: readonly PodWorker[]): Sample[] => {
    const statics = counted.filter(({ pod }) => isStaticPod(pod)).length
    return [
      [{ static: '' }, counted.length - statics],
      [{ static: 'true' }, statics],
    ]
  }
  const active = workers.filter(({ state }) => state !== 'terminated')
  gauge('kubelet_node_name', 'Always 1; the label names the node', [{ node: dependencies.nodeName }, 1])
  gauge('kubernetes_build_info', 'A metric with a constant 1 value', [
    { git_version: runningVersion(dependencies.process), platform: 'linux/amd64' },
    1,
  ])
  gauge('kubelet_running_pods', 'Pods whose sandbox is up', [{}, running])
  gauge(
    'kubelet_running_containers',
    'Containers on this node, by state',
    ...Object.entries(containers).map(([state, count]): Sample => [{ container_state: state }, count]),
  )
  gauge('kubelet_desired_pods', 'Pods assigned to this kubelet', ...bySource(workers))
  gauge('kubelet_active_pods', 'Pods that count against the resources of this node', ...bySource(active))
  gauge('kubelet_mirror_pods', 'Static pods that need a mirror pod', [
    {},
    workers.filter(({ pod }) => isStaticPod(pod)).length,
  ])
  gauge(
    'volume_manager_total_volumes',
    'Volumes that the kubelet tracks',
    ...tally(
      active.flatMap(({ pod }) => pod.spec?.volumes ?? []),
      (volume) => ({ plugin_name: pluginOf(volume), state: 'actual_state_of_world' }),
    ),
  )
  claimGauges(set, dependencies.claimedVolumes.usages())
  return set
}

/** PersistentVolumeClaim usage. Not modelled: inodes. */
function claimGauges(set: MetricSet, usages: readonly ClaimUsage[]): void {
  const gauge = (name: string, help: string, valueOf: (usage: ClaimUsage) => number): void =>
    set.gauge(`kubelet_volume_stats_${name}`, 'ALPHA', help, () =>
      usages.map((usage): Sample => [
        { namespace: usage.namespace, persistentvolumeclaim: usage.claim },
        valueOf(usage),
      ]),
    )
  gauge('capacity_bytes', 'Bytes that the volume can hold', ({ capacityBytes }) => capacityBytes)
  gauge('available_bytes', 'Bytes free in the volume', ({ capacityBytes, usedBytes }) => capacityBytes - usedBytes)
  gauge('used_bytes', 'Bytes stored in the volume', ({ usedBytes }) => usedBytes)
}

const plugins: Readonly<Partial<Record<keyof Volume, string>>> = {
  configMap: 'configmap',
  csi: 'csi',
  downwardAPI: 'downward-api',
  emptyDir: 'empty-dir',
  hostPath: 'host-path',
  projected: 'projected',
  secret: 'secret',
  image: 'image',
  persistentVolumeClaim: 'csi',
  ephemeral: 'csi',
}

function pluginOf(volume: Volume): string {
  const source = (Object.keys(plugins) as (keyof Volume)[]).find((each) => volume[each] !== undefined)
  return `kubernetes.io/${source ? plugins[source] : 'unknown'}`
}

/** From a minute to four years. */
const rotationBounds = [
  60, 3_600, 14_400, 86_400, 604_800, 2_592_000, 7_776_000, 15_552_000, 31_104_000, 124_416_000,
] as const

function certificateMetrics({ client, serving }: KubeletCertificates, now: number): MetricSet {
  const set = new MetricSet()
  const secondsLeft = (manager: CertificateManager): number =>
    manager.current ? Math.trunc((manager.current.certificate.notAfter - now) / 1000) : Infinity
  if (client) {
    set.count(
      'kubelet_certificate_manager_client_expiration_renew_errors',
      'ALPHA',
      'Certificate renewals that failed',
      () => [[{}, client.renewFailures]],
    )
    set.gauge(
      'kubelet_certificate_manager_client_ttl_seconds',
      'ALPHA',
      'Seconds until the client certificate expires',
      () => [[{}, secondsLeft(client)]],
    )
  }
  if (!serving) return set
  const rotations = set.histogram(
    'kubelet_certificate_manager_server_rotation_seconds',
    'ALPHA',
    'Age in seconds of certificates at rotation',
    rotationBounds,
    false,
  )
  for (const seconds of serving.rotationSeconds) rotations.observe(seconds)
  set.gauge(
    'kubelet_certificate_manager_server_ttl_seconds',
    'ALPHA',
    'Seconds until the serving certificate expires',
    () => [[{}, secondsLeft(serving)]],
  )
  set.count('kubelet_server_expiration_renew_errors', 'ALPHA', 'Certificate renewals that failed', () => [
    [{}, serving.renewFailures],
  ])
  return set
}
