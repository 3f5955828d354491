import { snapshotAfter } from '../diagnosis/preview.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import { keyOf, referenceTo, type ApiObject } from '../objects/object.ts'
import type { Application, Card } from './application.ts'
import { configuredApplicationOf } from './build.ts'

/** What a manifest would add to the picture: its own cards, and those that they call or are called by. */
export function reviewedApplicationOf(base: Snapshot, manifest: readonly ApiObject[]): Application {
  const whole = configuredApplicationOf(snapshotAfter(base, manifest))
  const keys = new Set(manifest.map((object) => keyOf(referenceTo(object))))
  const isOwn = ({ reference, services }: Card): boolean =>
    [reference, ...services.map((each) => each.reference)].some((each) => each && keys.has(keyOf(each)))
  const own = new Set(whole.cards.filter(isOwn).map(({ id }) => id))
  const calls = whole.calls.filter(({ from, to }) => own.has(from) || own.has(to))
  const linked = new Set([...own, ...calls.flatMap(({ from, to }) => [from, to])])
  // Nothing has run yet, so a lack of pods or of an address is no trouble.
  const planned = (card: Card): Card =>
    card.reference && keys.has(keyOf(card.reference)) && card.type !== 'service'
      ? { ...card, mark: 'pending', trouble: undefined, note: undefined }
      : card
  return { cards: whole.cards.filter(({ id }) => linked.has(id)).map(planned), calls, system: { pods: 0, ready: 0 } }
}
