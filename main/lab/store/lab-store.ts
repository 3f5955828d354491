import { existsSync, readdirSync } from 'node:fs'
import { cp, mkdir, realpath, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { removePath, renamePath } from '../../kernel/busy-files.node.ts'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import { markKeysCopied } from '../../cluster-thread/key-provenance.node.ts'
import { readPortAccess, trustPort } from '../../cluster-thread/port-access-file.node.ts'
import { portKeysFile, recordingFolder, untrustedFile } from '../../cluster-thread/storage-layout.ts'
import { labNameProblem } from '../host/paths.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { movePathSync, privateFolders } from './folders.ts'
import { freeName } from './free-name.ts'
import { exerciseFiles, readLabFile, writeLabFile } from './lab-file.ts'
import { labIdFile, lastRestoreFile } from './lab-trash.ts'
import { lockHolder, lockLab } from './lock.ts'
import { Trash } from './trash.ts'

/** Files that point at a running cluster; in a copy they would point at the original. */
const endpointFiles = ['kubeconfig', 'console.json', 'etcd.json', 'control.json', recordingFolder]
/** Files that tell a lab from its copies. */
const identityFiles = [labIdFile, lastRestoreFile, portKeysFile]

/** The labs stored under a home folder. Every change holds the locks of the labs it touches. */
export class LabStore {
  readonly #home: string

  constructor(home: string) {
    this.#home = home
  }

  list(): LabSummary[] {
    const folder = join(this.#home, 'labs')
    if (!existsSync(folder)) return []
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => !entry.isFile() && !labNameProblem(entry.name))
      .map(({ name }) => this.#summary(name))
      .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  }

  /** Throws unless the lab exists and can be read. Undefined if it never started. */
  specOf(name: string): ClusterSpec | undefined {
    return readLabFile(this.folderOf(name))?.spec
  }

  /** Throws unless a new lab can have this name. */
  checkAvailable(name: string): void {
    if (existsSync(this.#folder(name))) throw new LabUsageError(`lab "${name}" already exists`)
  }

  /** Returns `wanted` or a numbered form of it. A lab that is about to be created has only its lock. */
  freeName(wanted: string): string {
    return freeName(wanted, (name) => existsSync(this.#folder(name)) || lockHolder(this.#home, name) !== undefined)
  }

  /** `workspace` is a folder whose files the lab starts with. */
  create(name: string, spec: ClusterSpec, workspace?: string): Promise<void> {
    return this.build(name, async (folder) => {
      writeLabFile(folder, { spec })
      if (workspace && existsSync(workspace))
        await cp(await realpath(workspace), join(folder, 'workspace'), { recursive: true, verbatimSymlinks: true })
    })
  }

  duplicate(name: string, to: string): Promise<void> {
    return this.#locked(name, () => {
      const source = this.folderOf(name)
      const file = readLabFile(source)
      // With the exercise's files, exercises from both labs would share an id, and so their students' results.
      const skipped = [...endpointFiles, ...identityFiles, ...Object.values(exerciseFiles)].map((name) =>
        join(source, name),
      )
      const filter = (path: string): boolean => !skipped.includes(path)
      return this.build(to, async (folder) => {
        markKeysCopied(source)
        await cp(source, folder, { recursive: true, verbatimSymlinks: true, filter })
        // The nodes' disks hold certificates from this CA, so the copy keeps it. It gets its own port.
        if (file) writeLabFile(folder, { spec: file.spec, picture: file.picture, ...(file.pki && { pki: file.pki }) })
      })
    })
  }

  rename(name: string, to: string): Promise<void> {
    return this.#locked(name, () => this.#reserved(to, () => renamePath(this.folderOf(name), this.#folder(to))))
  }

  /** Moves a lab into Recently deleted, and returns the entry's id. */
  delete(name: string): Promise<string> {
    const label = { kind: 'lab', title: `Lab "${name}"`, details: { lab: name } }
    return this.#locked(name, () => new Trash(this.#home).put(this.folderOf(name), label).id)
  }

  /** Makes a deleted lab's folder a lab again. */
  adopt(name: string, folder: string): Promise<void> {
    return this.#reserved(name, async () => {
      await mkdir(join(this.#home, 'labs'), privateFolders)
      movePathSync(folder, this.#folder(name))
    })
  }

  /** Deletes a lab for good. */
  erase(name: string): Promise<void> {
    return this.#locked(name, async () => {
      const folder = this.folderOf(name)
      const staging = await this.#staging(name)
      await renamePath(folder, staging)
      await removePath(staging)
    })
  }

  /** Applies saved permissions, and allows every credential at the port. Needs no lock: a running lab checks each time. */
  async trust(name: string): Promise<void> {
    const folder = this.folderOf(name)
    trustPort(folder)
    await rm(join(folder, untrustedFile), { force: true })
  }

  /** Creates a lab from what `fill` writes into an empty folder. */
  build(name: string, fill: (folder: string) => Promise<void> | void): Promise<void> {
    return this.#reserved(name, async () => {
      const staging = await this.#staging(name)
      try {
        await mkdir(staging, privateFolders)
        await fill(staging)
        await renamePath(staging, this.#folder(name))
      } finally {
        await removePath(staging)
      }
    })
  }

  /** Labs appear and disappear by a rename from or to this path, so a crash never leaves half a lab. */
  async #staging(name: string): Promise<string> {
    const path = join(this.#home, 'labs', `.${name}.staging`)
    await removePath(path)
    return path
  }

  async #reserved(name: string, change: () => Promise<void>): Promise<void> {
    // Checked before locking too: for a running lab, "already exists" is the more useful error.
    this.checkAvailable(name)
    await this.#locked(name, () => {
      this.checkAvailable(name)
      return change()
    })
  }

  async #locked<T>(name: string, change: () => Promise<T> | T): Promise<T> {
    const release = lockLab(this.#home, validName(name))
    try {
      return await change()
    } finally {
      release()
    }
  }

  #folder(name: string): string {
    return join(this.#home, 'labs', validName(name))
  }

  /** Throws unless the lab exists. */
  folderOf(name: string): string {
    const folder = this.#folder(name)
    if (!existsSync(folder)) throw new LabUsageError(`lab "${name}" does not exist`)
    return folder
  }

  #summary(name: string): LabSummary {
    const usedBy = lockHolder(this.#home, name)
    const untrusted = existsSync(join(this.#folder(name), untrustedFile))
    const trusted = readPortAccess(this.#folder(name)) === 'trusted'
    const base = {
      name,
      ...(untrusted && { untrusted }),
      ...(trusted && { trusted }),
      ...(usedBy !== undefined && { usedBy }),
    }
    try {
      const spec = this.specOf(name)
      if (!spec) return base
      const workers = spec.machines.filter(({ role }) => role === 'worker').map((machine) => machine.name)
      const cluster = {
        controlPlanes: spec.machines.length - workers.length,
        workers,
        runtimes: [...new Set(spec.machines.map((machine) => machine.containerRuntime))],
        cloud: spec.cloud !== undefined,
        dualStack: spec.podCidr.includes(','),
        ...(spec.example && { example: true }),
      }
      return { ...base, cluster }
    } catch (error) {
      return { ...base, error: (error as Error).message }
    }
  }
}

function validName(name: unknown): string {
  const problem = typeof name === 'string' ? labNameProblem(name) : 'a lab name is required'
  if (problem) throw new LabUsageError(problem)
  return name as string
}
