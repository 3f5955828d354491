import type { Kind } from '../../../main/api/kinds/kind.ts'
import { kindsOf } from '../../../main/api/kinds/registry.ts'
import type { JsonObject } from '../../../main/api/machinery/json-value.ts'
import { applyMergePatch } from '../../../main/api/machinery/merge-patch.ts'
import { mustSchemaOf } from '../../../main/api/machinery/schema.ts'
import { applyStrategicMergePatch } from '../../../main/api/machinery/strategic-merge-patch.ts'
import { parseLines } from './pod-settings.ts'

export interface Manifest extends JsonObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: JsonObject
}

/** The preferred version of a kind, unless `apiVersion` names another. */
export function kindOf({ kind, apiVersion }: { readonly kind: string; readonly apiVersion?: string }): Kind {
  return kindsOf('1.35').find((each) => each.kind === kind && (apiVersion ?? each.version).endsWith(each.version))!
}

function manifest(kind: string, body: JsonObject): Manifest {
  const { group, version } = kindOf({ kind, apiVersion: body.apiVersion as string | undefined })
  const metadata = { name: 'sample', ...(body.metadata as JsonObject) }
  return { apiVersion: group ? `${group}/${version}` : version, kind, ...body, metadata }
}

const labels = { app: 'shop' }
const selecting = (template: JsonObject): JsonObject => ({ spec: { selector: { matchLabels: labels }, template } })
const holders: Readonly<Record<string, (template: JsonObject) => JsonObject>> = {
  Pod: (template) => template,
  PodTemplate: (template) => ({ template }),
  ReplicationController: (template) => ({ spec: { template } }),
  ReplicaSet: selecting,
  Deployment: selecting,
  DaemonSet: selecting,
  StatefulSet: selecting,
  Job: (template) => ({ spec: { template } }),
  CronJob: (template) => ({ spec: { schedule: '@daily', jobTemplate: { spec: { template } } } }),
}
export const workloadKinds = Object.keys(holders)

/** A workload whose pod template has these settings. */
export function workload(kind: string, ...settings: JsonObject[]): Manifest {
  const spec = {
    containers: [{ name: 'app', image: 'nginx' }],
    ...(kind.endsWith('Job') && { restartPolicy: 'Never' }),
  }
  const schema = mustSchemaOf('io.k8s.api.core.v1.PodTemplateSpec')
  const merge = (template: JsonObject, setting: JsonObject): JsonObject =>
    applyStrategicMergePatch(template, setting, schema)
  return manifest(kind, holders[kind]!(settings.reduce(merge, { metadata: { labels }, spec })))
}

const claim = 'accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } }'
const zones = `Europe/London Asia/Kolkata America/Argentina/Buenos_Aires Etc/GMT+5 CET UTC IST PST utc europe/london
  US/Pacific-New SystemV/EST5 GMT+5 +02:00 Local local ../UTC`

/** Merge patches of a kind's spec. A setting is tried alone, with each other one, and as an update. */
export const specSettings: Readonly<Record<string, readonly JsonObject[]>> = {
  Deployment: parseLines(`
    strategy: { type: Recreate }
    strategy: { rollingUpdate: { maxSurge: 0% } }
    strategy: { rollingUpdate: { maxUnavailable: 0 } }
    strategy: { rollingUpdate: { maxUnavailable: 101%, maxSurge: "1" } }
    minReadySeconds: 600
    progressDeadlineSeconds: 601
    selector: { matchExpressions: [{ key: app, operator: NotIn, values: [shop] }] }
    template: { metadata: { labels: { app: other } } }`),
  DaemonSet: parseLines(`
    updateStrategy: { type: OnDelete }
    updateStrategy: { rollingUpdate: { maxSurge: 10% } }
    updateStrategy: { rollingUpdate: { maxUnavailable: 0 } }
    selector: { matchLabels: { app: other } }
    template: { metadata: { labels: { app: other } } }`),
  StatefulSet: parseLines(`
    updateStrategy: { type: OnDelete }
    updateStrategy: { type: RollingUpdate }
    updateStrategy: { rollingUpdate: { partition: 2 } }
    serviceName: shop, podManagementPolicy: Parallel, ordinals: { start: 1 }
    volumeClaimTemplates: [{ metadata: { name: data }, spec: { ${claim} } }]
    volumeClaimTemplates: [{ metadata: { name: other }, spec: { ${claim.replace('1Gi', '0.0001Gi')} } }]
    template: { spec: { containers: [{ name: app, image: nginx, volumeMounts: [{ name: data, mountPath: /data }] }] } }
    template: { spec: { hostname: Not_A_Name, volumes: [{ name: data, hostPath: { path: "" } }] } }`),
  Job: parseLines(`
    completionMode: Indexed
    completionMode: Indexed, completions: 4, parallelism: 4
    completions: 200000
    parallelism: 20000
    backoffLimitPerIndex: 1
    maxFailedIndexes: 5
    suspend: true
    manualSelector: true
    selector: { matchLabels: { app: shop } }
    managedBy: example.com/a b
    podReplacementPolicy: TerminatingOrFailed
    podFailurePolicy: { rules: [{ action: FailIndex, onExitCodes: { containerName: app, operator: In, values: [1] } }] }
    podFailurePolicy: { rules: [{ action: Ignore, onPodConditions: [{ type: DisruptionTarget }] }] }
    template: { metadata: { labels: { job-name: other } } }
    template: { spec: { restartPolicy: OnFailure } }
    template: { spec: { nodeSelector: { disk: ssd } } }
    completionMode: Indexed, completions: 3, successPolicy: { rules: [{ succeededIndexes: 0-2, succeededCount: 3 }] }`),
  CronJob: parseLines(`
    schedule: "TZ=UTC 0 * * * *"
    timeZone: Etc/UTC
    jobTemplate: { spec: { manualSelector: true, selector: {} } }
    jobTemplate: { spec: { completionMode: Indexed } }
    jobTemplate: { spec: { backoffLimitPerIndex: 1, completions: 2 } }`),
  HorizontalPodAutoscaler: parseLines(`
    minReplicas: 0
    minReplicas: 5
    scaleTargetRef: { apiVersion: v1 }
    scaleTargetRef: { kind: ReplicationController }
    metrics: [{ type: External, external: { metric: { name: queue }, target: { type: Value, value: 0.1Ki } } }]
    metrics: [{ type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 50, averageValue: 1Gi } } }]
    metrics: [{ type: Pods, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
    behavior: { scaleDown: { selectPolicy: Disabled } }`),
  PodDisruptionBudget: parseLines(`
    minAvailable: 1
    maxUnavailable: 101%
    selector: {}`),
  PersistentVolumeClaim: parseLines(`
    accessModes: [ReadWriteOncePod, ReadWriteOnce]
    resources: { requests: { storage: 0.0001Gi }, limits: { storage: 1.1Gi } }
    dataSource: { kind: PersistentVolumeClaim, name: one }
    dataSourceRef: { kind: PersistentVolumeClaim, name: two }`),
  PersistentVolume: parseLines(`capacity: { storage: 0.0001Gi }`),
  ResourceQuota: parseLines(`hard: { requests.cpu: 0.5m, limits.memory: 0.1Gi }`),
  LimitRange: parseLines(`limits: [{ type: Container, min: { cpu: 0.9m }, max: { cpu: 0.5m, memory: 0.1Gi } }]`),
}

export const timeZones: readonly JsonObject[] = zones.split(/\s+/).map((timeZone) => ({ timeZone }))

/** One valid manifest of each other kind that courses use. */
export const others: readonly Manifest[] = parseLines(`
  kind: HorizontalPodAutoscaler, apiVersion: autoscaling/v2, spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }, maxReplicas: 4 }
  kind: PodDisruptionBudget, spec: { selector: { matchLabels: { app: shop } } }
  kind: PersistentVolumeClaim, spec: { ${claim}, storageClassName: manual }
  kind: PersistentVolume, spec: { capacity: { storage: 5Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /mnt/data } }
  kind: ResourceQuota, spec: { hard: { pods: "10", requests.cpu: "2" }, scopes: [NotTerminating] }
  kind: LimitRange, spec: { limits: [{ type: Container, min: { cpu: 50m }, max: { cpu: "2" }, default: { cpu: 500m } }] }
  kind: Service, spec: { selector: { app: shop }, clusterIP: None, ports: [{ name: http, port: 80, targetPort: web }] }
  kind: ConfigMap, data: { colour: red }, binaryData: { blob: AAEC }
  kind: Secret, type: kubernetes.io/tls, data: { tls.crt: eA==, tls.key: eA== }
  kind: Ingress, spec: { tls: [{ hosts: [shop.invalid] }], rules: [{ host: shop.invalid, http: { paths: [{ path: /cart, pathType: Prefix, backend: { service: { name: cart, port: { number: 80 } } } }] } }] }
  kind: NetworkPolicy, spec: { podSelector: {}, ingress: [{ from: [{ ipBlock: { cidr: 192.0.2.0/24, except: [192.0.2.0/28] } }], ports: [{ port: 80, endPort: 90 }] }] }
  kind: Role, rules: [{ apiGroups: [""], resources: [pods], verbs: [get] }]
  kind: RoleBinding, roleRef: { kind: Role, name: reader }, subjects: [{ kind: User, name: ann }]`).map((body) =>
  manifest(body.kind as string, body),
)

/** A kind's plain manifest with these spec settings. */
export function withSpec(kind: string, ...settings: JsonObject[]): Manifest {
  const base = others.find((each) => each.kind === kind) ?? workload(kind)
  return settings.reduce<unknown>((result, spec) => applyMergePatch(result, { spec }), base) as Manifest
}
