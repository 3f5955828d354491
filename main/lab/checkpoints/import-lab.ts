import { existsSync, readdirSync, statSync } from 'node:fs'
import { utimes } from 'node:fs/promises'
import { join } from 'node:path'
import { controlPlanesMax, workersMax } from '../../cluster/spec/spec.ts'
import { untrustedFile } from '../../cluster-thread/storage-layout.ts'
import { productFolder } from '../host/paths.ts'
import { flushTree } from '../store/folders.ts'
import { NewerFormatError, readLabFile, writeLabFile, writePrivate, type LabFile } from '../store/lab-file.ts'
import type { LabStore } from '../store/lab-store.ts'
import { declineSamples } from '../store/samples.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { disarmRepositories } from './archive-git.ts'
import { extractArchive } from './archive.ts'

/** The most that a spec file can ask for. */
const machinesMax = workersMax + controlPlanesMax

/** Creates an untrusted lab from an exported file, or nothing at all. Errors call the file `shown`. */
export async function importLab(store: LabStore, file: string, name: string, shown = 'the file'): Promise<void> {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) throw new LabUsageError(`there is no file ${file}`)
  await store.build(name, async (folder) => {
    let savedTimes: ReadonlyMap<string, number> = new Map()
    const failure = await extractArchive(file, folder).then(
      (times) => void (savedTimes = times),
      (error: NodeJS.ErrnoException) => error,
    )
    let lab
    try {
      lab = readLabFile(folder)
    } catch (error) {
      if (error instanceof NewerFormatError) throw new NewerFormatError(shown, error.format)
    }
    if (failure instanceof LabUsageError) throw new LabUsageError(`cannot import ${shown}: ${failure.message}`)
    if (failure?.syscall && failure.code !== 'EEXIST') throw failure
    if (failure || !lab) {
      const reason = failure ? failure.message : 'no valid lab.json'
      throw new LabUsageError(`${shown} is damaged or is not an exported lab (${reason})`)
    }
    await acceptState(folder, lab)
    const root = join(folder, 'checkpoints')
    for (const checkpoint of existsSync(root) ? readdirSync(root) : []) {
      const state = join(root, checkpoint)
      await acceptState(state, readIfValid(state))
      const savedAt = new Date(Math.min(Date.now(), Math.max(0, savedTimes.get(`checkpoints/${checkpoint}`) || 0)))
      await utimes(state, savedAt, savedAt)
    }
    writePrivate(join(folder, untrustedFile), '')
    declineSamples(folder, productFolder())
    await flushTree(folder)
  })
}

/** Applies an import's rules to the lab, or to one of its checkpoints, which a restore makes the lab. */
async function acceptState(folder: string, lab: LabFile | undefined): Promise<void> {
  await disarmRepositories(join(folder, 'workspace'))
  if (!lab) return
  if (lab.spec.machines.length > machinesMax) throw new LabUsageError(`a lab has at most ${machinesMax} nodes`)
  writeLabFile(folder, { spec: lab.spec, picture: lab.picture, ...(lab.pki && { pki: lab.pki }) })
}

/** A damaged checkpoint does not cost the user the lab. Restoring it is refused. */
function readIfValid(checkpoint: string): LabFile | undefined {
  try {
    return readLabFile(checkpoint)
  } catch {
    return undefined
  }
}
