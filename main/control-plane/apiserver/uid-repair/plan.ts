import type { PersistentVolume, PersistentVolumeClaim, Secret } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import type { StoredEntry } from '../migration/stored-entries.ts'

export interface UidChange extends StoredEntry {
  readonly newUid: string
}

/** These keep a shared UID before other kinds, because tokens, volumes and files outside etcd refer to it. */
const keepers = ['ServiceAccount', 'Pod', 'PersistentVolumeClaim', 'Node', 'Secret']

function rank({ kind }: StoredEntry): number {
  return keepers.includes(kind) ? keepers.indexOf(kind) : keepers.length + Number(kind === 'Event')
}

/** The objects that need a new UID. Every API server, and a start after an interrupted repair, derives the same ones. */
export function planUidChanges<T extends StoredEntry>(entries: readonly T[]): (T & UidChange)[] {
  const holders = new Map<string, T>()
  const losers = new Set(blockedClaims(entries))
  for (const entry of entries) {
    const { uid } = entry.object.metadata
    if (!uid || losers.has(entry)) continue
    const other = holders.get(uid)
    const keeps = !other || (rank(entry) - rank(other) || entry.createRevision - other.createRevision) < 0
    if (keeps) holders.set(uid, entry)
    if (other) losers.add(keeps ? other : entry)
  }
  return [...losers].map((entry) => ({ ...entry, newUid: derivedUid(entry) }))
}

/** Claims that cannot be provisioned, because their volume's name belongs to another claim, which may be gone. */
function blockedClaims<T extends StoredEntry>(entries: readonly T[]): T[] {
  const volumes = entries.flatMap(({ kind, object }) =>
    kind === 'PersistentVolume' ? [object as PersistentVolume] : [],
  )
  const owners = new Map(volumes.map(({ metadata, spec }) => [metadata.name, spec?.claimRef]))
  return entries.filter(({ kind, object }) => {
    if (kind !== 'PersistentVolumeClaim' || (object as PersistentVolumeClaim).spec?.volumeName) return false
    const { uid, name, namespace } = object.metadata
    const owner = owners.get(`pvc-${uid}`)
    return owner !== undefined && (owner.name !== name || owner.namespace !== namespace)
  })
}

function derivedUid({ kind, object: { metadata }, createRevision }: StoredEntry): string {
  const identity = [metadata.uid, kind, metadata.namespace, metadata.name, createRevision].join('/')
  return sha256(new TextEncoder().encode(identity)).replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5')
}

type Fields = Record<string, unknown>

/** Returns a function that points an object's references at the new UIDs, or gives undefined if it has none. */
export function referenceUpdater(changes: readonly UidChange[]): (object: KubeObject) => KubeObject | undefined {
  const byUid = new Map<unknown, UidChange[]>()
  for (const change of changes) {
    const { uid } = change.object.metadata
    byUid.set(uid, [...(byUid.get(uid) ?? []), change])
  }
  return (original) => {
    // The old UID is ambiguous, so the rest of the reference decides.
    const newUidOf = ({ uid, name, kind, namespace = original.metadata.namespace }: Fields): string | undefined =>
      byUid
        .get(uid)
        ?.find(
          ({ object: { metadata }, ...target }) =>
            metadata.name === name &&
            (kind ?? target.kind) === target.kind &&
            (metadata.namespace ?? namespace) === namespace,
        )?.newUid
    const before = JSON.stringify(original)
    let text = JSON.stringify(withAccountUid(original, newUidOf), (key, value: unknown) => {
      const uid = key !== 'metadata' && typeof value === 'object' && value && newUidOf(value as Fields)
      return uid ? { ...(value as Fields), uid } : value
    })
    for (const owner of original.metadata.ownerReferences ?? []) {
      const uid = newUidOf({ ...owner })
      if (uid) text = withJobLabels(text, owner.uid, uid).replaceAll(managedKey(owner.uid), managedKey(uid))
    }
    return text === before ? undefined : (JSON.parse(text) as KubeObject)
  }
}

export function withNewUid({ kind, object, newUid }: UidChange): KubeObject {
  const text = JSON.stringify({ ...object, metadata: { ...object.metadata, uid: newUid } })
  return JSON.parse(kind === 'Job' ? withJobLabels(text, object.metadata.uid!, newUid) : text) as KubeObject
}

/** The key of an owner reference in managedFields, as JSON. */
const managedKey = (uid: string): string => JSON.stringify(`k:{"uid":"${uid}"}`)

/** A Job selects its pods by its UID. */
function withJobLabels(json: string, from: string, to: string): string {
  return json.replaceAll(`controller-uid":"${from}"`, `controller-uid":"${to}"`)
}

/** The token controller deletes a Secret that names another UID, and issues a token for one that has none. */
function withAccountUid(object: KubeObject, newUidOf: (reference: Fields) => string | undefined): KubeObject {
  const prefix = 'kubernetes.io/service-account'
  const { metadata, data, type } = object as Secret
  if (type !== `${prefix}-token`) return object
  const { annotations = {} } = metadata
  const uid = newUidOf({
    kind: 'ServiceAccount',
    name: annotations[`${prefix}.name`],
    uid: annotations[`${prefix}.uid`],
  })
  if (!uid) return object
  const { token: _token, ...rest } = data ?? {}
  return {
    ...object,
    metadata: { ...metadata, annotations: { ...annotations, [`${prefix}.uid`]: uid } },
    data: rest,
  } as Secret
}
