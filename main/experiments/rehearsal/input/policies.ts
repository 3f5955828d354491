/** Finds the Service ports that the input's NetworkPolicies close to every client. Who the clients are is not known. */
import type { RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import type { NetworkPolicy, Pod, ServicePort } from '../../../api/generated/types.ts'
import {
  allowsPort,
  compilePolicy,
  containerPorts,
  type CompiledPolicy,
} from '../../../api/kinds/networking/policy-rules.ts'
import { matchesSelector } from '../../../api/machinery/labels.ts'
import { hooksOf, idOf, templateOf } from './objects.ts'
import { targetPortOf } from './targets.ts'
import type { Workload } from './workloads.ts'

/** Compiles the ports that each policy opens for ingress. Its peers are left out. */
export function policiesIn(objects: readonly RehearsalObject[], defaultNamespace: string): CompiledPolicy[] {
  return objects
    .filter((object) => object.apiVersion === 'networking.k8s.io/v1' && object.kind === 'NetworkPolicy')
    .filter((object) => hooksOf(object).length === 0)
    .map((object) => {
      const { name, namespace } = idOf(object, defaultNamespace)
      const { podSelector, policyTypes, ingress } = (object.spec ?? {}) as NonNullable<NetworkPolicy['spec']>
      // The input has no defaults yet, and the API server reads a null in a list as an empty item.
      const rules = itemsOf(ingress).map(({ ports }) => ({
        ports: itemsOf(ports).map((port) => ({
          ...port,
          protocol: port.protocol || 'TCP',
          port: port.port ?? undefined,
        })),
      }))
      const types = Array.isArray(policyTypes) && policyTypes.length > 0 ? policyTypes : ['Ingress']
      const spec = { podSelector, policyTypes: types, ingress: rules }
      return compilePolicy({ ...object, metadata: { name, namespace }, spec } as NetworkPolicy)
    })
}

const itemsOf = <T extends object>(list: readonly T[] | undefined): Partial<T>[] =>
  Array.isArray(list) ? list.map((item: T | null) => item ?? {}) : []

/** Returns the names of the policies that isolate a workload, if none of their rules lets any client in on the port. */
export function closingPolicies(policies: readonly CompiledPolicy[], workload: Workload, port: ServicePort): string[] {
  const { id, object, spec } = workload
  if (spec.hostNetwork) return []
  const { labels } = templateOf(object).metadata ?? {}
  const isolating = policies.filter(
    ({ namespace, selects, ingress }) => ingress && namespace === id.namespace && matchesSelector(selects, labels),
  )
  if (isolating.length === 0) return []
  const pod = { spec } as Pod
  const protocol = (port.protocol || 'TCP').toLowerCase()
  const target = targetPortOf(port)
  const numbers = typeof target === 'number' ? [target] : containerPorts(pod, target, protocol)
  const isOpen = isolating.some(({ ingress }) =>
    ingress!.some(({ ports }) => numbers.some((number) => allowsPort(ports, { address: '', pod }, protocol, number))),
  )
  return isOpen ? [] : isolating.map(({ name }) => name)
}
