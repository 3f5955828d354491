/** Builds a control-plane component's static pod from kubeadm's defaults and the user's overrides. */
import type { KubeadmRelease } from '../../api/machinery/kubeadm-releases.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { argumentOf, mergeFlags, type ComponentOverrides, type ExtraVolume } from './overrides.ts'

export interface ComponentFacts {
  readonly name: string
  readonly image: string
  readonly command: readonly string[]
  readonly cpu: string
  readonly memory?: string
  /** `ready` is absent for a component without a readiness probe. */
  readonly probe: {
    readonly host: string
    readonly port: number
    readonly live: string
    readonly ready?: string
    readonly start?: string
    readonly scheme: 'HTTP' | 'HTTPS'
  }
  readonly hostPaths: readonly {
    readonly name: string
    readonly path: string
    readonly file?: boolean
    readonly writable?: boolean
  }[]
  readonly annotations?: Readonly<Record<string, string>>
}

const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1)

/** An extra volume replaces a default one of the same name. */
function volumesOf({ hostPaths }: ComponentFacts, extra: readonly ExtraVolume[] = []): ExtraVolume[] {
  const own = hostPaths.map(({ name, path, file, writable }) => ({
    name,
    hostPath: path,
    mountPath: path,
    readOnly: !writable,
    pathType: file ? 'FileOrCreate' : 'DirectoryOrCreate',
  }))
  return extra.length === 0
    ? own
    : [...new Map([...own, ...extra].map((each) => [each.name, each])).values()].sort(byName)
}

/** The probes follow the flag that moves a component's health endpoint. */
function probeOf({ name, probe }: ComponentFacts, overrides: ComponentOverrides): ComponentFacts['probe'] {
  if (name === 'kube-apiserver') return probe
  if (name !== 'etcd') {
    const host = argumentOf(overrides, 'bind-address') ?? probe.host
    return { ...probe, host: host === '0.0.0.0' || host === '::' ? '' : host }
  }
  const [, secure, host, port] =
    /^http(s)?:\/\/\[?(.*?)\]?(?::(\d+))?(?:[,/]|$)/.exec(argumentOf(overrides, 'listen-metrics-urls') ?? '') ?? []
  return { ...probe, host: host || probe.host, port: Number(port ?? probe.port), scheme: secure ? 'HTTPS' : 'HTTP' }
}

export function componentPod(
  facts: ComponentFacts,
  kubeadm: KubeadmRelease,
  overrides: ComponentOverrides = {},
): KubeObject {
  const { host, port, live, ready, start = live, scheme } = probeOf(facts, overrides)
  const { extraArgs, extraEnvs } = overrides
  const volumes = volumesOf(facts, overrides.extraVolumes)
  const httpGet = (path: string): object => ({ ...(host && { host }), path, port: 'probe-port', scheme })
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: facts.name,
      namespace: 'kube-system',
      labels: { component: facts.name, tier: 'control-plane' },
      ...(facts.annotations ? { annotations: { ...facts.annotations } } : {}),
    },
    spec: {
      containers: [
        {
          name: facts.name,
          image: facts.image,
          imagePullPolicy: 'IfNotPresent',
          command: extraArgs
            ? [facts.name, ...mergeFlags(facts.command.slice(1), extraArgs, kubeadm.sortsExtraArgs)]
            : facts.command,
          ...(extraEnvs && { env: extraEnvs }),
          ports: [{ containerPort: port, name: 'probe-port', protocol: 'TCP' }],
          resources: { requests: { cpu: facts.cpu, ...(facts.memory ? { memory: facts.memory } : {}) } },
          startupProbe: {
            httpGet: httpGet(start),
            failureThreshold: 24,
            initialDelaySeconds: 10,
            periodSeconds: 10,
            timeoutSeconds: 15,
          },
          livenessProbe: {
            httpGet: httpGet(live),
            failureThreshold: 8,
            initialDelaySeconds: 10,
            periodSeconds: 10,
            timeoutSeconds: 15,
          },
          ...(ready === undefined
            ? {}
            : {
                readinessProbe: { httpGet: httpGet(ready), failureThreshold: 3, periodSeconds: 1, timeoutSeconds: 15 },
              }),
          volumeMounts: volumes.map(({ name, mountPath, readOnly }) => ({
            name,
            mountPath,
            ...(readOnly && { readOnly }),
          })),
        },
      ],
      hostNetwork: true,
      priority: 2000001000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: volumes
        .map(({ name, hostPath, pathType = '' }) => ({ name, hostPath: { path: hostPath, type: pathType } }))
        .sort(byName),
    },
    status: {},
  } as KubeObject
}
