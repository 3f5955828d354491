import { parseYaml } from '../../../main/api/machinery/codec/yaml.ts'
import type { JsonObject } from '../../../main/api/machinery/json-value.ts'

/**
 * Strategic merge patches of a pod template with the container `app`, by topic. A setting is tried alone, with each
 * other one of its topic, and with random others. `app`, `init` and `annotations` abbreviate their paths.
 */
const topics = {
  appArmor: `
    annotations: { $appArmor/app: localhost/strict }
    annotations: { $appArmor/app: runtime/default }
    annotations: { $appArmor/app: unconfined }
    annotations: { $appArmor/app: strict }
    annotations: { $appArmor/app: "" }
    annotations: { $appArmor/app: localhost/ }
    annotations: { $appArmor/app: "localhost/ strict" }
    annotations: { $appArmor/init: localhost/strict }
    init: {}
    os: { name: windows }
    securityContext: { appArmorProfile: { type: RuntimeDefault } }
    securityContext: { appArmorProfile: { type: Localhost, localhostProfile: strict } }
    app: { securityContext: { appArmorProfile: { type: Localhost, localhostProfile: other } } }
    app: { securityContext: { appArmorProfile: { type: Localhost, localhostProfile: " strict" } } }
    app: { securityContext: { appArmorProfile: { type: Localhost, localhostProfile: "" } } }
    app: { securityContext: { appArmorProfile: { type: Unconfined } } }`,
  seccomp: `
    annotations: { seccomp.security.alpha.kubernetes.io/pod: docker/default }
    annotations: { seccomp.security.alpha.kubernetes.io/pod: localhost/audit.json }
    annotations: { seccomp.security.alpha.kubernetes.io/pod: strict }
    annotations: { $seccomp/app: localhost//audit.json }
    annotations: { $seccomp/app: unconfined }
    annotations: { $seccomp/other: localhost/../audit.json }
    securityContext: { seccompProfile: { type: RuntimeDefault } }
    securityContext: { seccompProfile: { type: Localhost, localhostProfile: other.json } }
    securityContext: { seccompProfile: { type: Localhost, localhostProfile: /var/lib/../audit.json } }
    app: { securityContext: { seccompProfile: { type: Localhost, localhostProfile: "" } } }
    app: { securityContext: { seccompProfile: { type: Unconfined } } }
    init: { securityContext: { seccompProfile: { type: Localhost, localhostProfile: ../audit.json } } }`,
  annotations: `
    annotations: { kubernetes.io/config.mirror: hash }
    annotations: { controller.kubernetes.io/pod-deletion-cost: "-05" }
    annotations: { controller.kubernetes.io/pod-deletion-cost: "+5" }
    annotations: { controller.kubernetes.io/pod-deletion-cost: "2147483648" }
    annotations: { scheduler.alpha.kubernetes.io/tolerations: '[{"key":"team","operator":"Exists"}]' }
    annotations: { scheduler.alpha.kubernetes.io/tolerations: '[{"value":"blue"}]' }
    annotations: { scheduler.alpha.kubernetes.io/tolerations: '{}' }
    annotations: { scheduler.alpha.kubernetes.io/tolerations: 'team' }
    nodeName: worker
    imagePullSecrets: [{ name: registry }]
    volumes: [{ name: data, configMap: { name: settings } }]
    schedulingGates: [{ name: example.com/wait }]
    resourceClaims: [{ name: gpu, resourceClaimName: gpu }]
    app: { resources: { claims: [{ name: gpu }] } }`,
  hostNamespaces: `
    hostNetwork: true
    hostIPC: true
    hostPID: true
    hostUsers: false
    shareProcessNamespace: true
    hostnameOverride: other
    setHostnameAsFQDN: true
    securityContext: { sysctls: [{ name: net/ipv4/tcp_syncookies, value: "1" }, { name: vm.swappiness, value: "1" }] }
    securityContext: { sysctls: [{ name: kernel.shmmax, value: "1" }, { name: fs.mqueue.msg_max, value: "1" }] }
    app: { ports: [{ containerPort: 80 }] }
    app: { ports: [{ containerPort: 81, hostPort: 8081 }] }
    init: { ports: [{ containerPort: 80 }, { containerPort: 81, hostPort: 80 }] }
    containers: [{ name: second, image: nginx, ports: [{ containerPort: 80 }] }]
    app: { securityContext: { procMount: Unmasked } }
    app: { volumeDevices: [{ name: disk, devicePath: /dev/xvda }] }, volumes: [{ name: disk, persistentVolumeClaim: { claimName: disk } }]`,
  privileges: `
    os: { name: linux }
    os: { name: windows }
    hostNetwork: true
    hostPID: false, hostIPC: false
    securityContext: { runAsUser: 0, fsGroup: 5, seLinuxChangePolicy: MountOption }
    securityContext: { windowsOptions: { hostProcess: true } }
    app: { securityContext: { windowsOptions: { hostProcess: false } } }
    init: { securityContext: { windowsOptions: { hostProcess: true } } }
    app: { securityContext: { privileged: true } }
    app: { securityContext: { allowPrivilegeEscalation: false } }
    app: { securityContext: { capabilities: { add: [CAP_SYS_ADMIN] } } }
    app: { volumeMounts: [{ name: host, mountPath: /host, mountPropagation: Bidirectional }] }, volumes: [{ name: host, hostPath: { path: /mnt } }]`,
  resources: `
    app: { resources: { limits: { memory: 0.1Gi, cpu: 0.5m } } }
    app: { resources: { requests: { memory: 1.3Gi, cpu: 0.9m, ephemeral-storage: 1.5Ki } } }
    app: { resources: { requests: { cpu: "1e-4" } } }
    app: { resources: { limits: { hugepages-2Mi: 4Mi } } }
    app: { resources: { requests: { hugepages-2Mi: 3Mi } } }
    app: { resources: { limits: { example.com/gpu: 0.9999 } } }
    app: { resources: { requests: { example.com/gpu: 2 } } }
    init: { restartPolicy: Always, resources: { limits: { cpu: 2, memory: 1Gi } } }
    resources: { limits: { cpu: 1.0001, memory: 0.7Gi } }
    resources: { requests: { memory: 64Mi } }
    resources: { limits: { hugepages-2Mi: 2Mi } }
    volumes: [{ name: scratch, emptyDir: { sizeLimit: 0.1Gi } }, { name: claim, ephemeral: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 0.0001Gi } } } } } }]`,
  lifecycle: `
    restartPolicy: Never
    restartPolicy: OnFailure
    activeDeadlineSeconds: 60
    terminationGracePeriodSeconds: 5
    terminationGracePeriodSeconds: -5
    app: { lifecycle: { preStop: { sleep: { seconds: 10 } } } }
    app: { resizePolicy: [{ resourceName: memory, restartPolicy: RestartContainer }] }
    app: { restartPolicy: Never }
    app: { restartPolicyRules: [{ action: Restart, exitCodes: { operator: In, values: [1] } }] }
    app: { livenessProbe: { httpGet: { port: http }, successThreshold: 2 }, readinessProbe: { grpc: { port: 1 }, terminationGracePeriodSeconds: 1 } }
    init: { restartPolicy: Always }
    init: { restartPolicy: OnFailure, restartPolicyRules: [{ action: Restart, exitCodes: { operator: In, values: [1] } }] }
    init: { startupProbe: { tcpSocket: { port: 80 } }, lifecycle: { postStart: { exec: { command: [date] } } } }
    init: { resizePolicy: [{ resourceName: cpu, restartPolicy: RestartContainer }] }
    init: { image: "busybox " }
    app: { image: " nginx" }`,
  environment: `
    app: { env: [{ name: A, value: a }] }
    app: { env: [{ name: A, valueFrom: { fieldRef: { fieldPath: spec.host } } }] }
    app: { env: [{ name: A, valueFrom: { secretKeyRef: { name: login, key: pin } } }] }
    app: { env: [{ name: B, valueFrom: { fieldRef: { fieldPath: "metadata.name['a']" } } }, { name: C, valueFrom: { fieldRef: { fieldPath: status.nominatedNodeName } } }] }
    app: { env: [{ name: D, valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor: 1Mi } } }, { name: E, valueFrom: { resourceFieldRef: { resource: limits.memory, divisor: 1m } } }] }
    app: { env: [{ name: F, valueFrom: { fileKeyRef: { volumeName: data, path: env, key: F } } }] }
    app: { envFrom: [{ configMapRef: { name: settings- } }, { prefix: A_, secretRef: { name: login } }] }
    volumes: [{ name: data, emptyDir: {} }]
    volumes: [{ name: data, downwardAPI: { items: [{ path: cpu, resourceFieldRef: { resource: limits.cpu, divisor: 2 } }] } }]`,
  volumes: `
    volumes: [{ name: data, configMap: { name: settings, items: [{ key: a, path: a }, { key: b, path: a }] } }]
    volumes: [{ name: data, persistentVolumeClaim: { claimName: sample-cache } }]
    volumes: [{ name: data, image: { reference: busybox } }]
    volumes: [{ name: cache, ephemeral: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOncePod], dataSource: { kind: PersistentVolumeClaim, name: a }, resources: { requests: { storage: 1Gi } } } } } }]
    volumes: [{ name: all, projected: { sources: [{ secret: { name: a, items: [{ key: a, path: a }] } }, { downwardAPI: { items: [{ path: b, fieldRef: { fieldPath: metadata.name } }] } }, { serviceAccountToken: { path: a } }] } }]
    app: { volumeMounts: [{ name: data, mountPath: /data, subPath: a }] }
    app: { volumeMounts: [{ name: data, mountPath: /data, subPathExpr: $(A) }] }
    app: { volumeMounts: [{ name: data, mountPath: /data, recursiveReadOnly: Enabled }] }
    app: { volumeMounts: [{ name: data, mountPath: /data, readOnly: true, mountPropagation: HostToContainer }] }
    app: { volumeDevices: [{ name: data, devicePath: /data }] }`,
  placement: `
    dnsPolicy: None
    dnsConfig: { nameservers: [192.0.2.1], searches: [shop.invalid], options: [{ name: ndots, value: "2" }] }
    hostname: one, subdomain: shop, hostAliases: [{ ip: 192.0.2.9, hostnames: [db] }]
    nodeSelector: { disk: ssd }, tolerations: [{ key: team, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }]
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: In, values: [a] }] }] } } }
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, matchLabelKeys: [app], labelSelector: { matchLabels: { app: shop } } }] } }
    affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: { topologyKey: zone, mismatchLabelKeys: [app], labelSelector: {} } }] } }
    topologySpreadConstraints: [{ topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, minDomains: 2, labelSelector: {}, matchLabelKeys: [app] }]
    topologySpreadConstraints: [{ topologyKey: zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway }]`,
}

/** Parses lines such as `hostname: a, subdomain: b`, each a YAML flow mapping without its braces. */
export const parseLines = (text: string): JsonObject[] =>
  text
    .trim()
    .split('\n')
    .map((line) => parseYaml(`{ ${line} }`) as JsonObject)

export function parsePodSettings(text: string): JsonObject[] {
  const expanded = text
    .replaceAll('$appArmor', 'container.apparmor.security.beta.kubernetes.io')
    .replaceAll('$seccomp', 'container.seccomp.security.alpha.kubernetes.io')
  return parseLines(expanded).map(({ annotations, app, init, ...spec }) => ({
    ...(annotations ? { metadata: { annotations } } : {}),
    spec: {
      ...spec,
      ...(app ? { containers: [{ name: 'app', ...app }] } : {}),
      ...(init ? { initContainers: [{ name: 'init', image: 'busybox', ...init }] } : {}),
    },
  }))
}

export const podSettings: Readonly<Record<string, readonly JsonObject[]>> = Object.fromEntries(
  Object.entries(topics).map(([topic, text]) => [topic, parsePodSettings(text)]),
)
