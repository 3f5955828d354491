import { certificatesFolder } from '../../node/kubelet/config/paths.ts'
import type { RuntimeState } from '../../node/runtime/state.ts'
import { kubeletKubeconfigPath } from '../../node-commands/kubeadm/kubeconfig.ts'
import { migrateFlags } from './migrate-flags.ts'

export function migrateNodeFiles(state: RuntimeState): void {
  if ((state.kept.restoredVersion ?? Infinity) < 3) migrateFlags(state.files)
  removeOrphanedKubeconfig(state)
}

/**
 * Format 1 could save kubelet.conf without the client certificate it refers to. Removing it makes the node get new
 * credentials, as at its first boot.
 */
function removeOrphanedKubeconfig({ kept, files }: RuntimeState): void {
  const certificate = `${certificatesFolder}/kubelet-client-current.pem`
  if (kept.restoredVersion !== 1 || files.exists(certificate)) return
  if (files.find(kubeletKubeconfigPath)?.kind !== 'file') return
  if (files.readText(kubeletKubeconfigPath).includes(certificate)) files.remove(kubeletKubeconfigPath)
}
