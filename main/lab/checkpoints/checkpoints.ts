import { existsSync, readFileSync } from 'node:fs'
import { copyFile, lstat, mkdir, readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { removePath, renamePath } from '../../kernel/busy-files.node.ts'
import { syncDirectory } from '../../kernel/disk.node.ts'
import { undoCheckpoint, type CheckpointSummary } from '../../../preload/contract/checkpoints.ts'
import { recoverDisks } from '../../cluster-thread/disk-storage/stored-disks.node.ts'
import { revisionFloorFile } from '../../cluster-thread/storage-layout.ts'
import { labNameProblem } from '../host/paths.ts'
import { copyTree, flushTree, privateFolders, walk } from '../store/folders.ts'
import { NewerFormatError, readLabFile, writeLabFile, writePrivate, type LabFile } from '../store/lab-file.ts'
import { discarded, removePartialExport } from '../store/leftovers.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { checkRestorable, commitRestore, finishRestore, isLink } from '../store/swap.ts'

/** More revisions than a lab uses between two restores, even with etcdutl's customary --bump-revision of 1e9. */
const revisionBump = 1e11
const clockFile = join('disks', 'lab_clock', 'time')

/** How to get at the files of a lab that is running. */
export interface RunningLab {
  copyDisks(from: string, to: string): Promise<unknown>
  whileStopped(work: () => Promise<void>): Promise<void>
}

/** Copies the disks of a lab that is not running. */
export async function copyStoppedDisks(from: string, to: string): Promise<void> {
  await recoverDisks(from)
  await copyTree(from, to)
}

const stopped: RunningLab = { copyDisks: copyStoppedDisks, whileStopped: (work) => work() }

/** The checkpoints of one lab. To change them, the caller must hold the lab's lock. */
export class Checkpoints {
  readonly #lab: string
  readonly #root: string
  readonly #running: RunningLab
  readonly #signal: AbortSignal | undefined

  /** After `signal` aborts, an operation that has changed nothing yet is abandoned. */
  constructor(labFolder: string, running = stopped, signal?: AbortSignal) {
    this.#signal = signal
    this.#lab = labFolder
    this.#root = join(labFolder, 'checkpoints')
    this.#running = running
  }

  /** Newest first. */
  async list(): Promise<CheckpointSummary[]> {
    if (!existsSync(this.#root)) return []
    const found: CheckpointSummary[] = []
    for (const name of await readdir(this.#root)) {
      const folder = join(this.#root, name)
      const stats = labNameProblem(name) ? undefined : await lstat(folder)
      if (!stats?.isDirectory()) continue
      let bytes = 0
      for await (const [path, entry] of walk(folder))
        if (entry.isFile()) bytes += (await lstat(join(folder, path))).size
      found.push({ name, savedAt: Math.round(stats.mtimeMs), bytes })
    }
    return found.sort((a, b) => b.savedAt - a.savedAt)
  }

  /** The name of the checkpoint whose lab time is nearest to `time`. */
  async nearest(time: number): Promise<string | undefined> {
    const distance = ({ name, savedAt }: CheckpointSummary): number =>
      Math.abs((numberIn(join(this.#root, name), clockFile) || savedAt) - time)
    return (await this.list()).sort((a, b) => distance(a) - distance(b))[0]?.name
  }

  async save(name: string, replace = false): Promise<void> {
    const target = this.#folder(name)
    if (name === undoCheckpoint) throw new LabUsageError(`the name "${name}" is reserved for undoing a restore`)
    if (existsSync(target) && !replace) throw new LabUsageError(`checkpoint "${name}" already exists`)
    await this.#staged(async (staging) => {
      await this.#capture(staging)
      await flushTree(staging)
      this.#signal?.throwIfAborted()
      await this.#staged(async (trash) => {
        const old = join(trash, name)
        if (existsSync(target)) await renamePath(target, old)
        await renamePath(staging, target).catch(async (error: unknown) => {
          if (existsSync(old)) await renamePath(old, target)
          throw error
        })
        await syncDirectory(this.#root)
      }, '.deleted')
    })
  }

  async restore(name: string): Promise<void> {
    const source = this.#existing(name)
    const saved = readLabFile(source)
    if (!saved) throw new LabUsageError(`checkpoint "${name}" is damaged: it has no lab.json`)
    await this.#staged(async (staging) => {
      await copyTree(source, staging)
      // The port stays, so that clients find the lab again.
      writeLabFile(staging, { ...saved, port: this.#labFile()?.port })
      await checkRestorable(this.#lab)
      this.#signal?.throwIfAborted()
      await this.#running.whileStopped(async () => {
        // After a crash, the latest clock may be in the redo log only.
        await recoverDisks(join(this.#lab, 'disks'))
        await mkdir(dirname(join(staging, clockFile)), privateFolders)
        const time = Math.max(numberIn(this.#lab, clockFile), numberIn(source, clockFile))
        if (time > 0) writePrivate(join(staging, clockFile), String(time), true)
        const floor = numberIn(this.#lab, revisionFloorFile) + revisionBump
        writePrivate(join(this.#lab, revisionFloorFile), String(floor), true)
        const warning = commitRestore(this.#lab, staging)
        if (warning) throw new Error(warning)
      })
    })
  }

  async delete(name: string): Promise<void> {
    const folder = this.#existing(name)
    // No folder is created, so that this works on a full disk.
    const trash = await this.#cleared(discarded)
    await renamePath(folder, trash)
    await removePath(trash)
  }

  /** Writes a checkpoint, or the present state, to `file`. Returns the paths that were left out. */
  async export(file: string, name?: string): Promise<string[]> {
    const { writeArchive } = await import('./archive.ts')
    const source = name === undefined ? undefined : this.#existing(name)
    return this.#staged(async (staging) => {
      await (source ? copyTree(source, staging) : this.#capture(staging))
      writePrivate(join(staging, revisionFloorFile), String(numberIn(this.#lab, revisionFloorFile)))
      return writeArchive(staging, file, this.#signal)
    })
  }

  async #capture(to: string): Promise<void> {
    if (!readLabFile(this.#lab)) throw new LabUsageError('the lab has not started yet')
    const [disks, workspace] = [join(this.#lab, 'disks'), join(this.#lab, 'workspace')]
    if (existsSync(disks)) await this.#running.copyDisks(disks, join(to, 'disks'))
    await copyFile(join(this.#lab, 'lab.json'), join(to, 'lab.json'))
    if (existsSync(workspace) && !isLink(workspace)) await copyTree(workspace, join(to, 'workspace'))
  }

  /** Undefined if it is damaged: a restore is how that gets repaired. */
  #labFile(): LabFile | undefined {
    try {
      return readLabFile(this.#lab)
    } catch (error) {
      if (error instanceof NewerFormatError) throw error
      return undefined
    }
  }

  async #staged<T>(work: (staging: string) => Promise<T>, name = '.staging'): Promise<T> {
    const staging = await this.#cleared(name)
    await mkdir(staging, privateFolders)
    return work(staging).finally(() => removePath(staging))
  }

  /** Removes what an interrupted operation left under this name, and returns its path. */
  async #cleared(name: string): Promise<string> {
    this.#signal?.throwIfAborted()
    // Refuses a newer lab before anything is written.
    this.#labFile()
    finishRestore(this.#lab)
    const staging = join(this.#root, name)
    removePartialExport(staging)
    await removePath(staging)
    return staging
  }

  #folder(name: unknown): string {
    if (typeof name === 'string' && !labNameProblem(name)) return join(this.#root, name)
    throw new LabUsageError(
      `a checkpoint's name is 1 to 40 lower-case letters, digits and dashes, not ${JSON.stringify(name)}`,
    )
  }

  #existing(name: string): string {
    const folder = this.#folder(name)
    if (!existsSync(folder)) throw new LabUsageError(`checkpoint "${name}" does not exist`)
    return folder
  }
}

function numberIn(folder: string, file: string): number {
  const path = join(folder, file)
  return (existsSync(path) && Number(readFileSync(path, 'utf8'))) || 0
}
