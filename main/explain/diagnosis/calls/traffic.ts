import type { MachineCaller, TrafficCaller } from '../../../../preload/contract/evidence.ts'
import { trafficClientName } from '../../../../preload/contract/traffic.ts'
import { prose } from '../../../text/marked-text.ts'
import { gatewayGroup, groupOf, referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'
import { kubectl, type Diagnosis } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
import { titleOf } from '../wording.ts'

const apiVersions = {
  Node: 'v1',
  Service: 'v1',
  Ingress: 'networking.k8s.io/v1',
  HTTPRoute: `${gatewayGroup}/v1`,
} as const

export const trafficName = 'live traffic'
export const computerName = 'this computer'

function placeOf(caller: TrafficCaller | MachineCaller, snapshot: Snapshot): ApiObject {
  const { kind, namespace, name } =
    caller.type === 'traffic' ? caller.target : ({ kind: 'Node', namespace: '', name: caller.node ?? 'host' } as const)
  const apiVersion = apiVersions[kind]
  const stored = snapshot.find({ kind, namespace, name, group: groupOf(apiVersion) })
  return stored ?? { apiVersion, kind, metadata: { namespace, name } }
}

/** The user can neither open nor edit a caller's stand-in, so the run's target or the node takes its place. */
export function withoutClient(
  found: Diagnosis,
  caller: TrafficCaller | MachineCaller,
  client: ApiObject,
  snapshot: Snapshot,
): Diagnosis {
  const origin = found.origin === client ? placeOf(caller, snapshot) : found.origin
  const isAboutClient = found.next.command.split(' ').includes(trafficClientName)
  return {
    ...found,
    origin,
    suspects: found.suspects?.filter(
      (each) => !('kind' in each.target && sameReference(each.target, referenceTo(client))),
    ),
    path: found.path?.filter((each) => each !== client),
    next: isAboutClient
      ? kubectl('describe', origin, prose`Read the status and events of ${titleOf(origin)}`)
      : found.next,
  }
}
