/** The Service behind a webhook or an aggregated API, which the API server itself calls. */
import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { causedBy, code, type Context, type Diagnosis } from '../diagnosis.ts'
import { fieldAt, type FieldPath } from '../../objects/field-path.ts'
import type { ApiObject } from '../../objects/object.ts'
import { partsOf } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { didYouMean, namesOf } from './advice.ts'

type Service = Stored<'Service'>

export interface BrokenReference {
  /** A clause that follows "because". */
  readonly why: Prose
  /** Further sentences, each after a space. */
  readonly more?: Prose
  readonly suspects: readonly Suspect[]
  readonly fix: string
}

/** Checks whether the API server made the connection. The lab records such connections under its mirror pod. */
export const isApiServerCall = ({ caller, failure }: FailingCall): boolean =>
  failure.type === 'connection' &&
  caller.type === 'pod' &&
  caller.workload.startsWith('kube-system/Pod/kube-apiserver-')

function referenceAt(owner: ApiObject, path: FieldPath): { name?: string; namespace?: string; port?: number } {
  return fieldAt(owner, path) ?? {}
}

/** Finds the Service that the ServiceReference at `path` in `owner` refers to. */
export function serviceAt(owner: ApiObject, path: FieldPath, snapshot: Snapshot): Service | undefined {
  const { name, namespace } = referenceAt(owner, path)
  return name === undefined ? undefined : snapshot.get('Service', name, namespace)
}

export function brokenReference(owner: ApiObject, path: FieldPath, snapshot: Snapshot): BrokenReference | undefined {
  const { name, namespace = '', port = 443 } = referenceAt(owner, path)
  if (name === undefined) return undefined
  if (snapshot.lacks('Service', name, namespace)) {
    const near = nearestName(name, namesOf(snapshot, 'Service', namespace))
    const other = near ? undefined : snapshot.list('Service').find(({ metadata }) => metadata.name === name)
    const elsewhere = other ? prose` Namespace ${code(other.metadata.namespace)} has a Service with that name.` : ''
    return {
      why: prose`its Service ${code(name)} does not exist in namespace ${code(namespace)}`,
      more: didYouMean(near) || elsewhere,
      suspects: [fieldOf(owner, [...path, other ? 'namespace' : 'name'])],
      fix: `Correct the reference to the Service. If its server is gone, delete the ${owner.kind}`,
    }
  }
  const service = snapshot.get('Service', name, namespace)
  if (!service || service.spec?.type === 'ExternalName' || service.spec?.ports?.some((each) => each.port === port))
    return undefined
  return {
    why: prose`its Service ${code(name)} has no port ${code(port)}`,
    suspects: [fieldOf(owner, [...path, 'port']), fieldOf(service, ['spec', 'ports', 0, 'port'])],
    fix: 'Use a port that the Service has',
  }
}

/** Lists the API server's last connections to the Service, if they failed. */
export function failedConnections(service: Service, snapshot: Snapshot): FailingCall[] {
  return (snapshot.sources.evidence()?.calls ?? []).filter(
    (call) =>
      isApiServerCall(call) &&
      (!call.share?.isIntermittent || snapshot.now() <= call.expiresAt) &&
      'dialed' in call.failure &&
      service.spec?.clusterIPs?.includes(call.failure.dialed.address),
  )
}

/**
 * Explains why the API server gets no good answer from a Service: its connection, the Service, or the pods behind it.
 */
export function backendCause(service: Service, effect: Prose, context: Context): Diagnosis | undefined {
  const { snapshot } = context
  const [dropped] = failedConnections(service, snapshot).flatMap((call) => {
    const pod = call.caller.type === 'pod' ? snapshot.get('Pod', call.caller.pod.name, 'kube-system') : undefined
    return pod ? context.failingCalls(pod, (each) => each === call) : []
  })
  return dropped ? { ...dropped, effect } : causedBy(context, [service, ...snapshot.podsOf(service)], effect)
}

/** Lists the Service and the objects that its pods are made from. */
export function backendParts(service: Service | undefined, snapshot: Snapshot): ApiObject[] {
  const [pod] = service ? snapshot.podsOf(service) : []
  return [...(service ? [service] : []), ...(pod ? partsOf(pod, snapshot) : [])]
}
