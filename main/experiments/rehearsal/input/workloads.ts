import type { ObjectId, RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import type { Container, PodDisruptionBudget, PodSpec, Service } from '../../../api/generated/types.ts'
import { matchesLabels, matchesSelector, selectorOf } from '../../../api/machinery/labels.ts'
import { containersOf, hooksOf, idOf, isWorkload, keyOfId, listOf, podSpecOf, templateOf } from './objects.ts'

export interface Workload {
  readonly id: ObjectId
  readonly key: string
  readonly object: RehearsalObject
  readonly spec: Partial<PodSpec>
  /** The input's Services and PodDisruptionBudgets that select its pods. */
  readonly services: readonly Service[]
  readonly budgets: readonly PodDisruptionBudget[]
}

export function workloadsOf(objects: readonly RehearsalObject[], namespace: string): Workload[] {
  return objects.filter(isWorkload).map((object) => {
    const id = idOf(object, namespace)
    const labels = templateOf(object).metadata?.labels ?? {}
    const near = <T>(kind: string, group: RegExp): T[] =>
      objects.filter(
        (each) =>
          each.kind === kind &&
          group.test(each.apiVersion) &&
          idOf(each, namespace).namespace === id.namespace &&
          hooksOf(each).length === 0,
      ) as T[]
    return {
      id,
      key: keyOfId(id),
      object,
      spec: podSpecOf(object),
      services: near<Service>('Service', /^v1$/).filter((service) => selects(service, labels)),
      budgets: near<PodDisruptionBudget>('PodDisruptionBudget', /^policy\//).filter(({ spec }) => {
        try {
          return matchesSelector(selectorOf(spec?.selector), labels)
        } catch {
          // The API server reports the invalid selector.
          return false
        }
      }),
    }
  })
}

export function selects({ spec }: Service, labels: Readonly<Record<string, string>> | undefined): boolean {
  return (
    spec?.type !== 'ExternalName' &&
    Object.keys(spec?.selector ?? {}).length > 0 &&
    matchesLabels(spec?.selector, labels)
  )
}

/** Groups workloads that share a Service or a disruption budget. Those of different groups cannot affect each other. */
export function groupsOf<T extends Pick<Workload, 'services' | 'budgets'>>(workloads: readonly T[]): T[][] {
  let groups: T[][] = []
  for (const workload of workloads) {
    const shares = ({ services, budgets }: T): boolean =>
      services.some((each) => workload.services.includes(each)) ||
      budgets.some((each) => workload.budgets.includes(each))
    const joined = groups.filter((group) => group.some(shares))
    groups = [...groups.filter((group) => !joined.includes(group)), [...joined.flat(), workload]]
  }
  return groups
}

/** The app containers, and the init containers that keep running. */
export const runningContainersOf = (spec: Partial<PodSpec>): Container[] =>
  containersOf(spec).filter((each) => listOf(spec.containers).includes(each) || each.restartPolicy === 'Always')

/** The ports that a container's probes and hooks connect to. */
export function checkedPortsOf({ readinessProbe, livenessProbe, startupProbe, lifecycle }: Container): number[] {
  return [readinessProbe, livenessProbe, startupProbe, lifecycle?.preStop, lifecycle?.postStart]
    .map((check) => check?.httpGet?.port ?? check?.tcpSocket?.port ?? (check && 'grpc' in check ? check.grpc?.port : 0))
    .filter((port): port is number => typeof port === 'number' && port > 0)
}

/** The container that is assumed to listen on a port: the one that declares it, or probes it, or else the first. */
export function containerOnPort(spec: Partial<PodSpec>, port: number | string): Container | undefined {
  const containers = runningContainersOf(spec)
  const declaring = containers.find(({ ports }) =>
    listOf(ports).some(({ name, containerPort }) => name === port || containerPort === port),
  )
  if (declaring || typeof port === 'string') return declaring
  return containers.find((container) => checkedPortsOf(container).includes(port)) ?? containers[0]
}
