import type { Container } from '../../../api/generated/types.ts'
import { monitoringName } from '../../../explain/objects/relations/service-ports.ts'
import { targetName, type Coverage } from './coverage.ts'
import { listOf } from './objects.ts'
import { targetPortOf } from './targets.ts'
import { checkedPortsOf, runningContainersOf, type Workload } from './workloads.ts'
import { undeclaredProbes } from '../../../explain/objects/probe-ports.ts'

/** A port that a Service or a probe uses, and that no container of the pod declares. */
export interface UndeclaredPort {
  readonly port: number | string
  /** Such as `Service web (port 80)`. */
  readonly user: string
  readonly target?: Coverage
  /** What is declared instead. Empty if the container that would listen declares nothing. */
  readonly declared: readonly string[]
}

const declaredBy = ({ ports }: Container): string[] =>
  listOf(ports).map(
    ({ name, containerPort, protocol }) => `${containerPort}/${protocol || 'TCP'}${name ? ` (${name})` : ''}`,
  )

export function undeclaredPortsOf({ key, spec }: Workload, coverage: readonly Coverage[]): UndeclaredPort[] {
  const containers = runningContainersOf(spec)
  const isDeclared = (port: number, protocol?: string): boolean =>
    containers
      .flatMap(({ ports }) => listOf(ports))
      .some((each) => each.containerPort === port && (each.protocol || 'TCP') === (protocol || 'TCP'))
  const targets = coverage.filter(({ kind, gap, workloads }) => kind === 'Service' && !gap && workloads.includes(key))
  const targeted = targets.map(({ backend }) => targetPortOf(backend!.port))
  // A sidecar without ports must not excuse a Service that misses the application's port.
  const serverPorts = containers
    .filter(({ readinessProbe }, index) => index === 0 || readinessProbe)
    .flatMap(({ ports }) => listOf(ports))
    .filter(({ name = '' }) => !monitoringName.test(name))
  const reachedBy = (ports: readonly (number | string)[]): number =>
    serverPorts.filter(({ name = '', containerPort }) => ports.includes(name) || ports.includes(containerPort)).length
  const missesServer = reachedBy(targeted) < serverPorts.length
  const ofServices = targets.flatMap((target, index) => {
    const port = targeted[index]!
    if (typeof port === 'string' || isDeclared(port, target.backend!.port.protocol)) return []
    // Nor must another Service that reaches it, unless something shows that this one is for the sidecar.
    const mayBeFor = (container: Container): boolean =>
      serverPorts.length === 0 ||
      container === containers[0] ||
      target.isAuxiliary === true ||
      reachedBy(targeted.filter((_, other) => targets[other]!.name === target.name)) > 0 ||
      target.backend!.port.name === container.name ||
      target.name.endsWith(`-${container.name}`) ||
      JSON.stringify([container.command, container.args, container.env]).split(/\D+/).includes(String(port))
    const mayListen = containers.some(
      (each) =>
        declaredBy(each).length === 0 && ((!missesServer && mayBeFor(each)) || checkedPortsOf(each).includes(port)),
    )
    return [{ port, user: targetName(target), target, declared: mayListen ? [] : containers.flatMap(declaredBy) }]
  })
  const ofProbes = containers.flatMap((container) => {
    const probed = undeclaredProbes(container, containers).map(({ port }) => port)
    return [...new Set(probed)].map((port) => ({
      port,
      user: `A probe of container ${container.name}`,
      declared: declaredBy(container),
    }))
  })
  return [...ofServices, ...ofProbes]
}

/** A port that several containers of one pod declare. They share a network namespace, so only one can bind it. */
export interface PortConflict {
  /** Such as `8080/TCP`. */
  readonly port: string
  readonly containers: readonly string[]
}

export function portConflictsOf({ spec }: Workload): PortConflict[] {
  const declarers = new Map<string, Set<string>>()
  for (const { name, ports } of runningContainersOf(spec))
    for (const { containerPort, protocol } of listOf(ports)) {
      const port = `${containerPort}/${protocol || 'TCP'}`
      declarers.set(port, (declarers.get(port) ?? new Set<string>()).add(name))
    }
  return [...declarers].flatMap(([port, names]) => (names.size > 1 ? [{ port, containers: [...names] }] : []))
}
