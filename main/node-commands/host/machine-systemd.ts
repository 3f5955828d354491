import type { Machine } from '../../kernel/machine.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import { LinkInode } from '../../node/runtime/files/inode.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import { bootLinkPath, Systemd, type UnitDeclaration } from '../../node/systemd/systemd.ts'
import { UnitFiles } from '../../node/systemd/unit-file/unit-files.ts'
import { controlGroup } from './control-group.ts'
import type { Host } from './host.ts'

/** A machine's systemd, with the preinstalled units enabled. `host` is called only to run other executables. */
export function machineSystemd(
  machine: Machine,
  units: readonly UnitDeclaration[],
  host: () => Host,
  installedAt: number,
): Systemd {
  const state = runtimeState(machine)
  const { files, kept } = state
  for (const { name, path, enabled } of units)
    if (enabled) kept.system.add(bootLinkPath(name).slice(1), new LinkInode(path, { mtime: installedAt }))
  return new Systemd(machine, units, {
    files: new UnitFiles(files, () => kept.markEdited()),
    hostname: () => state.hostname,
    isAsInstalled(executable) {
      const inode = ifReadable(() => files.find(executable))
      // Most executables are installed only at the first login.
      if (!inode) return !kept.system.knows(executable.slice(1))
      return inode.kind === 'file' && inode.program !== undefined && files.permits(inode, 1)
    },
    wasDeleted: (path) => kept.system.knows(path.slice(1)) && !ifReadable(() => files.find(path)),
    wasEdited(path) {
      const inode = ifReadable(() => files.find(path))
      return inode !== undefined && !kept.system.isAsInstalled(path.slice(1), inode)
    },
    controlGroup: (unit, journal) => controlGroup(host(), unit, journal),
  })
}
