/** Finds the cards at the ends of seen calls. */
import type { PodName, SeenCall, SeenCaller } from '../../../preload/contract/evidence.ts'
import { isInternetAddress, nameKind } from '../../api/machinery/internet.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import { lookUpName, nameParts, unknownName } from '../diagnosis/judges/name.ts'
import { lazy } from '../diagnosis/lazy.ts'
import { maskOf } from '../diagnosis/secret-masking.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import type { Application, Card } from './application.ts'
import { coreReference, externalCard, missingCard, outsideCard } from './cards.ts'
import { isInfrastructure } from './system.ts'
import { objectId, workloadsOf, type Workloads } from './workloads.ts'

/** A seen call between two cards. They may be the same, and need not be in the application yet. */
export interface PlacedCall {
  readonly from: Card
  readonly to: Card
  readonly call: SeenCall
  readonly service: Stored<'Service'> | undefined
}

const hostName = /^[a-z\d]([a-z\d._-]*[a-z\d])?$/

const namespaceOf = (from: SeenCaller): string =>
  from.type === 'pod' ? from.pod.namespace : from.type === 'live-traffic' ? from.namespace : ''

export class SeenCards {
  readonly #snapshot: Snapshot
  readonly #workloads: Workloads
  readonly #cards: Map<string, Card>
  /** A program may have a host name from a Secret. */
  readonly #mask = lazy(() => maskOf(this.#snapshot))

  constructor({ cards }: Application, snapshot: Snapshot) {
    this.#snapshot = snapshot
    this.#workloads = workloadsOf(snapshot)
    this.#cards = new Map(cards.map((card) => [card.id, card]))
  }

  /** None for a call from or to something without a card. Several if it reached none of a Service's workloads. */
  place(call: SeenCall): PlacedCall[] {
    const from = this.#callerOf(call.from)
    if (!from) return []
    const service = this.#serviceOf(call)
    return this.#targetsOf(call, service).flatMap((to) => (to ? [{ from, to, call, service }] : []))
  }

  #callerOf(from: SeenCaller): Card | undefined {
    if (from.type === 'pod') return this.#workload(from.workload)
    if (from.type === 'entry') return this.#entry(from.entry)
    if (from.type !== 'live-traffic' || Object.keys(from.labels).length === 0) return this.#known(outsideCard)
    // To the network, such a client is one more pod of the workload whose labels it has.
    const pods = this.#snapshot.withLabels('Pod', from.namespace, from.labels)
    const [only, other] = new Set(pods.map(({ metadata }) => this.#workload(workloadKey(metadata))))
    return only && !other ? only : this.#known(outsideCard)
  }

  #serviceOf({ from, to, service, dialed }: SeenCall): Stored<'Service'> | undefined {
    const snapshot = this.#snapshot
    if (service) return snapshot.get('Service', service.name, service.namespace)
    if (to.type === 'address') return dialed && snapshot.serviceAt(dialed.address, dialed.port)
    return to.type === 'name' ? lookUpName(to.name, namespaceOf(from), snapshot).service : undefined
  }

  #targetsOf(call: SeenCall, service: Stored<'Service'> | undefined): (Card | undefined)[] {
    const { from, to, dialed } = call
    if (to.type === 'pod') return [this.#workload(to.workload)]
    if (to.type === 'entry') return [this.#entry(to.entry)]
    if (service) {
      const behind = this.#workloads.behind.get(service) ?? []
      return (behind.length > 0 ? behind.map(({ id }) => id) : [objectId(service)]).map((id) => this.#cards.get(id))
    }
    if (to.type === 'name') return [this.#named(to.name.toLowerCase().replace(/\.$/, ''), namespaceOf(from))]
    if (call.service && from.type === 'entry') return [this.#missing(call.service)]
    return dialed && isInternetAddress(dialed.address) ? [this.#external(dialed.address)] : []
  }

  /** For a name that no Service has. */
  #named(host: string, namespace: string): Card | undefined {
    if (!hostName.test(host) || /(^|\.)(localhost|arpa)$/.test(host)) return undefined
    const isExternal = isInternetAddress(host) || nameKind(host) === 'private'
    if (isExternal || !unknownName(host, namespace, this.#snapshot)) return this.#external(host)
    const { labels } = nameParts(host)
    const [name = '', own = namespace] = labels.slice(-2)
    return labels.length > 3 ? undefined : this.#missing({ name, namespace: own })
  }

  #workload(key: string): Card | undefined {
    return this.#cards.get(this.#workloads.ids.get(key) ?? '')
  }

  #entry({ kind, namespace, name }: PodName & { readonly kind: string }): Card | undefined {
    return this.#cards.get(`${namespace}/${kind}/${name}`)
  }

  #external(host: string): Card {
    return this.#known(externalCard(this.#mask()(host)))
  }

  /** Its card would give a lesson's answer away. */
  #missing({ namespace, name }: PodName): Card | undefined {
    const snapshot = this.#snapshot
    if (snapshot.sources.hidesDiagnoses() || !snapshot.lacks('Service', name, namespace)) return undefined
    if (isInfrastructure({ apiVersion: 'v1', kind: 'Service', metadata: { namespace, name } })) return undefined
    return this.#known(missingCard(coreReference('Service', namespace, this.#mask()(name)), 'failed'))
  }

  #known(card: Card): Card {
    if (!this.#cards.has(card.id)) this.#cards.set(card.id, card)
    return this.#cards.get(card.id)!
  }
}
