import type { Container, Pod, PodSpec } from '../../../../api/generated/types.ts'
import { CliError } from '../../../common/cli-error.ts'

/** Where the debug container runs: as an ephemeral container, in a copy of the pod, or in a pod on a node. */
export type DebugStyle = 'ephemeral' | 'copy' | 'node'

const profileNames = ['general', 'baseline', 'restricted', 'netadmin', 'sysadmin', 'legacy'] as const
export type ProfileName = (typeof profileNames)[number]

export interface KeepOptions {
  readonly labels: boolean
  readonly annotations: boolean
  readonly liveness: boolean
  readonly readiness: boolean
  readonly startup: boolean
  readonly initContainers: boolean
}

export function profileNamed(name: string): ProfileName {
  if (!(profileNames as readonly string[]).includes(name)) throw new CliError(`unknown profile: ${name}`)
  return name as ProfileName
}

interface Security {
  readonly privileged?: boolean
  readonly runAsNonRoot?: boolean
  readonly allowPrivilegeEscalation?: boolean
  readonly seccompProfile?: { readonly type: string }
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] }
}

/** Returns the securityContext that a profile gives the debug container. */
function securityOf(profile: ProfileName, style: DebugStyle, before: Security | undefined): Security | undefined {
  const adding = (...names: string[]): Security => ({
    ...before,
    capabilities: { ...before?.capabilities, add: [...(before?.capabilities?.add ?? []), ...names] },
  })
  switch (profile) {
    case 'legacy':
      return before
    case 'baseline':
      return undefined
    case 'general':
      return style === 'node' ? undefined : adding('SYS_PTRACE')
    case 'restricted':
      return {
        runAsNonRoot: true,
        capabilities: { drop: ['ALL'] },
        allowPrivilegeEscalation: false,
        seccompProfile: { type: 'RuntimeDefault' },
      }
    case 'netadmin':
      return adding('NET_ADMIN', 'NET_RAW')
    case 'sysadmin':
      return { ...before, privileged: true }
  }
}

/** Applies the profile's securityContext to the container. */
export function profiledContainer(container: Container, profile: ProfileName, style: DebugStyle): Container {
  const { securityContext: before, ...rest } = container
  const securityContext = securityOf(profile, style, before as Security | undefined)
  return { ...rest, ...(securityContext ? { securityContext } : {}) } as Container
}

/**
 * Applies the profile to a pod copy: removes labels and probes unless they are kept, and shares the process namespace.
 */
export function profiledCopy(copy: Pod, profile: ProfileName, keep: KeepOptions): Pod {
  const spec = copy.spec as PodSpec
  const { labels, annotations, ...metadata } = copy.metadata
  if (profile === 'legacy') return { ...copy, metadata: { ...metadata, ...(annotations ? { annotations } : {}) } }
  const { initContainers, ...others } = spec
  return {
    ...copy,
    metadata: {
      ...metadata,
      ...(keep.labels && labels ? { labels } : {}),
      ...(keep.annotations && annotations ? { annotations } : {}),
    },
    spec: {
      ...others,
      ...(keep.initContainers && initContainers
        ? { initContainers: initContainers.map((one) => withoutProbes(one, keep)) }
        : {}),
      containers: spec.containers.map((one) => withoutProbes(one, keep)),
      shareProcessNamespace: spec.shareProcessNamespace ?? true,
    } as PodSpec,
  }
}

function withoutProbes(container: Container, keep: KeepOptions): Container {
  const { livenessProbe, readinessProbe, startupProbe, ...rest } = container
  return {
    ...rest,
    ...(keep.liveness && livenessProbe ? { livenessProbe } : {}),
    ...(keep.readiness && readinessProbe ? { readinessProbe } : {}),
    ...(keep.startup && startupProbe ? { startupProbe } : {}),
  } as Container
}

/** Applies the profile to a node debug pod: host namespaces, and the node's root directory mounted at /host. */
export function profiledNodeSpec(spec: PodSpec, profile: ProfileName): PodSpec {
  const [container] = spec.containers as [Container]
  const hosts = { hostNetwork: true, hostPID: true, ...(profile === 'netadmin' ? {} : { hostIPC: true }) }
  if (profile === 'baseline' || profile === 'restricted') return spec
  if (profile === 'netadmin') return { ...spec, ...hosts, hostIPC: true } as PodSpec
  const mounted = {
    ...container,
    volumeMounts: [...(container.volumeMounts ?? []), { mountPath: '/host', name: 'host-root' }],
  } as Container
  return {
    ...spec,
    ...hosts,
    containers: [mounted],
    volumes: [{ name: 'host-root', hostPath: { path: '/' } }],
  } as PodSpec
}
