import type { TrafficRequest, TrafficSummary } from '../../../preload/contract/traffic.ts'
import { adminShell, apply } from './admin-shell.ts'
import { bootedLab } from './simulated-lab.ts'
import { trafficResults } from '../../../main/cluster/traffic-results.ts'

export const probe = 'readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}'
export const preStop = 'lifecycle: {preStop: {sleep: {seconds: 3}}}'

const onControlPlane = { spec: { template: { spec: { nodeSelector: { 'kubernetes.io/hostname': 'controlplane' } } } } }

/** A script that creates a Deployment and its Service, and waits for them. */
export function app(name: string, replicas: number, container: string, { pod = '', targetPort = 80 } = {}): string {
  return (
    apply(`apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, ${container}}], ${pod}}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80, targetPort: ${targetPort}}]}`) +
    `kubectl rollout status deployment/${name} --timeout=2m; sleep 2\n`
  )
}

export const causesOf = ({ failures }: TrafficSummary): string[] =>
  [...new Set(failures.map(({ cause }) => cause))].sort()

export async function trafficLab(seed = 1, workers = 2) {
  const lab = await bootedLab({ seed, workers, freeze: false })
  const { cluster } = lab
  const { ok } = adminShell(() => lab)
  // Every request needs CoreDNS, so it must be Ready, on a node that is not drained or powered off.
  await ok(`kubectl -n kube-system patch deployment coredns -p '${JSON.stringify(onControlPlane)}'
    kubectl -n kube-system rollout status deployment/coredns; sleep 15`)
  const start = (target: string, options: Partial<TrafficRequest> = {}) => {
    const [name, kind = 'Service'] = target.split('/').reverse() as [string, TrafficRequest['target']['kind']?]
    return lab.settle(cluster.load.start({ target: { kind, namespace: 'default', name }, rate: 40, ...options }))
  }
  /** The results of traffic from a second before `action` until its last request has ended. */
  const during = async (
    target: string,
    action?: string | (() => Promise<unknown>),
    options?: Partial<TrafficRequest>,
  ) => {
    const { id } = await start(target, options)
    await cluster.kernel.runFor(1_000)
    await (typeof action === 'string' ? ok(action) : action?.())
    await lab.settle(cluster.load.stop(id))
    await cluster.kernel.runFor(5_100)
    return trafficResults(cluster, { id })[0]!.summary
  }
  return { lab, cluster, ok, start, during }
}
