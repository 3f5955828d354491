import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { OutboundTransport } from '../control-plane/apiserver/outbound/egress.ts'
import { temporarySuffix } from '../kernel/disk.node.ts'
import { ifInstalled } from '../kernel/host-advice.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { saveFilesLabel } from '../experiments/replay/replay.ts'
import type { DiskStore } from '../experiments/replay/starting-disks.ts'
import { appliedFolder } from './disk-storage/applied-position.node.ts'
import { redoLogFolder } from './disk-storage/redo-log.node.ts'
import { isDiskName } from './disk-storage/redo-records.node.ts'
import type { StoredDisks } from './disk-storage/stored-disks.node.ts'
import { revisionFloorFile } from './storage-layout.ts'
import type { FromThread } from './thread.ts'

/** The disks in a stored lab's folder. */
export function storedDisks(disks: string, { backingOf }: StoredDisks): DiskStore {
  return {
    backingOf,
    // Folders named lab_* are the lab's own, such as its clock.
    names: () =>
      readdirSync(disks, { withFileTypes: true })
        .filter((entry) => entry.isDirectory() && isDiskName(entry.name) && !entry.name.startsWith('lab_'))
        .map(({ name }) => name),
  }
}

/** A webhook call is output too: it reveals objects and their revisions, so it waits for durability. */
export function gatedTransport(perform: OutboundTransport, stored: StoredDisks | undefined): OutboundTransport {
  return stored ? (call) => new Promise<void>((resolve) => stored.gate(resolve)).then(() => perform(call)) : perform
}

export function readRevisionFloor(folder: string): number | undefined {
  const floor = join(folder, revisionFloorFile)
  return existsSync(floor) ? Number(readFileSync(floor, 'utf8')) || 0 : undefined
}

/** Fails a start-up that a damaged write-ahead log blocks: waiting cannot help, and the user did not cause it. */
export function damageFailure(message: FromThread, disks: string | undefined): FromThread | undefined {
  const damage = message.type === 'progress' && /\bwal(?:pb)?: (?!file not found)[^"]*/.exec(message.cause ?? '')
  if (!damage || disks === undefined) return undefined
  const lab = basename(dirname(disks))
  const advice = ifInstalled(
    `run "orrery lab restore ${lab} CHECKPOINT", or "orrery serve --lab ${lab} --safe" ` +
      'and then restore an etcd snapshot or reset the lab in Settings',
    'reset the lab in Settings',
  )
  return { type: 'failed', usage: false, message: `the lab's etcd data is damaged (${damage[0]}); ${advice}` }
}

export function withStorageCalls<T extends { readonly calls: object }>(
  cluster: Cluster,
  stored: StoredDisks | undefined,
  services: T,
): T {
  const copy = async ({ from, to }: { from: string; to: string }): Promise<null> => {
    const blocked = stored?.gate.blocked?.()
    if (blocked) throw new Error(`the lab is ${blocked}`)
    const { copied } = await withSavedFiles(cluster, () => {
      const copied = Promise.resolve(stored?.settle()).then(() => copyDisks(from, to))
      cluster.kernel.hold(copied)
      return { copied }
    })
    return copied
  }
  return { ...services, calls: { ...services.calls, 'storage.copyDisks': copy } }
}

/** Saves the nodes' files to their disks, as a recorded input, and calls `use` in the same event. */
export function withSavedFiles<T>(cluster: Cluster, use: () => T): Promise<T> {
  return cluster.inputs.call(saveFilesLabel, {}, () => {
    if (!cluster.saveFiles()) throw new Error("the nodes' files could not be written; check the free disk space")
    return use()
  })
}

/** Synchronous, so the copy shows every disk at one instant of the simulation. */
function copyDisks(from: string, to: string): null {
  const logFolders = [redoLogFolder, appliedFolder].map((name) => join(from, name))
  for (const entry of readdirSync(from, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || entry.name.endsWith(temporarySuffix) || logFolders.includes(entry.parentPath)) continue
    const folder = join(to, entry.parentPath.slice(from.length))
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    copyFileSync(join(entry.parentPath, entry.name), join(folder, entry.name))
  }
  return null
}
