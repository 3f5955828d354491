import { brief, type Brief, type Health, type Relation, type State } from '../../api/kinds/kind.ts'
import { kindFor } from '../../api/kinds/registry.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import { commonHealth, conditionsOf } from './health.ts'
import { groupOf, type ApiObject } from './object.ts'

/** How an object stands, as its kind declares it or as its conditions say. */
export function stateOf(object: ApiObject, now: number): State {
  const kind = kindFor(groupOf(object.apiVersion), object.kind)
  if (kind) return kind.health(object as never, now)
  // By convention, these tell an operator to leave the object alone.
  const { paused, suspend } = (object.spec ?? {}) as Record<string, unknown>
  return paused || suspend ? { ...commonHealth(object), isSettled: true } : commonHealth(object)
}

/** The object's health, with a one-sentence reason. */
export function healthOf(object: ApiObject, now: number): Health {
  const health = stateOf(object, now)
  // Any object can have finalizers, also one whose kind has no status.
  if (health.mark === 'running' && object.metadata.deletionTimestamp) return commonHealth(object)
  return { mark: health.mark, sentence: capitalized(health.sentence) }
}

/** Its state in a few words. Undefined if its status says nothing. */
export function briefOf(object: ApiObject): Brief | undefined {
  const state = stateOf(object, 0)
  if (object.metadata.deletionTimestamp)
    return state.brief?.tone === 'ending' ? state.brief : brief('ending', 'Terminating', 'ends')
  if (state.brief) return state.brief
  const { phase } = (object.status ?? {}) as { phase?: unknown }
  if (typeof phase === 'string')
    return brief(phase === 'Pending' ? 'pending' : /^(Failed|Lost)$/.test(phase) ? 'failed' : 'plain', phase)
  if (!conditionsOf(object).some(({ type }) => type === 'Ready')) return undefined
  return state.mark === 'running' ? brief('plain', 'Ready') : brief('pending', 'not Ready')
}

/** The objects that this object references by name, owners first. */
export function relationsOf(object: ApiObject): readonly Relation[] {
  const kind = kindFor(groupOf(object.apiVersion), object.kind)
  const owners = (object.metadata.ownerReferences ?? []).map((owner): Relation => ({
    role: 'owner',
    group: groupOf(owner.apiVersion),
    kind: owner.kind,
    name: owner.name,
    ...(object.metadata.namespace && { namespace: object.metadata.namespace }),
  }))
  const own = kind?.relations(object as never) ?? []
  return [
    ...owners,
    ...own.filter(
      (relation) =>
        relation.role !== 'owner' &&
        !owners.some((owner) => owner.kind === relation.kind && owner.name === relation.name),
    ),
  ]
}
