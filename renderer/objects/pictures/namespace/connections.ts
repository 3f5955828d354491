import type { Namespace, NetworkPolicy, Pod } from '../../../../main/api/generated/types.ts'
import { compilePolicy, type Direction } from '../../../../main/api/kinds/networking/policy-rules.ts'
import { isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import { addressPeer, type PeerGroup } from '../../../../main/explain/diagnosis/judges/policies.ts'
import { peerText, portsText } from '../../../../main/explain/diagnosis/judges/policy-text.ts'
import { reach } from '../../../dashboards/network/reachability.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { Peers, type PeerClass } from '../../answers/reachability/peers.ts'
import { namesText, type Crossing, type End } from './crossing.ts'

/** What the policies of both ends do with connections between some pods inside and some peers outside. */
export interface Passage {
  readonly direction: Direction
  readonly inside: readonly PeerClass[]
  readonly outside: readonly PeerClass[]
  /** Whether it also holds for the addresses that no ipBlock names. */
  readonly isRest: boolean
  /** `all ports`, `80/TCP`, or '' if none is allowed. */
  readonly ports: string
}

export interface Connections {
  readonly passages: readonly Passage[]
  readonly crossings: readonly Crossing[]
  /** Whether there were too many kinds of pods to compare them all. */
  readonly isCut: boolean
}

export const allPorts = portsText(undefined)
const comparisonsMax = 20_000
const unnamedAddress: PeerClass = { ...addressPeer(''), workloads: new Map() }

const isolates = ({ policies }: PeerGroup, direction: Direction): boolean =>
  policies.some((policy) => policy[direction])

function portsBetween(from: PeerGroup, to: PeerGroup): string {
  if (!isolates(from, 'egress') && !isolates(to, 'ingress')) return allPorts
  const { allowed, ports } = reach(from, to)
  return allowed === 'all' ? allPorts : ports
}

function passagesOf(direction: Direction, inside: readonly PeerClass[], outside: readonly PeerClass[]): Passage[] {
  const peers = [unnamedAddress, ...outside]
  const rows = inside.map((own) => ({
    own,
    ports: peers.map((peer) => (direction === 'ingress' ? portsBetween(peer, own) : portsBetween(own, peer))),
  }))
  return [...groupBy(rows, ({ ports }) => [ports.join(';')]).values()].flatMap((alike) =>
    [...groupBy(peers.entries(), ([index]) => [alike[0]?.ports[index] ?? ''])]
      .map(([ports, entries]): Passage => ({
        direction,
        inside: alike.map(({ own }) => own),
        outside: entries.flatMap(([index, peer]) => (index === 0 ? [] : peer)),
        isRest: entries.some(([index]) => index === 0),
        ports,
      }))
      .sort((a, b) => Number(a.isRest) - Number(b.isRest)),
  )
}

/** Names classes by namespace or workload, where they hold all of its pods. */
function namesOf(chosen: readonly PeerClass[], all: readonly PeerClass[], isOutside: boolean): string[] {
  const homeOf = ({ pod }: PeerClass): string => pod?.metadata.namespace ?? ''
  const included = new Set(chosen)
  const others = groupBy(
    all.filter((each) => !included.has(each)),
    (each) => [homeOf(each)],
  )
  const names = chosen.flatMap((each) => {
    const rest = others.get(homeOf(each)) ?? []
    if (isOutside && rest.length === 0) return `${homeOf(each)}/*`
    return [...each.workloads.keys()].map((name) => {
      const isPart = rest.some(({ workloads }) => workloads.has(name))
      return `${isPart ? 'part of ' : ''}${isOutside ? `${homeOf(each)}/` : ''}${name}`
    })
  })
  return [...new Set(names)]
}

/** The pods of one cluster under one version of its policies. */
export class EdgePolicies {
  readonly #namespace: string
  readonly #policies: readonly (ApiObject & NetworkPolicy)[]
  readonly #peers: Peers
  /** Has every policy, so that `Peers` tells apart the pods that any ipBlock does. */
  readonly #everyPolicy: PeerGroup

  constructor(
    namespace: string,
    policies: readonly ApiObject[],
    namespaces: readonly ApiObject[],
    unenforced?: ReadonlySet<string>,
  ) {
    this.#namespace = namespace
    this.#policies = policies as readonly (ApiObject & NetworkPolicy)[]
    this.#peers = new Peers(this.#policies, namespaces as readonly Namespace[], [], unenforced)
    this.#everyPolicy = { ...unnamedAddress, policies: this.#peers.all }
  }

  connections(pods: readonly Pod[]): Connections {
    const classes = this.#policies.length > 0 ? this.#peers.classes(this.#everyPolicy, pods) : []
    const isInside = ({ pod }: PeerClass): boolean => pod?.metadata.namespace === this.#namespace
    const outside = classes.filter((each) => !isInside(each))
    const own = classes.filter(isInside)
    const inside = own.length > 0 ? own.slice(0, Math.ceil(comparisonsMax / (outside.length + 1))) : [this.#newPod()]
    const passages = (['ingress', 'egress'] as const).flatMap((direction) => passagesOf(direction, inside, outside))
    const drawn = passages.map((passage) => this.#crossing(passage, own, outside))
    const blocks = this.#blocks(inside, own)
    const [first] = drawn
    const isUniform = passages.length === 2 && passages[0]?.ports === passages[1]?.ports && blocks.length === 0
    const crossings = first && isUniform ? [{ ...first, direction: 'both' as const }] : [...blocks, ...drawn]
    const rank = ({ direction }: Crossing): number => Number(direction === 'out')
    return {
      passages,
      crossings: [...crossings.sort((a, b) => rank(a) - rank(b)), ...this.#hostNetwork(pods)],
      isCut: inside.length < own.length,
    }
  }

  #newPod(): PeerClass {
    const pod: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: '', namespace: this.#namespace } }
    return { ...this.#peers.of(pod), workloads: new Map() }
  }

  get #own(): ApiObject[] {
    return this.#policies.filter(({ metadata }) => metadata.namespace === this.#namespace)
  }

  #isolating(classes: readonly PeerClass[], direction: Direction): ApiObject[] {
    const keys = new Set(
      classes.flatMap(({ policies }) =>
        policies.filter((policy) => policy[direction]).map(({ namespace, name }) => `${namespace}/${name}`),
      ),
    )
    return this.#policies.filter(({ metadata }) => keys.has(`${metadata.namespace}/${metadata.name}`))
  }

  #insideEnd(chosen: readonly PeerClass[], own: readonly PeerClass[]): End {
    if (own.length === 0 && this.#own.length > 0) return { words: 'A pod without labels' }
    return chosen.length >= own.length ? { words: 'All its pods' } : { name: namesText(namesOf(chosen, own, false)) }
  }

  #crossing(passage: Passage, own: readonly PeerClass[], all: readonly PeerClass[]): Crossing {
    const { direction, inside, outside, isRest, ports } = passage
    const here = this.#isolating(inside, direction)
    const there = isRest ? [] : this.#isolating(outside, direction === 'ingress' ? 'egress' : 'ingress')
    const deciding = [...here, ...there]
    const [policy] = deciding
    const names = deciding.map(({ metadata: { namespace, name } }) =>
      namespace === this.#namespace ? name : `${namespace}/${name}`,
    )
    const unisolated = this.#own.length > 0 ? 'no policy isolates them' : 'no NetworkPolicy here'
    const hasBlocks = this.#blocks(inside, own).some((each) => (each.direction === 'in') === (direction === 'ingress'))
    const rest = outside.length === all.length && !hasBlocks ? 'Any pod or address' : 'Everything else'
    return {
      direction: direction === 'ingress' ? 'in' : 'out',
      state: ports ? 'open' : 'closed',
      outside: {
        ...(isRest ? { words: rest } : { name: namesText(namesOf(outside, all, true)) }),
        note: ports || 'denied',
      },
      inside: {
        ...this.#insideEnd(inside, own),
        reference: policy && referenceTo(policy),
        note: policy ? `NetworkPolicy ${namesText(names)}` : unisolated,
      },
      source: policy && { object: policy, path: ['spec'] },
    }
  }

  /** The address ranges that rules allow. */
  #blocks(inside: readonly PeerClass[], own: readonly PeerClass[]): Crossing[] {
    return this.#own.flatMap((object) => {
      const policy = compilePolicy(object as NetworkPolicy)
      const selected = inside.filter(({ policies }) => policies.some(({ name }) => name === policy.name))
      return (selected.length > 0 ? (['ingress', 'egress'] as const) : []).flatMap((direction) =>
        (policy[direction] ?? []).flatMap(({ peers = [], ports }, index) =>
          peers
            .filter((peer) => 'range' in peer)
            .map((peer): Crossing => ({
              direction: direction === 'ingress' ? 'in' : 'out',
              state: 'open',
              outside: { name: peerText(peer, ''), note: portsText(ports) },
              inside: {
                ...this.#insideEnd(selected, own),
                reference: referenceTo(object),
                note: `NetworkPolicy ${policy.name}`,
              },
              source: { object, path: ['spec', direction, index] },
            })),
        ),
      )
    })
  }

  #hostNetwork(pods: readonly Pod[]): Crossing[] {
    const names = (this.#own.length > 0 ? pods : [])
      .filter((pod) => pod.spec?.hostNetwork && pod.metadata.namespace === this.#namespace && !isPodTerminal(pod))
      .map(({ metadata }) => metadata.name)
    if (names.length === 0) return []
    const inside = { name: namesText(names), note: 'hostNetwork: not isolated' }
    return [{ direction: 'both', state: 'open', outside: { words: 'Whatever their nodes reach' }, inside }]
  }
}
