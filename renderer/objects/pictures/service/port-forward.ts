import type { Pod, Service } from '../../../../main/api/generated/types.ts'
import { byActivity, forwardedTargetPort } from '../../../../main/api/kinds/core/pod/kubectl-choice.ts'
import { hasSelector } from '../../../../main/api/kinds/discovery/service-endpoints.ts'
import { missingPortText } from '../../candidates/service-pods.ts'
import type { PortTraffic } from './traffic.ts'

/** Where `kubectl port-forward service/NAME` would lead now, or why it would fail. */
export type Forward =
  { readonly pod: Pod; readonly port: number; readonly isRefused: boolean } | { readonly failure: string }

export function forwardOf(service: Service, traffic: PortTraffic, pods: readonly Pod[]): Forward {
  const { port } = traffic
  if (!hasSelector(service)) return { failure: 'needs a selector' }
  if (!port) return { failure: 'needs a port' }
  if ((port.protocol ?? 'TCP') !== 'TCP') return { failure: 'carries only TCP' }
  // The API lists pods by name.
  const isBetter = (a: Pod, b: Pod): boolean => (byActivity(a, b) || (a.metadata.name < b.metadata.name ? -1 : 1)) < 0
  const pod = pods.reduce<Pod | undefined>((best, each) => (!best || isBetter(each, best) ? each : best), undefined)
  if (pod?.status?.phase !== 'Running') return { failure: 'finds no running pod' }
  const number = forwardedTargetPort(service, port, pod)
  if (number === undefined) return { failure: `picks a pod that ${missingPortText(pod, port)}` }
  const host = traffic.hostOf({ address: pod.status.podIP ?? '' })
  // The tunnel ends inside the pod, so it also reaches a socket on loopback.
  const isOpen =
    host?.accepts.includes(`tcp/${number}`) ||
    host?.sockets.some((each) => each.protocol === 'tcp' && each.port === number)
  return { pod, port: number, isRefused: isOpen === false }
}
