/** What is assumed of the calls to placeholders, and of those that their applications would make. */
import type { Assumption } from '../../../api/machinery/assumption.ts'
import { prose, unmarked } from '../../../text/marked-text.ts'
import { configuredApplicationOf } from '../../application/build.ts'
import { workloadsOf } from '../../application/workloads.ts'
import { isPlaceholderPort, recordsOf, withoutPlaceholder } from '../../diagnosis/placeholders.ts'
import { serviceAt } from '../../diagnosis/rules/backend.ts'
import { misses } from '../../diagnosis/rules/target-port.ts'
import type { Snapshot, Stored } from '../../diagnosis/snapshot.ts'
import { fieldOf, podField, workloadOf } from '../../diagnosis/suspects.ts'
import { fieldAt, type FieldPath } from '../../objects/field-path.ts'
import { referenceTo, type ApiObject } from '../../objects/object.ts'
import { assumed, unreadNeighbours } from './of-pods.ts'
import type { Call } from '../../application/application.ts'

/** Finds the record of the pod's first placeholder that is not an init container. */
function imageRecordOf(pod: Stored<'Pod'>, snapshot: Snapshot): Assumption | undefined {
  const isServer = (container?: string): boolean => !!pod.spec?.containers.some(({ name }) => name === container)
  return recordsOf(pod, snapshot).find(({ kind, container }) => kind === 'image' && isServer(container))
}

function placeholderIn(pod: Stored<'Pod'> | undefined, snapshot: Snapshot): string | undefined {
  return pod && imageRecordOf(pod, snapshot)?.image
}

function ofService(service: Stored<'Service'>, snapshot: Snapshot): Assumption[] {
  const [pod] = snapshot.podsOf(service)
  const image = placeholderIn(pod, snapshot)
  if (!pod || !image) return []
  return (service.spec?.ports ?? []).flatMap((port, index) => {
    const { targetPort = port.port } = port
    const field = fieldOf(service, ['spec', 'ports', index, 'targetPort'])
    if (typeof targetPort === 'number' && !isPlaceholderPort(pod, targetPort, snapshot)) return []
    if (typeof targetPort === 'number' && misses(pod, port))
      return assumed('target-port', field, image, String(targetPort))
    return { ...assumed('unread', field, image), usedBy: referenceTo(workloadOf(pod, snapshot)) }
  })
}

/** Lists what is assumed of a backend. `path` leads to the `service` and `caBundle` of a webhook or an aggregated API. */
function ofBackend(owner: ApiObject, path: FieldPath, snapshot: Snapshot): Assumption[] {
  const service = serviceAt(owner, [...path, 'service'], snapshot)
  const pods = service ? snapshot.podsOf(service) : []
  const accepted = pods.flatMap((pod) => recordsOf(pod, snapshot)).find(({ kind }) => kind === 'certificate')
  const image = accepted?.image ?? placeholderIn(pods[0], snapshot)
  if (!image) return []
  const isUnchecked =
    !fieldAt(owner, [...path, 'insecureSkipTLSVerify']) && (accepted ?? !fieldAt(owner, [...path, 'caBundle']))
  const usedBy = referenceTo(workloadOf(pods[0]!, snapshot))
  const field = fieldOf(owner, [...path, 'service'])
  return [
    owner.kind === 'APIService'
      ? assumed('api', field, image, owner.metadata.name)
      : { ...assumed('webhook', field, image), usedBy },
    ...(isUnchecked ? [assumed('certificate', fieldOf(owner, [...path, 'caBundle']), image)] : []),
  ]
}

function ofApiServer(snapshot: Snapshot): Assumption[] {
  const ofKind = (group: string, kind: string, path: FieldPath): Assumption[] =>
    (snapshot.listOther(group, kind) ?? []).flatMap((each) => ofBackend(each, path, snapshot))
  return [
    ...[...snapshot.list('MutatingWebhookConfiguration'), ...snapshot.list('ValidatingWebhookConfiguration')].flatMap(
      (each) =>
        (each.webhooks ?? []).flatMap((_, index) => ofBackend(each, ['webhooks', index, 'clientConfig'], snapshot)),
    ),
    ...ofKind('apiregistration.k8s.io', 'APIService', ['spec']),
    ...ofKind('apiextensions.k8s.io', 'CustomResourceDefinition', ['spec', 'conversion', 'webhook', 'clientConfig']),
  ]
}

/** Lists the configured calls that the Application picture draws as broken. */
function ofSettings(calls: readonly Call[], snapshot: Snapshot): Assumption[] {
  const imageOf = (card: string): string | undefined =>
    placeholderIn(workloadsOf(snapshot).byId.get(card)?.pods[0], snapshot)
  const failing = new Set(
    snapshot.sources.evidence()?.calls.map(({ caller }) => caller.type === 'pod' && caller.workload),
  )
  return calls.flatMap(({ from, to, settings: [setting], stop }) => {
    const image = imageOf(from) ?? (failing.has(from) ? undefined : imageOf(to))
    // A server that is down has a finding of its own, as has a call that was made.
    if (!image || !setting || !stop?.reason || stop.at === 'server') return []
    const field = { target: setting.object, field: setting.place }
    const policy = stop.culprit?.kind === 'NetworkPolicy' ? ` See NetworkPolicy ${stop.culprit.name}.` : ''
    const reason = unmarked(prose`${stop.reason}${policy}`)
    return assumed(imageOf(from) ? 'blocked-call' : 'untried-call', field, image, reason)
  })
}

/** Lists the settings of a simulated server that a placeholder never calls. */
function ofServer({ from, to }: Call, snapshot: Snapshot): Assumption[] {
  const [caller, server] = [from, to].map((card) => workloadsOf(snapshot).byId.get(card)?.pods[0])
  const image = placeholderIn(caller, snapshot)
  if (!caller || !server || !image) return []
  const usedBy = referenceTo(workloadOf(caller, snapshot))
  return unreadNeighbours(server, image, snapshot).map((each) => ({ ...each, usedBy }))
}

function ofFailedCalls(snapshot: Snapshot): Assumption[] {
  return (snapshot.sources.evidence()?.calls ?? []).flatMap((call) => {
    const { failure } = call
    if (!('target' in failure) || withoutPlaceholder(call, snapshot)) return []
    const server = (failure.type === 'http' && failure.proxied?.backend) || failure.target
    const pod = server && snapshot.get('Pod', server.name, server.namespace)
    const image = placeholderIn(pod, snapshot)
    if (!pod?.spec || !image) return []
    const index = pod.spec.containers.findIndex(({ name }) => name === imageRecordOf(pod, snapshot)?.container)
    return assumed('call', podField(pod, ['spec', 'containers', index, 'ports'], snapshot), image)
  })
}

export function callAssumptions(snapshot: Snapshot): Assumption[] {
  const { calls } = configuredApplicationOf(snapshot)
  return [
    ...snapshot.list('Service').flatMap((service) => ofService(service, snapshot)),
    ...ofApiServer(snapshot),
    ...ofSettings(calls, snapshot),
    ...calls.flatMap((call) => ofServer(call, snapshot)),
    ...ofFailedCalls(snapshot),
  ]
}
