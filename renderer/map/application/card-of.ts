import type { Card } from '../../../main/explain/application/application.ts'
import { sameReference, type ObjectReference } from '../../../main/explain/objects/object.ts'

/** Whether a card draws an object: itself, or one of its Services, pods, claims or its configuration. */
export function draws(card: Card, reference: ObjectReference): boolean {
  if (card.namespace !== reference.namespace) return false
  if (reference.kind === 'Pod') return card.pods.some(({ name }) => name === reference.name)
  if (reference.kind === 'ReplicaSet' || reference.kind === 'Job') {
    const isOwned = card.pods.some(({ name }) => name.slice(0, name.lastIndexOf('-')) === reference.name)
    if (isOwned) return true
  }
  const parts = [...card.services, ...card.claims].map((each) => each.reference)
  return [card.reference, ...parts, ...card.configuration].some((each) => sameReference(each, reference))
}
