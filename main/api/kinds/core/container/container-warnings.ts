/** Warnings for container settings that are valid but probably unintended. */
import type { Container, ContainerPort, EphemeralContainer, PodSpec } from '../../../generated/types.ts'
import type { FieldPath } from '../../../machinery/field-error.ts'
import { quote } from '../../../machinery/go-text.ts'
import { parseQuantity } from '../../../machinery/quantity.ts'
import { containersOf } from '../pod/pod-containers.ts'

/** Warns about a fractional quantity of bytes. */
export function fractionWarning(
  list: Readonly<Record<string, string>> | undefined,
  name: string,
  at: FieldPath,
): string[] {
  const amount = list?.[name]
  if (amount === undefined || (parseQuantity(amount)?.nano ?? 0n) % 1_000_000_000n === 0n) return []
  return [`${String(at.key(name))}: fractional byte value ${quote(amount)} is invalid, must be an integer`]
}

export function containerWarnings(
  spec: PodSpec,
  annotations: Readonly<Record<string, string>>,
  at: FieldPath,
  annotation: FieldPath,
  isTemplate: boolean,
): string[] {
  return containersOf(spec, at).flatMap(({ container, at: path }) => {
    const seccomp = `container.seccomp.security.alpha.kubernetes.io/${container.name}`
    const appArmor = `container.apparmor.security.beta.kubernetes.io/${container.name}`
    const ofPod = spec.securityContext?.appArmorProfile
    const isSameProfile =
      ofPod !== undefined &&
      annotations[appArmor] ===
        (ofPod.type === 'Localhost'
          ? `localhost/${ofPod.localhostProfile}`
          : ofPod.type === 'RuntimeDefault'
            ? 'runtime/default'
            : 'unconfined')
    const resources = path.child('resources')
    return [
      ...(seccomp in annotations && !container.securityContext?.seccompProfile
        ? [`${String(annotation.key(seccomp))}: non-functional in v1.27+; use the "seccompProfile" field instead`]
        : []),
      ...(isTemplate && appArmor in annotations && !container.securityContext?.appArmorProfile && !isSameProfile
        ? [`${String(annotation.key(appArmor))}: deprecated since v1.30; use the "appArmorProfile" field instead`]
        : []),
      ...['memory', 'ephemeral-storage'].flatMap((name) =>
        (['limits', 'requests'] as const).flatMap((list) =>
          fractionWarning(container.resources?.[list], name, resources.child(list)),
        ),
      ),
      ...hiddenVariableWarnings(container, path.child('env')),
    ]
  })
}

/** Warns about a duplicate env variable, unless it extends the earlier value (`$(PATH):/bin`). */
function hiddenVariableWarnings({ env = [] }: Container | EphemeralContainer, at: FieldPath): string[] {
  return env.flatMap(({ name, value = '', valueFrom }, index) => {
    if (env.findIndex((other) => other.name === name) === index) return []
    const earlier = `$(${name})`
    if (!valueFrom && value !== earlier && value.includes(earlier)) return []
    return [
      `${String(at.index(index))}: hides previous definition of ${quote(name)}, which may be dropped when using apply`,
    ]
  })
}

interface PlacedPort {
  readonly port: ContainerPort
  readonly at: string
}

/** Checks ports across all containers, because they share a network namespace. */
export function portWarnings(spec: PodSpec, at: FieldPath): string[] {
  const warnings: string[] = []
  const ports: PlacedPort[] = containersOf(spec, at).flatMap(({ container, at: path }) =>
    (container.ports ?? []).map((port, index) => ({ port, at: String(path.child('ports').index(index)) })),
  )
  for (const [index, { port, at: path }] of ports.entries()) {
    const { name = '', hostIP = '', hostPort = 0, containerPort = 0, protocol = '' } = port
    if (hostIP && !hostPort)
      warnings.push(
        `${path}: hostIP set without hostPort: {Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`,
      )
    for (const other of ports.slice(0, index)) {
      if (other.port.containerPort !== port.containerPort || other.port.protocol !== port.protocol) continue
      const kind = conflictOf(port, other.port)
      if (kind) warnings.push(`${path}: ${kind} port definition with ${other.at}`)
    }
  }
  const named = new Map<string, string>()
  for (const {
    port: { name },
    at: path,
  } of ports) {
    const other = name && named.get(name)
    if (other)
      warnings.push(
        `${path}: duplicate port name ${quote(name)} with ${other}, services and probes that select ports by name will use ${other}`,
      )
    else if (name) named.set(name, path)
  }
  return warnings
}

function conflictOf(a: ContainerPort, b: ContainerPort): string | undefined {
  const sameIp = (a.hostIP ?? '') === (b.hostIP ?? '')
  const samePort = (a.hostPort ?? 0) === (b.hostPort ?? 0)
  if (sameIp && samePort) return 'duplicate'
  if (!a.hostPort || !b.hostPort) return 'overlapping'
  return samePort && (!a.hostIP || !b.hostIP) ? 'dangerously ambiguous' : undefined
}
