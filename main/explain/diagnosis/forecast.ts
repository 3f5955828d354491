/** Says why a call would fail that nothing has made yet, in the words of the finding that it would get. */
import { capitalized } from '../../../preload/contract/letter-case.ts'
import { isHeadless } from '../../api/kinds/discovery/service-endpoints.ts'
import { internetAddress } from '../../api/machinery/internet.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import { memo } from '../objects/memo.ts'
import { referenceTo, type ApiObject, type ObjectReference } from '../objects/object.ts'
import { missingPortText } from './calls/connection.ts'
import { explainPolicy, policySetOf, unenforcedIn } from './calls/policy.ts'
import { code } from './diagnosis.ts'
import { servicePortGap } from './judges/connection.ts'
import { unknownName } from './judges/name.ts'
import { addressPeer, droppedAt, nearestMiss, type PeerGroup } from './judges/policies.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { titleOf } from './wording.ts'

type Pod = Stored<'Pod'>

export interface Forecast {
  readonly reason: Prose
  readonly culprit: ObjectReference
}

export interface PlannedCall {
  readonly pod: Pod
  /** The caller, as a sentence names it. */
  readonly who: Prose
  /** Without it, the call goes to the internet. */
  readonly server: Pod | undefined
  readonly protocol: string
  readonly dialed: number
  /** After the Service's translation. */
  readonly port: number
}

export function missingBackendPort(route: ApiObject, service: string, port: number | string | undefined): Forecast {
  return {
    reason: prose`${titleOf(route)} routes to Service ${code(service)}, which has no port ${code(port)}.`,
    culprit: referenceTo(route),
  }
}

const peers = memo<PeerGroup>()
const drops = memo<Forecast | undefined>()

export class CallForecast {
  readonly #snapshot: Snapshot
  readonly #policyInputs: readonly unknown[]
  readonly hasPolicies: boolean

  constructor(snapshot: Snapshot) {
    const policies = snapshot.list('NetworkPolicy')
    this.#snapshot = snapshot
    this.hasPolicies = policies.length > 0
    this.#policyInputs = this.hasPolicies
      ? [policies, snapshot.list('Namespace'), [...unenforcedIn(snapshot)].join()]
      : []
  }

  /** Explains a call to a name that no Service has. */
  unknownName(host: string, namespace: string, who: Prose): Prose {
    const text = unknownName(host, namespace, this.#snapshot)?.text ?? 'no Service has that name.'
    return prose`${capitalized(who)} calls ${code(host)}, but ${text}`
  }

  missingPort(service: Stored<'Service'>, port: number, protocol: string, who: Prose): Forecast | undefined {
    if (isHeadless(service) || !servicePortGap(service, port, protocol)) return undefined
    return { reason: missingPortText(service, port, protocol, who), culprit: referenceTo(service) }
  }

  /** The result is kept for as long as the pods and the policies are the same. */
  drop(call: PlannedCall): Forecast | undefined {
    if (!this.hasPolicies) return undefined
    const { pod, who, server, dialed, port, protocol } = call
    const key = `${server?.metadata.namespace}/${server?.metadata.name} ${dialed} ${port}/${protocol}`
    return drops(pod, [...this.#policyInputs, server, who], () => this.#judgeDrop(call), key)
  }

  /** For a client that is not known, only a policy that drops every client counts. */
  dropOfEveryClient(server: Pod, port: number, protocol: string): Forecast | undefined {
    const miss = nearestMiss('ingress', undefined, this.#peer(server), {
      protocol: protocol.toLowerCase(),
      number: port,
    })
    if (!miss) return undefined
    const { name, namespace } = miss.policy
    return {
      reason: prose`No ingress rule of a NetworkPolicy allows port ${code(`${port}/${protocol}`)}, so the connection is dropped.`,
      culprit: { group: 'networking.k8s.io', kind: 'NetworkPolicy', namespace, name },
    }
  }

  #peer(pod: Pod): PeerGroup {
    return peers(pod, this.#policyInputs, () => policySetOf(this.#snapshot).of(pod))
  }

  #judgeDrop({ pod, who, server, port, dialed, ...call }: PlannedCall): Forecast | undefined {
    const protocol = call.protocol.toLowerCase() as 'tcp' | 'udp'
    const [from, to] = [this.#peer(pod), server ? this.#peer(server) : addressPeer(internetAddress)]
    const direction = droppedAt(from, to, { protocol, number: port })
    if (!direction) return undefined
    const [near, far] = direction === 'egress' ? [from, to] : [to, from]
    const isolating = near.policies.filter((policy) => policy[direction])
    // An address range may cover a host or a pod whose address is not known.
    const hasRange = isolating.some((policy) =>
      policy[direction]?.some((rule) => rule.peers?.some((peer) => 'range' in peer)),
    )
    if (hasRange && (!far.address || far.address === internetAddress)) return undefined
    const { address } = to
    const obstacle = { type: 'policy', direction, pod: near.key, policies: isolating.map(({ name }) => name) } as const
    const failure = { protocol, destination: { address, port }, dialed: { address, port: dialed }, obstacle }
    const finding = explainPolicy({ failure, pod, who, snapshot: this.#snapshot }, server, undefined, 'the internet')
    if (!finding || !('origin' in finding)) return undefined
    return { reason: finding.cause, culprit: referenceTo(finding.origin) }
  }
}
