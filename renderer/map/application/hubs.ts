/** A hub is a card that many others call. Each caller gets a mark in place of a line. */
import type { Application, Call, Card } from '../../../main/explain/application/application.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'

export interface Hub {
  readonly card: Card
  /** The card's name, or its Service's if that is the same without a prefix. */
  readonly name: string
  readonly letter: string
  /** By their caller's id. */
  readonly calls: ReadonlyMap<string, Call>
}

/** When a card counts as called by many workloads, and how many such cards a picture may have. */
const callersMin = 6
const callerShareMin = 1 / 3
const hubsMax = 3

const markWidth = 20
const hubMarkWidth = 54

/** With `namespace`, only its cards count as callers. */
export function hubsOf({ cards, calls }: Application, namespace?: string): Hub[] {
  const byId = new Map(cards.map((card) => [card.id, card]))
  const namespaceOf = (id: string): string => byId.get(id)!.namespace
  // A shared list of addresses does not say who calls, and the way in from outside always keeps its line.
  const counted = calls.filter(
    ({ from, background }) =>
      background !== 'shared' &&
      byId.get(from)?.type === 'workload' &&
      (namespace === undefined || namespaceOf(from) === namespace),
  )
  const callers = [...new Set(counted.map(({ from }) => from))]
  const isHub = (own: readonly Call[]): boolean => {
    if (own.length < callersMin) return false
    const namespaces = new Set(own.map(({ from }) => namespaceOf(from)))
    return own.length >= callers.filter((id) => namespaces.has(namespaceOf(id))).length * callerShareMin
  }
  const taken = new Set<string>()
  return [...groupBy(counted, ({ to }) => [to])]
    .filter(([, own]) => isHub(own))
    .sort(([, a], [, b]) => b.length - a.length)
    .slice(0, hubsMax)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([id, own]) => {
      const card = byId.get(id)!
      const name =
        card.services.map(({ reference }) => reference.name).find((each) => card.name.endsWith(each)) ?? card.name
      const capitals = name.toUpperCase()
      const letter = [...(capitals.match(/\b[A-Z]/g) ?? []), ...`${capitals}XYZ`.match(/[A-Z]/g)!].find(
        (each) => !taken.has(each),
      )!
      taken.add(letter)
      return { card, name, letter, calls: new Map(own.map((call) => [call.from, call])) }
    })
}

/** A call keeps its line if the user has corrected it, or if it fails for a reason that the hub's card does not give. */
export const isMarked = ({ from, to, stop, correction }: Call, hubs: readonly Hub[]): boolean =>
  !correction && (!stop || stop.label === '') && hubs.some(({ card, calls }) => card.id === to && calls.has(from))

export const marksWidthOf = (id: string, hubs: readonly Hub[]): number =>
  hubs.reduce((sum, { card, calls }) => sum + (card.id === id ? hubMarkWidth : Number(calls.has(id)) * markWidth), 0)
