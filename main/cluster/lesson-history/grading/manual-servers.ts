import type { Pod, Service } from '../../../api/generated/types.ts'
import { matchesSelector, selectorOf } from '../../../api/machinery/labels.ts'
import { isBeingDeleted, type KubeObject } from '../../../api/machinery/object.ts'
import { targetPortOf } from '../../../api/machinery/pod.ts'
import type { Declaration } from './declaration.ts'
import { describe, nameOf, type Objects } from './objects.ts'
import { workloadOf, type ContainersOf } from './replaced-pods.ts'
import type { StartEntry } from './start-state.ts'

/** Finds a Service or probe that is answered by a process from `kubectl exec` or `kubectl debug`. */
export function manualServer(
  entries: readonly StartEntry[],
  objects: Objects,
  declaration: Declaration,
  containers: ContainersOf,
): string | undefined {
  const isScratch = (object: KubeObject): boolean =>
    !declaration.fieldsOf(nameOf(object)) && entries.some((entry) => !entry.before && objects.get(entry) === object)
  for (const pod of objects.list<Pod>('', 'pods')) {
    const manual = isBeingDeleted(pod) ? [] : manualPorts(pod, containers)
    const workload = manual.length > 0 && workloadOf(pod, objects)
    if (!workload || isScratch(workload)) continue
    const services = objects.list<Service>('', 'services', pod.metadata.namespace).filter((it) => !isScratch(it))
    const port = neededPorts(pod, services).find((port) => manual.includes(port))
    if (port)
      return `${describe(pod)} serves port ${port} with a process that was started by hand, and its replacement would not.`
  }
  return undefined
}

function manualPorts(pod: Pod, containers: ContainersOf): number[] {
  return containers(pod).flatMap(({ config, processes }) => {
    const isEphemeral = pod.spec?.ephemeralContainers?.some(({ name }) => name === config.name)
    return [...(processes?.living() ?? [])].flatMap(({ fromExecSession, boundPorts }) =>
      isEphemeral || fromExecSession ? (boundPorts ?? []) : [],
    )
  })
}

function neededPorts(pod: Pod, services: readonly Service[]): number[] {
  const targets = services.flatMap(({ spec }) =>
    spec?.selector && matchesSelector(selectorOf({ matchLabels: spec.selector }), pod.metadata.labels)
      ? (spec.ports ?? []).map(({ port, targetPort }) => targetPort ?? port)
      : [],
  )
  const probed = (pod.spec?.containers ?? [])
    .flatMap(({ startupProbe, readinessProbe, livenessProbe }) => [startupProbe, readinessProbe, livenessProbe])
    .flatMap((probe) => (probe?.httpGet ?? probe?.tcpSocket)?.port ?? [])
  return [...targets, ...probed].flatMap((port) => targetPortOf(pod, port) ?? [])
}
