/** Which objects did a failing call read, and which of their fields? */
import type { FailingCall, HttpFailure } from '../../../../preload/contract/evidence.ts'
import { isNear } from '../../../api/machinery/nearest-name.ts'
import { fieldAt, leavesOf, parsePath, type FieldPath } from '../../objects/field-path.ts'
import { gatewayGroup, type ApiObject } from '../../objects/object.ts'
import { templatePathOf } from '../../objects/relations/pod-template.ts'
import { callingPod, podNamed } from '../calls/call.ts'
import { containersOf, partsOf } from '../pod-settings.ts'
import { present } from '../present.ts'
import { inputsOf, mountedFiles } from '../rules/container-inputs.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { workloadOf } from '../suspects.ts'
import { lookUpName } from './name.ts'
import { hostsOf, routeNamed, routesFor, routesOf, servicesOf } from './routes.ts'

type Pod = Stored<'Pod'>

export type PathRole =
  'caller' | 'caller-input' | 'dns' | 'route' | 'certificate' | 'policy' | 'service' | 'server' | 'server-input'

export interface Step {
  readonly object: ApiObject
  readonly role: PathRole
  /** Those that can bring about this kind of failure. */
  readonly fields: readonly FieldPath[]
  /** Set if a pod read it once, and so has no later change. */
  readonly readAt?: number | undefined
}

export const dnsFields = ['dnsPolicy', 'dnsConfig', 'hostNetwork', 'hostAliases']
export const programFields = ['containers', 'initContainers', 'volumes', 'securityContext']

const stepsOf = (role: PathRole, objects: readonly (ApiObject | undefined)[], ...fields: string[]): Step[] =>
  present(...objects).map((object) => ({ object, role, fields: fields.map((field) => parsePath(field)) }))

function templateStep(role: PathRole, pod: Pod, fields: readonly string[], snapshot: Snapshot): Step {
  const object = workloadOf(pod, snapshot)
  const prefix = parsePath(templatePathOf(object) ?? '')
  const readAt = object === pod ? undefined : Date.parse(pod.metadata.creationTimestamp ?? '')
  return { object, role, fields: fields.map((field) => [...prefix, 'spec', field]), readAt }
}

/** When its last container started. Undefined unless all of them run. */
export function startedAt({ status }: Pod): number | undefined {
  const starts = (status?.containerStatuses ?? []).map(({ state }) => Date.parse(state?.running?.startedAt ?? ''))
  return starts.length > 0 && starts.every(Number.isFinite) ? Math.max(...starts) : undefined
}

function podSteps(role: 'caller' | 'server', pod: Pod | undefined, snapshot: Snapshot): Step[] {
  if (!pod) return []
  const subjects = containersOf(pod).map(({ container: spec, path }) => ({ object: pod, snapshot, spec, path }))
  const [inputs, files] = [subjects.flatMap(inputsOf), subjects.flatMap(mountedFiles)]
  const [, ...parts] = partsOf(pod, snapshot)
  const read = parts.map((object): Step => {
    // A mounted file follows its source, and a variable does not.
    if (files.some(({ source }) => source === object)) return { object, role: `${role}-input`, fields: [['data']] }
    const fields = inputs
      .filter(({ source }) => source === object)
      .map(({ suspect }) => parsePath(suspect().field ?? ''))
    return { object, role: `${role}-input`, fields, readAt: startedAt(pod) }
  })
  return [...read, templateStep(role, pod, [...programFields, ...dnsFields], snapshot)]
}

function lookupSteps(caller: Pod | undefined, snapshot: Snapshot): Step[] {
  const service = snapshot.get('Service', 'kube-dns', 'kube-system')
  const [server] = service ? snapshot.podsOf(service) : []
  const parts = new Set([
    snapshot.get('ConfigMap', 'coredns', 'kube-system'),
    ...(server ? partsOf(server, snapshot) : []),
  ])
  return [
    ...present(caller && templateStep('caller', caller, dnsFields, snapshot)),
    ...stepsOf('dns', [...parts], 'data', 'spec.template.spec'),
    ...stepsOf('dns', [service], 'spec'),
  ]
}

/** The objects that an Ingress, a route or a Gateway names in the lists called `list`. */
function namedIn(object: ApiObject, list: string, group: string, kind: string, snapshot: Snapshot): ApiObject[] {
  return leavesOf(object.spec, ['spec']).flatMap(({ path, value }) => {
    if (path.at(-3) !== list || !['name', 'secretName'].includes(String(path.at(-1)))) return []
    const other = fieldAt(object, [...path.slice(0, -1), 'namespace'])
    const namespace = typeof other === 'string' ? other : (object.metadata.namespace ?? '')
    return snapshot.find({ group, kind, namespace, name: String(value) }) ?? []
  })
}

/** The route that took a request, or else those that were meant to. Empty unless it went to a proxy. */
export function routesOn({ proxied, host = '', target }: HttpFailure, snapshot: Snapshot): ApiObject[] {
  if (proxied?.route && proxied.outcome !== 'no-route') return present(routeNamed(proxied.route, snapshot))
  const server = podNamed(snapshot, target)
  if (!proxied) return server && routesOf(server, snapshot).length > 0 ? routesFor(host, snapshot) : []
  // An Ingress controller would not serve an HTTPRoute even if that were sound.
  const mayServe = (kind: string): boolean =>
    kind !== 'HTTPRoute' || proxied.isGateway !== false || proxied.omitted?.source.kind === kind
  const routes = routesFor(host, snapshot).filter(({ kind }) => mayServe(kind))
  // A route whose host is one typo away was meant for the request, and other routes for any host were not.
  const nearest = proxied.nearest?.part === 'host' ? routeNamed(proxied.nearest.source, snapshot) : undefined
  const isMeant = nearest && hostsOf(nearest).some((each) => isNear(each, host))
  return isMeant && routes.every((route) => hostsOf(route).length === 0) ? [nearest] : routes
}

/** A proxy reads these through the API, because an annotation or a flag names them. */
function namedByText(texts: readonly string[], home: string | undefined, snapshot: Snapshot): ApiObject[] {
  return texts.flatMap((text) => {
    const [name = '', given] = text
      .replace(/^--[\w-]+=/, '')
      .split('/')
      .reverse()
    const namespace = given === undefined || given.startsWith('$') ? home : given
    return present<ApiObject>(snapshot.get('Secret', name, namespace), snapshot.get('ConfigMap', name, namespace))
  })
}

function proxySteps(failure: HttpFailure, snapshot: Snapshot): Step[] {
  const { outcome, proxied, host = '' } = failure
  const taken = routesOn(failure, snapshot)
  if (taken.length === 0) return []
  // Another route for the host may have lost the request to this one.
  const routes = [...new Set([...taken, ...routesFor(host, snapshot)])]
  const gateways = routes.flatMap((route) => namedIn(route, 'parentRefs', gatewayGroup, 'Gateway', snapshot))
  const proxy = podNamed(snapshot, failure.target)
  const settings = [
    ...taken.flatMap(({ metadata }) =>
      namedByText(Object.values(metadata.annotations ?? {}), metadata.namespace, snapshot),
    ),
    ...namedByText(proxy?.spec?.containers.flatMap(({ args = [] }) => args) ?? [], proxy?.metadata.namespace, snapshot),
  ]
  const routing = [
    ...stepsOf('route', [...routes, ...gateways], 'spec', 'metadata.annotations'),
    ...stepsOf('route', settings, 'data'),
  ]
  if (isHandshakeFailure(outcome)) {
    const secrets = [...routes, ...gateways].flatMap((object) =>
      ['tls', 'certificateRefs'].flatMap((list) => namedIn(object, list, '', 'Secret', snapshot)),
    )
    return [...stepsOf('certificate', secrets, 'data'), ...routing]
  }
  const services = servicesOf(taken, snapshot).filter(
    ({ metadata }) => !proxied || metadata.name === proxied.service?.name,
  )
  const backends = proxied ? [podNamed(snapshot, proxied.backend)] : services.map((each) => snapshot.podsOf(each)[0])
  return [
    ...routing,
    ...stepsOf('service', services, 'spec'),
    ...backends.flatMap((backend) => podSteps('server', backend, snapshot)),
  ]
}

/** The steps nearest to the failure come first. Empty unless a pod or live traffic made a network call. */
export function pathOf({ caller, failure }: FailingCall, snapshot: Snapshot): Step[] {
  const client = callingPod(caller, snapshot)
  if (!client || failure.type === 'api' || failure.type === 'webhook' || failure.type === 'eviction') return []
  const pod = caller.type === 'pod' ? client : undefined
  if (failure.type === 'url') return podSteps('caller', pod, snapshot)
  if (failure.type === 'name') {
    const { service } = lookUpName(failure.name, client.metadata.namespace ?? '', snapshot)
    return [...lookupSteps(pod, snapshot), ...stepsOf('service', [service], 'spec')]
  }
  const target = podNamed(snapshot, failure.target)
  const [near, far] = [podSteps('caller', pod, snapshot), podSteps('server', target, snapshot)]
  if (failure.type === 'login') {
    // The server reports a login, and does not know which Service the client dialed.
    const services = snapshot
      .list('Service', failure.target.namespace)
      .filter((each) => target && snapshot.podsOf(each).includes(target))
    return [...near, ...far, ...stepsOf('service', services, 'spec')]
  }
  const service = snapshot.serviceAt(failure.dialed.address, failure.dialed.port)
  const served = [...stepsOf('service', [service], 'spec'), ...far]
  if (failure.type === 'http') return [...proxySteps(failure, snapshot), ...served, ...near]
  const { obstacle, dialed } = failure
  const policies =
    obstacle.type === 'policy'
      ? obstacle.policies.map((name) => snapshot.get('NetworkPolicy', name, obstacle.pod.split('/')[0]))
      : []
  // An address that nothing has may have come from a lookup.
  const isOfLookup = dialed.port === 53 || served.length === 0
  return [...stepsOf('policy', policies, 'spec'), ...(isOfLookup ? lookupSteps(pod, snapshot) : served)]
}

export const objectsOn = (call: FailingCall, snapshot: Snapshot): ApiObject[] => [
  ...new Set(pathOf(call, snapshot).map(({ object }) => object)),
]

export const isHandshakeFailure = (
  outcome: HttpFailure['outcome'],
): outcome is 'untrusted' | 'not-tls' | 'tls-refused' =>
  outcome === 'untrusted' || outcome === 'not-tls' || outcome === 'tls-refused'
