import type { Machine } from '../../kernel/machine.ts'
import { inodeAt } from '../../node/runtime/files/archive.ts'
import { LinkInode } from '../../node/runtime/files/inode.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import { bootLinkPath, type BootLinks, type UnitDeclaration } from '../../node/systemd/systemd.ts'

/** Stores enabled units as symlinks in the node's files, as systemd does, so that they survive a restart of the lab. */
export function bootLinks(machine: Machine, units: readonly UnitDeclaration[], installedAt: number): BootLinks {
  const { files, kept } = runtimeState(machine)
  const has = (name: string): boolean => inodeAt(files.root, bootLinkPath(name).slice(1)) !== undefined
  const link = ({ name, path }: UnitDeclaration, mtime: number): void =>
    files.root.plant(bootLinkPath(name).slice(1), new LinkInode(path, { mtime }))
  kept.system.install(() => {
    for (const unit of units) if (unit.enabled && !has(unit.name)) link(unit, installedAt)
  })
  return {
    has,
    set(unit, enabled) {
      if (enabled) link(unit, machine.kernel.now())
      else files.remove(bootLinkPath(unit.name), { recursive: true })
      kept.markEdited()
    },
  }
}
