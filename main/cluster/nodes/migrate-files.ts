import type { Machine } from '../../kernel/machine.ts'
import { certificatesFolder } from '../../node/kubelet/config/paths.ts'
import { inodeAt } from '../../node/runtime/files/archive.ts'
import { FileInode } from '../../node/runtime/files/inode.ts'
import { allowLeniency, leniencyMarkers } from '../../programs/lib/lenient-flags.ts'
import { runtimeState, type RuntimeState } from '../../node/runtime/state.ts'
import { kubeletKubeconfigPath } from '../../node-commands/kubeadm/kubeconfig.ts'
import type { ClusterSpec, MachineSpec } from '../spec/spec.ts'
import { migrateKubelet } from './migrate-kubelet.ts'
import { migrateManifests } from './migrate-manifests.ts'
import { migrateRuntime } from './migrate-runtime.ts'
import { migrateUnits } from './migrate-units.ts'
import { backupFolder, MigrationEditor } from './migration-editor.ts'

/** The first archive version that each stricter release wrote. */
const archiveVersions = [
  ['0.5', 3],
  ['0.7', 4],
  ['0.11', 5],
] as const

/** Marks a node that an earlier release stored, so that its lab stays lenient. Call before the files are installed. */
export function markEarlierLab(machine: Machine): void {
  const { files, kept } = runtimeState(machine)
  for (const [release, version] of archiveVersions) {
    const marker = leniencyMarkers[release].slice(1)
    if ((kept.restoredVersion ?? Infinity) < version)
      files.root.plant(marker, new FileInode('', { mtime: machine.kernel.now() }))
    if (inodeAt(files.root, marker)) allowLeniency(machine.network, release)
  }
}

/**
 * Keeps a node from before archive version 3 running as it did. Call after the system files are installed, because a
 * stored file can need a change in one that was not stored.
 */
export function migrateIgnoredSettings(machine: Machine, cluster: ClusterSpec, spec: MachineSpec): void {
  const { files, kept } = runtimeState(machine)
  if ((kept.restoredVersion ?? Infinity) < 3) {
    const editor = new MigrationEditor(files)
    migrateUnits(editor, spec.containerRuntime)
    migrateKubelet(editor, cluster, spec)
    migrateRuntime(editor, files, spec.containerRuntime)
    migrateManifests(editor, cluster)
    if (editor.summary)
      machine.disk.report(
        `settings that earlier releases ignored now apply, so these files were changed to keep the node running as before: ${editor.summary}. The originals are in ${backupFolder} on the node`,
      )
  }
}

/**
 * Format 1 could save kubelet.conf without the client certificate it refers to. Removing it makes the node get new
 * credentials, as at its first boot.
 */
export function removeOrphanedKubeconfig({ kept, files }: RuntimeState): void {
  const certificate = `${certificatesFolder}/kubelet-client-current.pem`
  if (kept.restoredVersion !== 1 || files.exists(certificate)) return
  if (files.find(kubeletKubeconfigPath)?.kind !== 'file') return
  if (files.readText(kubeletKubeconfigPath).includes(certificate)) files.remove(kubeletKubeconfigPath)
}
