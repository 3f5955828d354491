import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { checksumOf } from '../../../main/node/runtime/files/archive.ts'
import { bootedLab, type SimulatedLab } from './simulated-lab.ts'
import { UnflushedBacking } from './unflushed-backing.ts'

type Options = Parameters<typeof bootedLab>[0]

interface ReopenOptions {
  /** Marks the nodes' files as stored by an earlier release: 2 for Orrery 0.4, 3 for 0.6, 4 for 0.10, and 5 for 0.11. */
  readonly asVersion?: 2 | 3 | 4 | 5 | undefined
  /** The containers lose their power, as in a checkpoint. */
  readonly withoutSignals?: boolean
  /** How long the lab stays closed. */
  readonly closedMs?: number
  /** Takes the place of `bootedLab`. */
  readonly boot?: typeof bootedLab
}

/** A lab whose disks are in a temporary folder. */
export class StoredLab {
  lab!: SimulatedLab
  /** The disks' warnings, from every start. */
  readonly reports: string[] = []
  #folder = ''
  #options: Options

  async create(options: Options): Promise<void> {
    const folder = (this.#folder = mkdtempSync(join(tmpdir(), 'orrery-stored-')))
    const report = (message: string) => void this.reports.push(message)
    this.reports.length = 0
    this.#options = {
      ...options,
      backingOf: (name) => Object.assign(new UnflushedBacking(join(folder, name)), { report }),
    }
    this.lab = await bootedLab(this.#options)
  }

  async reopen({
    asVersion,
    withoutSignals,
    closedMs = 1_000,
    boot = bootedLab,
    ...changed
  }: Options & ReopenOptions = {}): Promise<void> {
    await (withoutSignals ? this.lab.cluster.stop() : this.lab.cluster.shutDown())
    const epoch = this.lab.cluster.kernel.now() + closedMs
    const disks = asVersion ? readdirSync(this.#folder) : []
    const archives = disks.flatMap((disk) => ['0', '1'].map((slot) => join(this.#folder, disk, 'files', slot)))
    for (const path of archives.filter((each) => existsSync(each))) {
      const bytes = readFileSync(path)
      bytes.write(`{"version":${asVersion}`, 4)
      bytes.writeUInt32BE(checksumOf(bytes.subarray(0, -4)), bytes.length - 4)
      writeFileSync(path, bytes)
    }
    this.lab = await boot({ ...(this.#options = { ...this.#options, ...changed }), epoch })
  }

  async remove(): Promise<void> {
    await this.lab.cluster.stop()
    rmSync(this.#folder, { recursive: true })
  }
}
