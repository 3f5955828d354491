import { chmodSync, existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { finishRestore } from './swap.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { privateFolders } from './folders.ts'
import { readLabFile } from './lab-file.ts'

/** Gets a locked lab's folder ready for a start. A damaged or newer lab is refused untouched. Returns a warning. */
export function prepareFolder(folder: string): string | undefined {
  const { warning } = finishRestore(folder)
  if (!readLabFile(folder) && hasClusterData(join(folder, 'disks'))) {
    const path = join(folder, 'lab.json')
    throw new LabUsageError(`${path} is missing; put it back, restore a checkpoint, or reset or delete the lab`)
  }
  mkdirSync(folder, privateFolders)
  // Format 1 left its files readable by everyone.
  chmodSync(folder, privateFolders.mode)
  return warning
}

function hasClusterData(disks: string): boolean {
  return existsSync(disks) && readdirSync(disks).some((machine) => existsSync(join(disks, machine, 'files')))
}
