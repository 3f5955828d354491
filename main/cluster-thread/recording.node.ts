import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { getHeapStatistics } from 'node:v8'
import type { ExactMoment, Moment } from '../../preload/contract/moment.ts'
import type { ClusterOptions } from '../cluster/spec/cluster-options.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { WorkspaceFolder } from '../cluster/console/workspace-folder.node.ts'
import { digestObjects } from '../experiments/replay/content-digest.ts'
import { recordedWorkspace } from '../experiments/replay/recorded-workspace.node.ts'
import { Recorder } from '../experiments/replay/recorder.node.ts'
import type { ReplayPlan, ReplayRefusal, RunStart, TrailPlan, TrailRequest } from '../experiments/replay/recording.ts'
import { momentLabel } from '../experiments/replay/replay.ts'
import { MemoryDisks } from '../kernel/memory-disks.ts'
import { StartingDisks, type DiskStore } from '../experiments/replay/starting-disks.ts'
import { trailPosition } from '../experiments/replay/trail-position.ts'
import { WorkspaceHistory, type Stamp } from '../experiments/replay/workspace-history.node.ts'
import { clockDisk, clockPath } from './disk-storage/redo-log.node.ts'
import { withSavedFiles } from './storage.node.ts'
import type { ThreadOptions } from './thread.ts'

/** The recording of a thread's run, and the calls with which the lab branches from it. */
export class RunRecording {
  readonly workspace: WorkspaceHistory
  readonly clusterOptions: Pick<ClusterOptions, 'backingOf' | 'workspace'>
  readonly #start: RunStart
  readonly #store: DiskStore
  readonly #recorder: Recorder
  readonly #disks: StartingDisks
  #cluster!: Cluster
  #isLive = false

  constructor({ recording, workspace }: ThreadOptions, start: RunStart, store: DiskStore) {
    const recorder = (this.#recorder = new Recorder(recording.folder, recording.bytesMax))
    this.#start = start
    this.#store = store
    this.#disks = new StartingDisks(store, (records) => recorder.addDisk(records))
    this.workspace = new WorkspaceHistory(
      workspace,
      (record) => recorder.addWorkspaceRecord(record),
      () => this.#stamp(),
    )
    this.clusterOptions = {
      backingOf: this.#disks.backingOf,
      workspace: recordedWorkspace(
        new WorkspaceFolder(workspace),
        () => this.#cluster.kernel.readings,
        () => this.#history,
      ),
    }
  }

  /** Call before the cluster boots. */
  follow(cluster: Cluster): void {
    this.#cluster = cluster
    if (this.#recorder.isRecording) digestObjects(cluster.kernel)
    this.#recorder.follow(cluster.kernel)
  }

  /** From now on the host can change the workspace. */
  goLive(): void {
    this.#isLive = true
    // A command often uses a file that was saved just before it.
    this.#cluster.inputs.beforeInput = () => this.#history?.scanIfDue()
    this.#cluster.observer.poller.add(() => (this.#history?.scanIfDue(), false))
  }

  close(): void {
    this.#recorder.close()
  }

  withCalls<T extends { readonly calls: object }>(services: T): T {
    const { stories, lines } = this.#cluster.observer.log
    const calls = {
      'recording.now': () => this.#atPresent((moment) => moment),
      'recording.before': ({ rootIds }: { rootIds: number[] }) => stories.before(rootIds) ?? null,
      'recording.commands': () => lines.map(({ machine, title, before }) => ({ machine, text: title, before })),
      'recording.plan': (moment: Moment) => this.#atPresent(() => this.#plan(moment)),
      'recording.trail': (request: TrailRequest) => this.#trail(request),
      'recording.saveDisks': ({ to }: { to: string }) => withSavedFiles(this.#cluster, () => this.#saveDisks(to)),
    }
    return { ...services, calls: { ...services.calls, ...calls } }
  }

  get #history(): WorkspaceHistory | undefined {
    return this.#isLive && this.#recorder.isRecording ? this.workspace : undefined
  }

  #stamp(): Stamp {
    const { kernel, pacer } = this.#cluster
    // An idle kernel's clock stays at its last event, which may be long before the change.
    const time = kernel.isRunning ? kernel.now() : Math.min(pacer.target(), kernel.nextTime() ?? kernel.now())
    return { events: kernel.executed, time: Math.max(time, kernel.now()) }
  }

  /** Enters a no-op input, which orders the present relative to the inputs around it. */
  #atPresent<T>(use: (moment: ExactMoment) => T): Promise<T> {
    const { inputs, kernel } = this.#cluster
    this.#history?.scan()
    return inputs.call(momentLabel, {}, () => use({ time: kernel.now(), events: kernel.executed - 1 }))
  }

  #plan(moment: Moment): ReplayPlan | ReplayRefusal {
    this.#disks.recordUnopened()
    const found = this.#recorder.plan(moment, this.#start.epoch)
    const { speed } = this.#cluster.timeState()
    return 'refusal' in found ? found : { ...found, start: this.#start, moment, speed }
  }

  #trail({ after, branchedAt, memoryMiBMax }: TrailRequest): TrailPlan | 'too-large' | null {
    const { kernel, observer } = this.#cluster
    const time = trailPosition({
      epoch: this.#start.epoch,
      now: kernel.now(),
      branchedAt,
      lines: observer.log.lines.map(({ startedAt }) => startedAt).reverse(),
      changes: observer.log.marks.map(({ time }) => time),
    })
    if (time === undefined || time <= after || !this.#recorder.isRecording) return null
    const heap = getHeapStatistics()
    const memoryMiB = Math.ceil((heap.total_heap_size + heap.external_memory) / 2 ** 20)
    if (memoryMiB > memoryMiBMax) return 'too-large'
    const plan = this.#plan({ time })
    return 'refusal' in plan ? null : { plan, memoryMiB }
  }

  #saveDisks(to: string): { revisionFloor?: number } {
    const store = this.#store
    if (!(store instanceof MemoryDisks)) throw new Error('this lab is not a branch')
    for (const name of store.names()) {
      for (const [path, bytes] of store.backingOf(name).load()) {
        const file = join(to, name, path)
        if (`${name}/${path}`.split(/[\\/]/).includes('..')) throw new Error(`path ${path} leaves the disk's directory`)
        mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
        writeFileSync(file, bytes, { mode: 0o600 })
      }
    }
    mkdirSync(join(to, clockDisk), { recursive: true, mode: 0o700 })
    writeFileSync(join(to, clockDisk, clockPath), `${Math.ceil(this.#cluster.kernel.now())}\n`, {
      mode: 0o600,
      flush: true,
    })
    return { revisionFloor: this.#start.revisionFloor }
  }
}
