import type { Service } from '../../../api/generated/types.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, didYouMean, listOf, only, state, type Advice } from './advice.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Scene } from './scene.ts'

export interface TypedAddress {
  /** The index of its word in the command. */
  readonly index: number
  readonly host: string
  /** As written, or as the client implies it. */
  readonly port: number | undefined
  /** Returns the word with another host, and another port if one is given. The scheme follows a well-known port. */
  with(host: string, port?: number): string
}

export const webClients = ['curl', 'wget']
const networkClients = [...webClients, 'nc', 'ping', 'nslookup', 'dig', 'host', 'telnet']

const schemesOfPorts: Readonly<Record<number, string>> = {
  80: 'http://',
  8080: 'http://',
  443: 'https://',
  8443: 'https://',
}
const schemeOf = (url = ''): string => /^https?:\/\//.exec(url)?.[0] ?? ''
const defaultPortOf = (scheme: string): number => (scheme === 'https://' ? 443 : 80)

/** Keeps the typed scheme, unless the port is well known for the other one. No scheme means HTTP. */
function schemeFor(port: number, typed: string): string {
  const usual = schemesOfPorts[port]
  return usual === undefined || usual === (typed || 'http://') ? typed : usual
}

/** Finds the words of a network client that could name a host. `start` is the index of the client's name. */
export function addressesIn(argv: readonly string[], start: number): TypedAddress[] {
  const client = argv[start]?.split('/').at(-1) ?? ''
  if (!networkClients.includes(client)) return []
  return argv.flatMap((word, index): TypedAddress[] => {
    const [, scheme = '', host, given, rest = ''] =
      /^(https?:\/\/)?([a-z\d][\w.-]*)(?::(\d+))?(\/.*)?$/is.exec(word) ?? []
    if (index <= start || !host || /^\d+$/.test(host)) return []
    if (!webClients.includes(client))
      return [{ index, host, port: Number(given ?? argv[index + 1]) || undefined, with: (to) => scheme + to + rest }]
    const port = Number(given ?? defaultPortOf(scheme))
    const replaced = (to: string, newPort = port): string => {
      const newScheme = newPort === port ? scheme : schemeFor(newPort, scheme)
      const isPortWritten = given !== undefined || newPort !== defaultPortOf(newScheme)
      return `${newScheme}${to}${isPortWritten ? `:${newPort}` : ''}${rest}`
    }
    return [{ index, host, port: port || undefined, with: replaced }]
  })
}

/** Finds the Services that a DNS name stands for, in any namespace if it names none. */
export function servicesNamed(cluster: ClusterState, host: string): Service[] {
  const [name, namespace, ...rest] = host.replace(/\.$/, '').split('.')
  if (rest.length > 0 && !`svc.${cluster.domain}.`.startsWith(`${rest.join('.')}.`)) return []
  return cluster.snapshot.list('Service', namespace).filter(({ metadata }) => metadata.name === name)
}

export const portsOf = ({ spec }: Service): number[] => (spec?.ports ?? []).map(({ port }) => port)

/** Corrects a typed port that the Service does not have. */
export function wrongPort(argv: readonly string[], address: TypedAddress, service: Service): Advice | undefined {
  const ports = portsOf(service)
  const isHeadless = service.spec?.clusterIP === 'None'
  if (address.port === undefined || ports.length === 0 || ports.includes(address.port) || isHeadless) return undefined
  const sole = only(ports)
  const isSeparate = argv[address.index + 1] === String(address.port)
  const words = isSeparate
    ? argv.with(address.index + 1, String(sole))
    : argv.with(address.index, address.with(address.host, sole))
  const typedScheme = schemeOf(argv[address.index])
  const scheme = sole === undefined ? typedScheme : schemeOf(words[address.index])
  return state(
    prose`Service ${code(service.metadata.name)} does not have port ${code(address.port)}. Use port ${listOf(ports.map(String), 'or')}${scheme === typedScheme ? '' : prose`, with ${code(scheme)}`}`,
    sole ? words : undefined,
  )
}

/** Corrects the address that was typed for a network client in a pod of `namespace`. */
export function nameInPod({ argv, cluster }: Scene, start: number, namespace: string): Advice | undefined {
  for (const address of addressesIn(argv, start)) {
    const { host, index } = address
    const services = servicesNamed(cluster, host)
    const reached = services.find(({ metadata }) => host.includes('.') || metadata.namespace === namespace)
    if (reached) return wrongPort(argv, address, reached)
    const [name = ''] = host.split('.')
    const isClusterName = !host.includes('.') || cluster.hasNamespace(host.split('.')[1] ?? '')
    const home = isClusterName ? only(servicesNamed(cluster, name))?.metadata.namespace : undefined
    if (home)
      return state(
        prose`Service ${code(name)} is in namespace ${code(home)}, and this pod is not. Use the name ${code(`${name}.${home}`)}`,
        argv.with(index, address.with(`${name}.${home}`)),
      )
    const near =
      isClusterName && name.length > 2
        ? only(nearestNames(name, cluster.snapshot.names('Service', host.split('.')[1] ?? namespace)))
        : undefined
    if (near)
      return state(
        prose`There is no Service ${code(name)}. ${didYouMean(near)}`,
        argv.with(index, address.with(host.replace(name, near))),
      )
  }
  return undefined
}
