/** Names the rows of objects. Each name has a long form and shorter ones. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { Texts } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/object-key.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { revisionAnnotation } from '../../../api/workloads/deployment/revision.ts'
import { plural } from '../../../text/plural.ts'
import { shortKind } from '../../objects/short-kind.ts'
import type { RowGroup } from './row-groups.ts'
import type { Version } from './states.ts'

/** A name up to this length is shown whole, even if it repeats its owner's name. */
const shortNameMax = 12
/** A longer name most likely begins with its release's or its application's, as its neighbours do. */
const ownStartMax = 24

/** Names a shared row, such as `3 more Pods`. */
export function foldedLabels({ members, isRemainder }: Pick<RowGroup, 'members' | 'isRemainder'>): Texts {
  const [kind, ...otherKinds] = new Set(members.map(({ key }) => kindOfKey(key)))
  if (otherKinds.length > 0) return [`${members.length} more objects`]
  const count = isRemainder ? `${members.length} more` : `${members.length}`
  return [`${count} ${plural(shortKind(kind!))}`, `${count} objects`]
}

/**
 * Names one object. A pod, an owned object or one with a long name is known by the end of its name, and any other by the
 * start. So is a static pod, whose name ends in its node's.
 */
export function objectLabels(key: ObjectKey, owner: ObjectKey | undefined, isStaticPod = false): Texts {
  const kind = capitalized(shortKind(kindOfKey(key)))
  const name = nameOfKey(key)
  const isKnownByEnd = !isStaticPod && (owner !== undefined || kind === 'Pod' || name.length > ownStartMax)
  const cut = (kept: number): string => (isKnownByEnd ? `…${name.slice(-kept)}` : `${name.slice(0, kept)}…`)
  const repeatsOwner = owner !== undefined && name.startsWith(`${nameOfKey(owner)}-`) && name.length > shortNameMax
  const longest = repeatsOwner ? `…${name.slice(name.lastIndexOf('-'))}` : name
  const forms = [longest, ...[14, 9, 5].filter((kept) => kept < name.length).map(cut)]
  return [...new Set(forms.map((form) => `${kind} ${form}`)), kind]
}

const revisionOf = (versions: readonly Version[]): number =>
  Number(versions.at(-1)?.object?.metadata.annotations?.[revisionAnnotation] ?? 0)
const isNew = (versions: readonly Version[]): boolean => versions[0]?.time !== undefined

/** Names one of a Deployment's two ReplicaSets by its age. Returns undefined for other objects. */
export function replicaSetLabels(own: readonly Version[], sibling: readonly Version[]): Texts | undefined {
  if (!revisionOf(own) || !revisionOf(sibling)) return undefined
  if (isNew(own) !== isNew(sibling)) return [isNew(own) ? 'ReplicaSet, new' : 'ReplicaSet, old']
  return [revisionOf(sibling) > revisionOf(own) ? 'ReplicaSet, previous' : 'ReplicaSet, current']
}
