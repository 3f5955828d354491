import type { Ingress, Pod, Service } from '../../api/generated/types.ts'
import { parseIp } from '../../api/machinery/ip.ts'

/** The addresses of the Service of --publish-service. */
export function serviceAddresses(service: Service | undefined): string[] {
  const balanced = (service?.status?.loadBalancer?.ingress ?? []).flatMap((each) => each.ip ?? each.hostname ?? [])
  const external = service?.spec?.externalIPs ?? []
  if (service?.spec?.type === 'LoadBalancer') return [...balanced, ...external]
  return external.length > 0 ? [...external] : [service?.spec?.clusterIP ?? ''].filter((address) => address !== '')
}

/** The addresses of the nodes that run the controller, whose pod is `own`. */
export function nodeAddresses(own: Pod | undefined, pods: readonly Pod[]): string[] {
  const nameOf = (pod: Pod | undefined): string | undefined => pod?.metadata.labels?.['app.kubernetes.io/name']
  const siblings = pods.filter((each) => nameOf(each) === nameOf(own) && each.status?.phase === 'Running')
  return [...new Set(siblings.flatMap((each) => each.status?.hostIP ?? []))].sort()
}

/** The Ingress with these addresses in its status, or undefined if it has them. */
export function withAddresses(ingress: Ingress, addresses: readonly string[]): Ingress | undefined {
  const has = (ingress.status?.loadBalancer?.ingress ?? []).map((each) => each.ip ?? each.hostname ?? '')
  if (addresses.join() === has.join()) return undefined
  const made = addresses.map((address) => (parseIp(address) ? { ip: address } : { hostname: address }))
  return { ...ingress, status: { loadBalancer: made.length > 0 ? { ingress: made } : {} } }
}
