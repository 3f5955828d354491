import type { ShownFinding } from '../../../../preload/contract/finding.ts'
import type { RehearsalObject, TargetId } from '../../../../preload/contract/rehearsal.ts'
import type { Service, ServicePort } from '../../../api/generated/types.ts'
import type { CompiledPolicy } from '../../../api/kinds/networking/policy-rules.ts'
import { selectorFromSet } from '../../../api/machinery/labels.ts'
import { labelMisses, missDistance } from '../../../api/machinery/selector-misses.ts'
import { hooksOf, idOf, keyOfId, listOf, replicasOf, templateOf } from './objects.ts'
import { selectsPodsOf } from '../../../explain/objects/relations/future-pods.ts'
import { backendsOf, isHttpRoute, isIngress, isRoute } from '../../../explain/objects/relations/routes.ts'
import { httpRank, isForMonitoring, isForPeers } from '../../../explain/objects/relations/service-ports.ts'
import type { Snapshot } from '../../../explain/diagnosis/snapshot.ts'
import { closingPolicies, policiesIn } from './policies.ts'
import { whyDetached } from './routes.ts'
import { snapshotOfInput } from './snapshot.ts'
import { resolves, targetPortOf, targetsOf, type Target } from './targets.ts'
import { workloadsOf, type Workload } from './workloads.ts'

/** Why a target is not measured. Only `dead-end` and `unknown` keep a rehearsal from passing. */
export interface Gap {
  readonly type: 'dead-end' | 'unknown' | 'out-of-scope' | 'no-replicas'
  readonly reason: string
}

/** A Service's port or a route's backend, and how a run measures it: by `requests` if set, or else by its endpoints. */
export interface Coverage extends TargetId {
  /** The keys of the workloads behind it. For a dead end, of the one that it most likely means. */
  readonly workloads: readonly string[]
  readonly backend?: { readonly namespace: string; readonly service: string; readonly port: ServicePort } | undefined
  readonly requests?: Target | undefined
  /** It is for metrics, peers or one pod, so clients expect interruptions. */
  readonly isAuxiliary?: boolean | undefined
  /** Time without a ready endpoint is a finding. */
  readonly needsEndpoints?: boolean
  readonly gap?: Gap | undefined
  /** What the diagnosis finds in the manifests. Only the report asks for it. */
  readonly finding?: ShownFinding
}

export const targetIdOf = ({ kind, namespace, name, part }: TargetId): TargetId => ({ kind, namespace, name, part })
export const keyOfTarget = (target: TargetId): string => `${keyOfId(target)} ${target.part}`
export const targetName = ({ kind, name, part }: TargetId): string => `${kind} ${name}${part && ` (${part})`}`

interface Release {
  readonly objects: readonly RehearsalObject[]
  readonly snapshot: Snapshot
  readonly namespace: string
  readonly workloads: readonly Workload[]
  readonly targets: readonly Target[]
  readonly unchosen: readonly RehearsalObject[]
  readonly policies: readonly CompiledPolicy[]
}

/** Accounts for every Service port and route. `unchosen` are the release's workloads that are not installed. */
export function coverageOf(
  objects: readonly RehearsalObject[],
  namespace: string,
  unchosen: readonly RehearsalObject[] = [],
): Coverage[] {
  const workloads = workloadsOf(objects, namespace)
  const snapshot = snapshotOfInput(objects, namespace)
  const release = {
    objects,
    snapshot,
    namespace,
    workloads,
    unchosen,
    policies: policiesIn(objects, namespace),
    targets: targetsOf(objects, namespace, workloads),
  }
  const ports = objects
    .filter(({ apiVersion, kind }) => apiVersion === 'v1' && kind === 'Service')
    .flatMap((service) => serviceCoverage(service, release))
  const routes = objects.filter(isRoute).flatMap((route) => routeCoverage(route, ports, release))
  return [...new Map([...ports, ...routes].map((each) => [keyOfTarget(each), each])).values()]
}

function serviceCoverage(object: RehearsalObject, release: Release): Coverage[] {
  const { objects, namespace, workloads, targets } = release
  const service = object as unknown as Service
  const id = idOf(object, namespace)
  const selected = workloads.filter(
    (each) => hooksOf(object).length === 0 && selectsPodOf(object, each.object, release),
  )
  const ports = listOf(service.spec?.ports)
  const unselected = selected.length === 0 ? whyUnselected(object, release) : undefined
  const meant = selected[0] ? [selected[0].key] : nearest(id, service.spec?.selector, workloads)
  if (ports.length === 0)
    return [{ ...id, part: '', workloads: meant, isAuxiliary: true, gap: unselected ?? outOfScope('It has no ports.') }]
  return ports.map((port) => {
    const protocol = port.protocol || 'TCP'
    const requests = targets.find((each) => each.kind === 'Service' && each.port === port)
    const isForOnePod = selected.some(({ services }) => !services.includes(service))
    const base = {
      ...id,
      part: `port ${port.port}${protocol === 'TCP' ? '' : `/${protocol}`}`,
      backend: { namespace: id.namespace, service: id.name, port },
      isAuxiliary:
        !requests && (isForOnePod || isForPeers(service) || isForMonitoring(service, port, selected[0]?.id.name)),
    }
    const serving = selected.filter(({ spec }) => resolves(spec, port))
    if (serving.length === 0) {
      const reason = `No container that it selects has a ${protocol} port named ${port.targetPort}.`
      return { ...base, workloads: meant, gap: unselected ?? deadEnd(reason) }
    }
    const keys = serving.map(({ key }) => key)
    if (serving.every((each) => replicasOf(each.object, objects, namespace) === 0))
      return { ...base, workloads: keys, gap: { type: 'no-replicas', reason: 'Its workload has no replicas.' } }
    const closed = whyClosed(serving, port, release)
    if (closed) return { ...base, workloads: keys, gap: closed }
    const hasRequests = httpRank(port) > 0 && targets.some((each) => each.workloads.includes(keys[0]!))
    return { ...base, workloads: keys, requests, needsEndpoints: !requests && !base.isAuxiliary && !hasRequests }
  })
}

const deadEnd = (reason: string): Gap => ({ type: 'dead-end', reason })
const outOfScope = (reason: string): Gap => ({ type: 'out-of-scope', reason })

function whyClosed(
  serving: readonly Workload[],
  port: ServicePort,
  { objects, namespace, policies }: Release,
): Gap | undefined {
  const running = serving.filter(({ object }) => replicasOf(object, objects, namespace) > 0)
  const closing = running.map((workload) => closingPolicies(policies, workload, port))
  const index = closing.findIndex((names) => names.length > 0)
  if (index < 0) return undefined
  const { kind, name } = running[index]!.id
  const reason =
    `The pods of ${kind} ${name} are isolated by NetworkPolicy ${closing[index]!.join(' and ')}, ` +
    `and no ingress rule allows their port ${targetPortOf(port)}.`
  return { type: closing.every((names) => names.length > 0) ? 'dead-end' : 'unknown', reason }
}

function selectsPodOf(service: RehearsalObject, owner: RehearsalObject, { objects, namespace }: Release): boolean {
  const { name, kind, namespace: place } = idOf(owner, namespace)
  if (place !== idOf(service, namespace).namespace) return false
  const replicas = kind === 'StatefulSet' ? replicasOf(owner, objects, namespace) : undefined
  return selectsPodsOf((service as unknown as Service).spec?.selector, { kind, name, spec: owner.spec }, replicas)
}

function whyUnselected(object: RehearsalObject, release: Release): Gap {
  const { objects, snapshot, namespace, workloads, unchosen } = release
  const { spec } = object as unknown as Service
  const id = idOf(object, namespace)
  if (hooksOf(object).length > 0) return outOfScope('It is a Helm hook.')
  if (spec?.type === 'ExternalName') return outOfScope(`It is an ExternalName for ${spec.externalName}.`)
  const selector = Object.entries(spec?.selector ?? {})
  if (selector.length === 0) {
    const slices = snapshot.listOf('EndpointSlice.discovery.k8s.io', id.namespace) ?? []
    const hasEndpoints =
      snapshot.objectAt({ ...id, group: '', kind: 'Endpoints' }) ||
      slices.some(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === id.name)
    return hasEndpoints
      ? outOfScope('It has no selector, and its endpoints are outside the rehearsal.')
      : { type: 'unknown', reason: 'It has no selector, and the input has no EndpointSlice for it.' }
  }
  const other = [...unchosen, ...objects].find((each) => selectsPodOf(object, each, release))
  if (other) {
    const reason = `It selects the pods of ${other.kind} ${other.metadata.name}, which is not rehearsed.`
    const isForJob =
      spec?.clusterIP === 'None' &&
      ['Job', 'CronJob'].includes(other.kind) &&
      !workloads.some((each) => (each.object.spec as { serviceName?: string } | undefined)?.serviceName === id.name)
    return { type: isForJob || unchosen.includes(other) ? 'out-of-scope' : 'unknown', reason }
  }
  if (id.namespace === 'kube-system' && !workloads.some((each) => each.id.namespace === id.namespace))
    return outOfScope("It is assumed to select the cluster's own pods.")
  return deadEnd('Its selector matches no pod.')
}

/** The key of the workload with the most similar namespace, name and labels, if there is any workload. */
function nearest(
  { namespace, name }: Pick<TargetId, 'namespace' | 'name'>,
  selector: Readonly<Record<string, string>> | undefined,
  workloads: readonly Workload[],
): string[] {
  const score = ({ id, object }: Workload): number =>
    (id.namespace === namespace ? 100 : 0) +
    (id.name === name ? 10 : name.startsWith(id.name) || id.name.startsWith(name) ? 0.5 : 0) -
    missDistance(labelMisses(selectorFromSet(selector), templateOf(object).metadata?.labels))
  return workloads
    .toSorted((a, b) => score(b) - score(a))
    .slice(0, 1)
    .map(({ key }) => key)
}

function routeCoverage(route: RehearsalObject, ports: readonly Coverage[], release: Release): Coverage[] {
  const id = idOf(route, release.namespace)
  const backends = backendsOf(route, release.namespace)
  if (backends.length === 0) return [{ ...id, part: '', workloads: [], gap: outOfScope('It has no backend.') }]
  const isHttp = isIngress(route) || isHttpRoute(route)
  const detached = whyDetached(route, release.snapshot, release.namespace)
  return backends.map(({ host, path, namespace, service, port }) => {
    if (typeof service !== 'string')
      return { ...id, part: host + path, workloads: [], gap: outOfScope('Its backend is not a Service.') }
    const own = ports.filter((each) => each.namespace === namespace && each.name === service)
    const found = own.find(({ backend }) => backend?.port.port === port || backend?.port.name === port)
    const workloads = (found ?? own[0])?.workloads ?? nearest({ namespace, name: service }, {}, release.workloads)
    const base = { ...id, part: `${isHttp ? `${host}${path} ` : ''}to ${service}:${port}`, workloads }
    const without = (gap: Gap): Coverage => ({ ...base, gap })
    const isLocal = namespace === id.namespace
    if (detached) return without(deadEnd(detached))
    if (own.length === 0)
      return without({
        type: isLocal ? 'dead-end' : 'unknown',
        reason: `The input has no Service ${namespace}/${service}.`,
      })
    const { gap } = found ?? own[0]!
    if (!found && gap?.type !== 'out-of-scope') return without(deadEnd(`Service ${service} has no port ${port}.`))
    // The Service has the finding, so that one fault needs one waiver.
    if (gap?.type === 'no-replicas') return without(gap)
    if (gap)
      return without(outOfScope(`Service ${service} ${gap.type === 'dead-end' ? 'leads nowhere' : 'is not tested'}.`))
    if (!isHttp || !isLocal)
      return without(
        outOfScope(`Only its Service is measured, as for any ${isHttp ? 'route to another namespace' : id.kind}.`),
      )
    const requests = release.targets.find(
      (each) =>
        keyOfId(each) === keyOfId(id) && each.port === found!.backend!.port && each.url === `http://${host}${path}`,
    )
    return { ...base, backend: found!.backend, requests }
  })
}

export const urlOf = ({ part }: Coverage): string => part.split(' ')[0]!

/** The previous release's targets that clients still use after an upgrade, with the workloads that answer for them. */
export function survivorsOf(before: readonly Coverage[], after: readonly Coverage[]): Coverage[] {
  return before.flatMap((old) => {
    if (old.gap) return []
    const same = after.filter((each) => keyOfTarget(each) === keyOfTarget(old))
    // Clients do not follow a Service to a new port number, and do not care which route serves a URL.
    const isSuccessor = (each: Coverage): boolean =>
      old.kind === 'Service'
        ? keyOfId(each) === keyOfId(old) && !before.some((other) => keyOfTarget(other) === keyOfTarget(each))
        : each.kind === old.kind && urlOf(each) === urlOf(old)
    const successors = same.length > 0 || !(old.requests || old.needsEndpoints) ? same : after.filter(isSuccessor)
    const workloads = successors.filter(({ gap }) => gap?.type !== 'out-of-scope').flatMap((each) => each.workloads)
    // A workload without replicas is skipped, so the one that used to serve has the outage.
    if (successors.some(({ gap }) => gap?.type === 'no-replicas')) workloads.push(...old.workloads)
    return workloads.length > 0 ? [{ ...old, workloads }] : []
  })
}
