import { kubernetesVersion } from '../../api/machinery/kubernetes-version.ts'
import { kubernetesSourceList, sourceListPath } from '../../node-commands/packages/apt-repository.ts'
import { packageStatus, statusPath } from '../../node-commands/packages/package-database.ts'
import { FileInode } from '../../node/runtime/files/inode.ts'
import type { RuntimeState } from '../../node/runtime/state.ts'

function packageFiles({ identity }: RuntimeState, version: string): [path: string, inode: FileInode][] {
  return [
    [statusPath.slice(1), new FileInode(packageStatus(identity, version))],
    [sourceListPath.slice(1), new FileInode(kubernetesSourceList(version))],
  ]
}

/** Installs the packages of the lab's version, unless the node has saved its own. The first login does the default's. */
export function installPackages(state: RuntimeState, version: string): void {
  if (version === kubernetesVersion) return
  for (const [path, inode] of packageFiles(state, version))
    if (!state.kept.restored.has(path)) state.files.root.plant(path, inode)
}

/** Gives a new machine the packages of an upgraded cluster. They are saved, like a user's changes. */
export function replacePackages(state: RuntimeState, version: string): void {
  for (const [path, inode] of packageFiles(state, version)) state.files.root.plant(path, inode)
  state.kept.markEdited()
}
