import type { TrafficCaller } from '../../../../preload/contract/evidence.ts'
import { trafficClientName } from '../../../../preload/contract/traffic.ts'
import { gatewayGroup, groupOf, referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'
import { kubectl, type Diagnosis } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'

const apiVersions = { Service: 'v1', Ingress: 'networking.k8s.io/v1', HTTPRoute: `${gatewayGroup}/v1` } as const

export const trafficName = 'live traffic'
const opened = (text: string): string => text.replace(/^live traffic/, 'Live traffic')

/** The user can neither open nor edit a client of live traffic, so the run's target takes its place in a finding. */
export function withoutClient(
  found: Diagnosis,
  { target }: TrafficCaller,
  client: ApiObject,
  snapshot: Snapshot,
): Diagnosis {
  const { kind, namespace, name } = target
  const apiVersion = apiVersions[kind]
  const stored = snapshot.find({ ...target, group: groupOf(apiVersion) })
  const origin =
    found.origin === client ? (stored ?? { apiVersion, kind, metadata: { namespace, name } }) : found.origin
  const isAboutClient = found.next.command.split(' ').includes(trafficClientName)
  return {
    ...found,
    origin,
    cause: opened(found.cause),
    effect: found.effect && opened(found.effect),
    suspects: found.suspects?.filter(
      (each) => !('kind' in each.target && sameReference(each.target, referenceTo(client))),
    ),
    path: found.path?.filter((each) => each !== client),
    next: isAboutClient ? kubectl('describe', origin, 'Read its state and events') : found.next,
  }
}
