import type { PersistentVolume, Pod } from '../../api/generated/types.ts'
import { keyOf } from '../../api/machinery/object.ts'
import type { StoredEntry } from '../../control-plane/apiserver/migration/stored-entries.ts'
import type { UidChange } from '../../control-plane/apiserver/uid-repair/plan.ts'
import type { UidRepairListener } from '../../control-plane/apiserver/uid-repair/repair.ts'
import type { Machine } from '../../kernel/machine.ts'
import { podsDirectory } from '../../node/machine-files.ts'
import { inodeAt } from '../../node/runtime/files/archive.ts'
import { FileInode, type Inode } from '../../node/runtime/files/inode.ts'
import { runtimeState } from '../../node/runtime/state.ts'

const namesMax = 4

/** The part of the API servers' repair of duplicate UIDs that is outside etcd: pods' files, and telling the user. */
export function uidRepairListener(
  machines: ReadonlyMap<string, Machine>,
  warn?: (message: string) => void,
): UidRepairListener {
  let report: string | undefined
  return {
    planned(changes, all) {
      report ??= describeChanges(changes) + describeSharedDisks(all)
      const pods = changes.filter(({ kind }) => kind === 'Pod')
      for (const machine of machines.values()) {
        const own = pods.filter(({ object }) => (object as Pod).spec?.nodeName === machine.name)
        if (own.length > 0) copyEmptyDirs(machine, own)
      }
    },
    finished() {
      if (report) warn?.(report)
      report = undefined
    },
  }
}

/** Copies, because the pod that keeps the UID may be on this node too. Otherwise the kubelet removes the original. */
function copyEmptyDirs(machine: Machine, pods: readonly UidChange[]): void {
  const { files, kept } = runtimeState(machine)
  for (const { object, newUid } of pods) {
    for (const { name } of (object as Pod).spec?.volumes ?? []) {
      const pathOf = (uid: string): string => `${podsDirectory.slice(1)}/${uid}/volumes/kubernetes.io~empty-dir/${name}`
      const volume = inodeAt(files.root, pathOf(object.metadata.uid!))
      if (volume && !inodeAt(files.root, pathOf(newUid))) files.root.plant(pathOf(newUid), copyOf(volume))
    }
  }
  if (!kept.save()) throw new Error(`the volumes of ${machine.name} could not be saved`)
}

function copyOf(inode: Inode): Inode {
  if (inode.kind === 'file') {
    // `copy` would share the bytes, which the original may change in place.
    const file = new FileInode(inode.parts.held.slice(), inode)
    file.allocate(inode.size)
    return file
  }
  if (inode.kind !== 'directory') return inode
  const directory = inode.copy()
  for (const name of inode.names()) directory.set(name, copyOf(inode.get(name)!))
  return directory
}

function describeChanges(changes: readonly UidChange[]): string {
  const names = changes.filter(({ kind }) => kind !== 'Event').map(({ kind, object }) => `${kind} ${keyOf(object)}`)
  const counted = (count: number, noun: string): string[] =>
    count > 0 ? [`${count} ${noun}${count > 1 ? 's' : ''}`] : []
  const listed = [
    ...names.slice(0, namesMax),
    ...counted(names.length - namesMax, 'other object'),
    ...counted(changes.length - names.length, 'Event'),
  ]
  return (
    'Repaired duplicate UIDs, which earlier releases of Orrery created after a restart. Nothing was deleted. ' +
    `These have a new UID: ${listed.join(', ')}.`
  )
}

/** CSI drivers repeated their volume IDs too. Which claim the data belongs to is unknown. */
function describeSharedDisks(all: readonly StoredEntry[]): string {
  const names = new Map<string, string[]>()
  for (const { kind, object } of all) {
    const csi = kind === 'PersistentVolume' && (object as PersistentVolume).spec?.csi
    if (!csi) continue
    const disk = `${csi.driver}/${csi.volumeHandle}`
    names.set(disk, [...(names.get(disk) ?? []), object.metadata.name])
  }
  return [...names.values()]
    .filter(({ length }) => length > 1)
    .slice(0, namesMax)
    .map(
      (shared) => ` The PersistentVolumes ${shared.join(' and ')} share one disk; copy its data before you delete one.`,
    )
    .join('')
}
