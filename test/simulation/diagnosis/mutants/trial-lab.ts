import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster } from '../../../../main/cluster/cluster.ts'
import { imageCatalogue } from '../../../../main/cluster/spec/image-catalogue.ts'
import { standardSpec } from '../../../../main/cluster/spec/spec.ts'
import { ConsoleSessions } from '../../../../main/cluster/console/console-sessions.ts'
import { commandRunner, type CommandResult, type RunCommand } from '../../../../main/cluster/console/run-command.ts'
import { createPki } from '../../../../main/control-plane/apiserver/pki/pki.node.ts'
import { es256Tokens, generateTokenKey } from '../../../../main/control-plane/apiserver/pki/tokens.node.ts'
import { nodeHost } from '../../../../main/kernel/host.node.ts'
import { epoch } from '../../support/simulated-lab.ts'
import { UnflushedBacking } from '../../support/unflushed-backing.ts'

const pki = createPki({ now: epoch })
const tokenKey = generateTokenKey()
const roomy = { cpuMillis: 64_000, memoryBytes: 256 * 1024 ** 3 }

/** A lab with room for many applications. Unlike `bootedLab`, it spends no time on a digest of its trace. */
export class TrialLab {
  cluster: Cluster
  #run: RunCommand
  readonly #seed: number
  readonly #workers: number
  readonly #folder: string | undefined

  /** Only a stored lab can restart. */
  constructor(seed: number, isStored: boolean, workers = 2) {
    this.#workers = workers
    this.#seed = seed
    this.#folder = isStored ? mkdtempSync(join(tmpdir(), 'orrery-mutants-')) : undefined
    this.cluster = this.#create(epoch)
    this.#run = commandRunner(this.cluster, new ConsoleSessions(this.cluster))
  }

  #create(startTime: number): Cluster {
    const spec = standardSpec('mutants', this.#seed, this.#workers)
    const folder = this.#folder
    return new Cluster({
      spec: { ...spec, machines: spec.machines.map((machine) => ({ ...machine, ...roomy })) },
      host: nodeHost,
      epoch: startTime,
      tokens: es256Tokens(tokenKey),
      caCertificate: pki.ca.certificate,
      keyPairs: pki,
      images: imageCatalogue,
      unknownImages: 'fail',
      freeze: false,
      ...(folder && { backingOf: (name: string) => new UnflushedBacking(join(folder, name)) }),
    })
  }

  async boot(): Promise<void> {
    this.cluster.boot()
    await this.cluster.kernel.settle(this.cluster.ready)
  }

  async restart(): Promise<void> {
    await this.reopen()
    await this.cluster.kernel.settle(this.cluster.ready)
  }

  /** Does not wait for the cluster, which may never become ready. */
  async reopen(): Promise<void> {
    const startTime = this.now() + 1_000
    await this.cluster.stop()
    this.cluster = this.#create(startTime)
    this.#run = commandRunner(this.cluster, new ConsoleSessions(this.cluster))
    this.cluster.boot()
  }

  async close(): Promise<void> {
    await this.cluster.stop()
    if (this.#folder) rmSync(this.#folder, { recursive: true })
  }

  now(): number {
    return this.cluster.kernel.now()
  }

  async wait(delayMs: number): Promise<void> {
    await this.cluster.kernel.runFor(delayMs)
  }

  /** Runs the clock until the action, which may run commands, has ended for every item. */
  each<T, R>(items: readonly T[], action: (item: T) => Promise<R>): Promise<R[]> {
    return this.cluster.kernel.settle(Promise.all(items.map(action)), 3_600_000)
  }

  /** Runs a script as the administrator, in the control plane's shell. */
  shell(script: string): Promise<CommandResult> {
    return this.#run({ machine: '', argv: ['bash', '-ec', script], fast: false })
  }

  /** Like `shell`, but as at a prompt, where a line that fails does not stop the next. */
  paste(script: string): Promise<CommandResult> {
    return this.#run({ machine: '', argv: ['bash', '-c', script], fast: false })
  }

  async must(script: string): Promise<void> {
    const { exitCode, output } = await this.shell(script)
    if (exitCode !== 0) throw new Error(`${script.slice(0, 200)}\n${output}`)
  }
}
