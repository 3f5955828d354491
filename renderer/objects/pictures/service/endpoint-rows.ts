import type { Pod, ServicePort } from '../../../../main/api/generated/types.ts'
import { addressTypesOf, hasHostnameIn, hasSelector } from '../../../../main/api/kinds/discovery/service-endpoints.ts'
import { selectorFromSet } from '../../../../main/api/machinery/labels.ts'
import { keyOf } from '../../../../main/api/machinery/object.ts'
import { isSelected, listenerGap, outranksPolicy } from '../../../../main/explain/diagnosis/judges/connection.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import type { FieldPath } from '../../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { closedText, isClosed } from '../../answers/reachability/service-access.ts'
import type { Backend } from '../../candidates/service-backends.ts'
import {
  missingPortText,
  podsBeside,
  slicesOf,
  type PodState,
  type SelectedPod,
} from '../../candidates/service-pods.ts'
import { nearMisses } from '../../../../main/explain/objects/relations/selector-search.ts'
import type { ServiceFacts } from './service-facts.ts'
import type { PortTraffic } from './traffic.ts'

/** An endpoint, or a pod that could have been one. */
export interface EndpointRow {
  readonly key: string
  readonly pod: (ApiObject & Pod) | undefined
  /** With the port, if it has one. */
  readonly address: string
  /** `failing` gets traffic and fails it, `lacking` has no such port, and `held` gets none for now. */
  readonly state: 'failing' | 'lacking' | 'held' | 'serving' | 'unselected'
  readonly label: string
  /** A clause for the verdict, unless it is serving. */
  readonly cause: string
  /** Set if the cause is about all such rows, and names none of them. */
  readonly isCauseShared?: true
  readonly port?: number
  /** Its own name under a headless Service. */
  readonly hostname?: string | undefined
}

const order: readonly EndpointRow['state'][] = ['failing', 'lacking', 'serving', 'held', 'unselected']
const nearMissesMax = 2
/** Among more pods, the search for near misses runs only if nothing is selected. */
const comparedPodsMax = 500
const heldTexts: Readonly<Record<PodState, readonly [label: string, predicate: string]>> = {
  ready: ['Not in the EndpointSlice yet', 'is not in an EndpointSlice yet'],
  unpublished: ['Not in the EndpointSlice yet', 'is not in an EndpointSlice yet'],
  'not-ready': ['Not ready: no traffic', 'is not ready'],
  terminating: ['Terminating: no traffic', 'is terminating'],
  'no-address': ['No IP address yet', 'has no IP address yet'],
  'no-node': ['Its Node is missing', 'is on a Node that does not exist'],
  ended: ['Ended', 'has ended'],
}

/** Why an endpoint fails the connections that are sent to it. */
function failureOf(
  backend: Backend,
  traffic: PortTraffic,
): Pick<EndpointRow, 'label' | 'cause' | 'isCauseShared'> | undefined {
  const name = backend.owner?.metadata.name ?? backend.address
  const host = traffic.hostOf(backend)
  if (host?.state === 'down') return { label: 'Its node is off', cause: `the node of ${name} is off` }
  if (host?.state === 'absent')
    return { label: 'Nothing has this address', cause: `${name} is listed, but nothing has its address` }
  if (host?.state === 'no-route')
    return { label: 'No route from other nodes', cause: `other nodes have no route to ${name}` }
  const target = traffic.targetOf(backend)
  const isRefused = host && traffic.listens(backend) === false
  const gap = isRefused ? listenerGap(host.sockets, { ...backend, protocol: traffic.protocol }) : undefined
  if (target && isClosed(target) && !outranksPolicy(gap)) {
    const [only, another] = target.isolating
    return {
      label: `${another ? 'NetworkPolicies drop' : `NetworkPolicy ${only?.name} drops`} port ${backend.port}`,
      cause: closedText(target, traffic.port?.port ?? 0),
      isCauseShared: true,
    }
  }
  if (!host || !gap) return undefined
  if (gap.type === 'other-address') {
    const where = `${gap.address}:${backend.port}`
    return {
      label: `Listens only on ${where}`,
      cause: `${name} listens only on ${where}, which other pods cannot reach`,
    }
  }
  const text = (protocol: string, port: number): string =>
    protocol === traffic.protocol ? `${port}` : `${port}/${protocol.toUpperCase()}`
  const open = listText([...new Set(host.sockets.map(({ protocol, port }) => text(protocol, port)))], 2)
  return {
    label: open ? `Listens on ${open}, not ${backend.port}` : 'Listens on no port',
    cause: `the target port is ${backend.port}, but ${name} listens on ${open || 'no port'}`,
  }
}

function backendRow(backend: Backend, traffic: PortTraffic, { service }: ServiceFacts): EndpointRow {
  const { owner: pod, port } = backend
  const hostname = pod && hasHostnameIn(pod, service) ? `${pod.spec?.hostname}.${service.metadata.name}` : undefined
  const common = { key: backend.text, pod, address: port ? backend.text : backend.address, port, hostname }
  if (!traffic.used.has(backend)) {
    const [label, predicate] =
      heldTexts[backend.servingTerminating || pod?.metadata.deletionTimestamp ? 'terminating' : 'not-ready']
    return { ...common, state: 'held', label, cause: `${pod?.metadata.name ?? backend.address} ${predicate}` }
  }
  const failure = failureOf(backend, traffic)
  if (failure) return { ...common, ...failure, state: 'failing' }
  const readiness = backend.ready ? 'Ready' : 'Terminating'
  const state = service.spec?.publishNotReadyAddresses ? 'Published' : readiness
  return {
    ...common,
    state: 'serving',
    label: traffic.listens(backend) ? `${state}, listens on ${port}` : state,
    cause: '',
  }
}

function selectedRow({ pod, state, missingPorts }: SelectedPod, port: ServicePort | undefined): EndpointRow {
  const common = { key: keyOf(pod), pod, address: pod.status?.podIP ?? '' }
  if (port && missingPorts.includes(port)) {
    const cause = `${pod.metadata.name} ${missingPortText(pod, port)}`
    return { ...common, state: 'lacking', label: `No port named ${port.targetPort}: no traffic`, cause }
  }
  const [label, predicate] = heldTexts[state]
  return { ...common, state: 'held', label, cause: `${pod.metadata.name} ${predicate}` }
}

/** Addresses in hand-made slices that lack the port. */
function portlessRows({ service, reader }: ServiceFacts, { port, backends }: PortTraffic): EndpointRow[] {
  const known = new Set(backends.all.map(({ address }) => address))
  const wanted = `${port?.name ? `port named ${port.name}` : 'unnamed port'} for ${port?.protocol ?? 'TCP'}`
  const slices = (slicesOf(service, reader) ?? []).filter(
    ({ addressType }) => addressType === addressTypesOf(service)[0],
  )
  return slices.flatMap(({ metadata, endpoints }) =>
    (endpoints ?? []).flatMap(({ addresses: [address] }): EndpointRow[] => {
      if (!address || known.has(address)) return []
      known.add(address)
      const cause = `EndpointSlice ${metadata.name} has no ${wanted}`
      return [
        { key: address, pod: undefined, address, state: 'lacking', label: `No ${wanted}`, cause, isCauseShared: true },
      ]
    }),
  )
}

function nearRows({ service, reader }: ServiceFacts, listed: readonly EndpointRow[]): EndpointRow[] {
  const pods = podsBeside(service, reader)
  if (listed.length > 0 && pods.length > comparedPodsMax) return []
  const shown = new Set(listed.map(({ pod }) => pod))
  const others = pods.filter((pod) => !isSelected(service, pod) && !shown.has(pod))
  return nearMisses(selectorFromSet(service.spec?.selector), others)
    .flatMap(({ object, differences }): EndpointRow[] => {
      const pod = object as ApiObject & Pod
      const found = differences.flatMap((each) => each.found ?? []).join(',')
      if (!found && listed.length > 0) return []
      const has = found || `no ${differences[0]?.wanted}`
      return [{ key: keyOf(pod), pod, address: '', state: 'unselected', label: `Not selected: has ${has}`, cause: '' }]
    })
    .slice(0, nearMissesMax)
}

/** Faults come first. */
export function endpointRows(
  facts: ServiceFacts,
  traffic: PortTraffic,
  selected: readonly SelectedPod[],
): EndpointRow[] {
  const owners = new Set(traffic.backends.all.map(({ owner }) => owner?.metadata.name))
  const rows = [
    ...traffic.backends.all.map((backend) => backendRow(backend, traffic, facts)),
    ...selected.filter(({ pod }) => !owners.has(pod.metadata.name)).map((each) => selectedRow(each, traffic.port)),
  ]
  const others = hasSelector(facts.service) ? nearRows(facts, rows) : portlessRows(facts, traffic)
  const nameOf = ({ pod, key }: EndpointRow): string => pod?.metadata.name ?? key
  return [...rows.sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1)), ...others].sort(
    (a, b) => order.indexOf(a.state) - order.indexOf(b.state),
  )
}

/** The first row of each state, so that no kind of gap is hidden, and then as many others as fit. */
export function sampleRows(rows: readonly EndpointRow[], count: number): EndpointRow[] {
  const firsts = rows.filter(({ state }, index) => state !== rows[index - 1]?.state)
  const chosen = new Set([...new Set([...firsts, ...rows.slice(0, count)])].slice(0, count))
  return rows.filter((row) => chosen.has(row))
}

/** The containerPort that declares a row's port, or else the pod's first. */
export function declaredPort({
  pod,
  port,
}: EndpointRow): { readonly port: number; readonly text: string; readonly path: FieldPath } | undefined {
  const all = (['containers', 'initContainers'] as const).flatMap((list) =>
    (pod?.spec?.[list] ?? []).flatMap(({ ports = [] }, container) =>
      ports.map((each, index) => ({ ...each, path: ['spec', list, container, 'ports', index] })),
    ),
  )
  const found = all.find(({ containerPort }) => containerPort === port) ?? all[0]
  return (
    found && {
      port: found.containerPort,
      text: `${found.containerPort}${found.name ? ` (${found.name})` : ''}`,
      path: found.path,
    }
  )
}
