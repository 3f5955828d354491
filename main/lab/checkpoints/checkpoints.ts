import { existsSync, readFileSync } from 'node:fs'
import { copyFile, lstat, mkdir, readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { removePath, renamePath } from '../../kernel/busy-files.node.ts'
import { syncDirectory } from '../../kernel/disk.node.ts'
import { undoCheckpoint, type CheckpointSummary } from '../../../preload/contract/checkpoints.ts'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import { recoverDisks } from '../../cluster-thread/disk-storage/stored-disks.node.ts'
import { markKeysCopied } from '../../cluster-thread/key-provenance.node.ts'
import { revisionFloorFile } from '../../cluster-thread/storage-layout.ts'
import { labNameProblem } from '../host/paths.ts'
import { bytesIn, copyTree, flushTree, movePathSync, privateFolders } from '../store/folders.ts'
import { NewerFormatError, readLabFile, writeLabFile, writePrivate, type LabFile } from '../store/lab-file.ts'
import { lastRestore, lastRestoreFile, trashCheckpoint, trashOf, trashState } from '../store/lab-trash.ts'
import { discarded, removePartialExport } from '../store/leftovers.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { checkRestorable, commitRestore, finishRestore, isLink, type SwapReason } from '../store/swap.ts'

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

/** Reads the `lab.json` of a checkpoint, or of a state in Recently deleted. Errors call it `subject`. */
export function readState(folder: string, subject: string): LabFile {
  const saved = readLabFile(folder)
  if (!saved) throw new LabUsageError(`${subject} is damaged: it has no lab.json`)
  return saved
}

/**
 * The checkpoints of one lab. To change them, the caller must hold the lab's lock. A change that deletes or replaces
 * something returns the id of its entry in Recently deleted.
 */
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
    const names = new Set([...(existsSync(this.#root) ? await readdir(this.#root) : []), undoCheckpoint])
    const found: CheckpointSummary[] = []
    for (const name of names) {
      const folder = labNameProblem(name) ? undefined : this.#find(name)
      const stats = folder === undefined ? undefined : await lstat(folder)
      if (stats?.isDirectory()) found.push({ name, savedAt: Math.round(stats.mtimeMs), bytes: bytesIn(folder!) })
    }
    return found.sort((a, b) => b.savedAt - a.savedAt)
  }

  /** The name of the checkpoint whose lab time is nearest to `time`. */
  async nearest(time: number): Promise<string | undefined> {
    const distance = ({ name, savedAt }: CheckpointSummary): number =>
      Math.abs((numberIn(this.#existing(name), clockFile) || savedAt) - time)
    return (await this.list()).sort((a, b) => distance(a) - distance(b))[0]?.name
  }

  async save(name: string, replace = false): Promise<string | undefined> {
    const target = this.#folder(name)
    if (name === undoCheckpoint) throw new LabUsageError(`the name "${name}" is reserved for undoing a restore`)
    if (existsSync(target) && !replace) throw new LabUsageError(`checkpoint "${name}" already exists`)
    return this.#staged(async (staging) => {
      await this.capture(staging)
      await flushTree(staging)
      this.#signal?.throwIfAborted()
      const undo = existsSync(target) ? trashCheckpoint(this.#lab, name) : undefined
      await renamePath(staging, target).catch(async (error: unknown) => {
        if (undo) await trashOf(this.#lab).takeBack(undo, (old) => movePathSync(old, target))
        throw error
      })
      await syncDirectory(this.#root)
      return undo
    })
  }

  async restore(name: string): Promise<string | undefined> {
    const subject = `checkpoint "${name}"`
    return this.#swapIn(this.#existing(name), subject, { before: `${subject} was restored`, isRestore: true })
  }

  /** Like `restore`, for a state in Recently deleted. The workspace stays unless the state has one. */
  replace(state: string): Promise<string | undefined> {
    return this.#swapIn(state, 'the entry', { before: 'an earlier state was brought back' })
  }

  /** Copies the cluster, without the workspace, into Recently deleted. `before` names the change that will follow. */
  keepCluster(before: string): Promise<string> {
    return this.#staged(async (staging) => {
      await this.#captureCluster(staging)
      await flushTree(staging)
      return trashState(this.#lab, staging, before)
    })
  }

  /** Moves a stopped lab's cluster into Recently deleted, and leaves its spec and workspace. */
  async removeCluster(spec: ClusterSpec, before: string): Promise<string | undefined> {
    return this.#staged(async (staging) => {
      if (!existsSync(join(this.#lab, 'disks'))) return undefined
      await mkdir(join(staging, 'disks'), privateFolders)
      writeLabFile(staging, { spec })
      return commitRestore(this.#lab, staging, { before }).undo
    })
  }

  /** Only with `permanently` does this free disk space, and it then works on a full disk. */
  async delete(name: string, permanently = false): Promise<string | undefined> {
    const aside = await this.#cleared(discarded)
    const folder = this.#existing(name)
    if (folder !== this.#folder(name)) {
      const { id } = lastRestore(this.#lab)!
      if (permanently) trashOf(this.#lab).erase(id)
      await removePath(join(this.#lab, lastRestoreFile))
      return undefined
    }
    if (!permanently) return trashCheckpoint(this.#lab, name)
    await renamePath(folder, aside)
    await removePath(aside)
    return undefined
  }

  /** Writes a checkpoint, or the present state with all checkpoints, to `file`. Returns the paths that were left out. */
  async export(file: string, name?: string): Promise<readonly string[]> {
    const { writeArchive } = await import('./archive.ts')
    const source = name === undefined ? undefined : this.#existing(name)
    return this.#staged(async (staging) => {
      await (source ? copyTree(source, staging) : this.capture(staging))
      writePrivate(join(staging, revisionFloorFile), String(numberIn(this.#lab, revisionFloorFile)))
      // What is in Recently deleted stays on this computer.
      const stored = source ? [] : (await this.list()).filter((each) => existsSync(this.#folder(each.name)))
      const folders = new Map(stored.map((each) => [each.name, this.#folder(each.name)]))
      markKeysCopied(this.#lab)
      return writeArchive(staging, file, this.#signal, folders)
    })
  }

  async #swapIn(source: string, subject: string, reason: SwapReason): Promise<string | undefined> {
    const saved = readState(source, subject)
    return this.#staged(async (staging) => {
      await copyTree(source, staging)
      // A reset may have removed the cluster of a crashed lab.
      await recoverDisks(join(staging, 'disks'))
      // The port stays, so that clients find the lab again.
      writeLabFile(staging, { ...saved, port: this.#labFile()?.port })
      await flushTree(staging)
      await checkRestorable(this.#lab)
      this.#signal?.throwIfAborted()
      let undo: string | undefined
      await this.#running.whileStopped(async () => {
        // After a crash, the latest clock may be in the redo log only.
        await recoverDisks(join(this.#lab, 'disks'))
        await mkdir(dirname(join(staging, clockFile)), privateFolders)
        const time = Math.max(numberIn(this.#lab, clockFile), numberIn(staging, clockFile))
        if (time > 0) writePrivate(join(staging, clockFile), String(time), true)
        const floor = numberIn(this.#lab, revisionFloorFile) + revisionBump
        writePrivate(join(this.#lab, revisionFloorFile), String(floor), true)
        const swapped = commitRestore(this.#lab, staging, reason)
        if (swapped.warning) throw new Error(swapped.warning)
        undo = swapped.undo
      })
      return undo
    })
  }

  /** Copies the cluster and the workspace into an empty folder. */
  async capture(to: string): Promise<void> {
    await this.#captureCluster(to)
    const workspace = join(this.#lab, 'workspace')
    if (existsSync(workspace) && !isLink(workspace)) await copyTree(workspace, join(to, 'workspace'))
  }

  async #captureCluster(to: string): Promise<void> {
    if (!readLabFile(this.#lab)) throw new LabUsageError('the lab has not started yet')
    const disks = join(this.#lab, 'disks')
    if (existsSync(disks)) await this.#running.copyDisks(disks, join(to, 'disks'))
    await copyFile(join(this.#lab, 'lab.json'), join(to, 'lab.json'))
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

  async #staged<T>(work: (staging: string) => Promise<T>): Promise<T> {
    const staging = await this.#cleared('.staging')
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

  #find(name: string): string | undefined {
    const folder = this.#folder(name)
    if (existsSync(folder)) return folder
    return name === undoCheckpoint ? lastRestore(this.#lab)?.content : undefined
  }

  #existing(name: string): string {
    const folder = this.#find(name)
    if (!folder) throw new LabUsageError(`checkpoint "${name}" does not exist`)
    return folder
  }
}

function numberIn(folder: string, file: string): number {
  const path = join(folder, file)
  return (existsSync(path) && Number(readFileSync(path, 'utf8'))) || 0
}
