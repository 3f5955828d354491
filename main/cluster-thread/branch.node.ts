import type { BranchProgress, ExactMoment } from '../../preload/contract/moment.ts'
import type { HostReading } from '../kernel/host-readings.ts'
import type { RecordedInput } from '../kernel/input-log.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { StoredDisks } from './disk-storage/stored-disks.node.ts'
import type { PublishPort } from '../node-commands/clients/listening.ts'
import { RecordReader } from '../experiments/replay/record-file.node.ts'
import type { ReplayRefusal } from '../experiments/replay/recording.ts'
import type { InputHandlers } from '../experiments/replay/replay.ts'
import { MemoryDisks, type DiskRecord } from '../kernel/memory-disks.ts'
import { VerifiedReplay } from '../experiments/replay/verified-replay.ts'
import type { WorkspaceHistory, WorkspaceRecord } from '../experiments/replay/workspace-history.node.ts'
import type { FromThread, ReplayTarget } from './thread.ts'

const progressPeriodMs = 100

interface ReplayLink {
  readonly tell: (message: FromThread) => void
  readonly isCancelled: () => boolean
  /** Resolves with undefined if the thread is told to stop. */
  readonly nextTarget: () => Promise<ReplayTarget | undefined>
}

/** Starts a branch by replaying another thread's run up to a moment. */
export class BranchStart {
  readonly disks: MemoryDisks
  #target: ReplayTarget
  readonly #inputs: RecordReader<RecordedInput>
  readonly #readings: RecordReader<HostReading>
  readonly #digests: RecordReader<Uint16Array>
  readonly #workspace: RecordReader<WorkspaceRecord>
  /** Opens the host ports of listeners that outlive the replay. Undefined once the branch is live. */
  #unpublished: Set<() => void> | undefined = new Set()

  constructor(target: ReplayTarget) {
    this.#target = target
    const { files } = target.plan
    this.#inputs = new RecordReader(files.inputs)
    this.#readings = new RecordReader(files.readings)
    this.#digests = new RecordReader(files.digests)
    this.#workspace = new RecordReader(files.workspace)
    const disks = new RecordReader<DiskRecord>(files.disks)
    this.disks = new MemoryDisks(disks)
    disks.close()
  }

  /** The wall time at which the user asked for the branch. */
  get launchedAt(): number | undefined {
    return this.#target.live?.launchedAt
  }

  /** Known once the replay has ended. A replay itself reaches nothing outside. */
  get isSealed(): boolean {
    return this.#target.live?.isSealed === true
  }

  /** For a branch that is stored. It then replays on those disks, so it can be opened again like any stored lab. */
  copyDisksTo(stored: StoredDisks): Promise<void> {
    for (const name of this.disks.names()) {
      const backing = stored.backingOf(name)
      for (const [path, bytes] of this.disks.backingOf(name).load()) backing.write?.(path, bytes)
    }
    return stored.settle()
  }

  /** Defers publishing until the branch is live, so that a replay opens no port on the host. */
  deferring(publish: PublishPort): PublishPort {
    return (machine, to) => {
      if (!this.#unpublished) return publish(machine, to)
      let published: ReturnType<PublishPort> | undefined
      const open = (): void => void (published = publish(machine, to))
      this.#unpublished.add(open)
      return { port: Promise.resolve(0), close: () => void (this.#unpublished?.delete(open) ?? published?.close()) }
    }
  }

  async replay(
    cluster: Cluster,
    boot: () => void,
    workspace: WorkspaceHistory,
    link: ReplayLink,
    handlers?: InputHandlers,
  ): Promise<ExactMoment | ReplayRefusal> {
    const replay = new VerifiedReplay(
      cluster,
      {
        inputs: this.#inputs,
        readings: this.#readings,
        digests: this.#digests,
      },
      handlers,
    )
    boot()
    const reached = await this.#runToLastTarget(replay, link)
    if (!('refusal' in reached)) {
      const lacking = workspace.restore(this.#workspaceUntil(reached))
      const message = `The branch's workspace is incomplete: ${lacking} and maybe other files could not be copied.`
      if (lacking) link.tell({ type: 'warning', message })
      await replay.disconnectClients(reached)
    }
    for (const reader of [this.#inputs, this.#readings, this.#digests, this.#workspace]) reader.close()
    return reached
  }

  /**
   * Starts the clock, and performs the downloads, webhook calls and port publications that were pending at the branch
   * point.
   */
  goLive({ pacer, network, outsideCalls }: Cluster): void {
    const { speed, paused } = this.#target.live!
    pacer.setSpeed(speed === 0 ? Infinity : speed)
    if (paused) pacer.startPaused()
    else pacer.resume()
    network.downloads.useLive()
    outsideCalls.useLive()
    for (const open of this.#unpublished ?? []) open()
    this.#unpublished = undefined
  }

  async #runToLastTarget(replay: VerifiedReplay, link: ReplayLink): Promise<ExactMoment | ReplayRefusal> {
    let toldAt = -Infinity
    const onProgress = (progress: BranchProgress): boolean => {
      if (performance.now() - toldAt >= progressPeriodMs) {
        link.tell({ type: 'replaying', progress })
        toldAt = performance.now()
      }
      return !link.isCancelled()
    }
    for (;;) {
      const { plan, live } = this.#target
      const reached = await replay.runTo(plan.moment, plan.eventsMax, onProgress)
      if (live || 'refusal' in reached) return reached
      link.tell({ type: 'replaying', progress: { fraction: 1, time: reached.time } })
      const next = await link.nextTarget()
      if (!next) return { refusal: 'cancelled', message: 'the branch was cancelled' }
      this.#target = next
      const { files } = next.plan
      this.#inputs.extend(files.inputs)
      this.#readings.extend(files.readings)
      this.#digests.extend(files.digests)
      this.#workspace.extend(files.workspace)
    }
  }

  *#workspaceUntil({ events, time }: ExactMoment): Iterable<WorkspaceRecord> {
    const isExact = 'events' in this.#target.plan.moment
    for (const record of this.#workspace) {
      if (record.events > events || (!isExact && record.time > time)) return
      yield record
    }
  }
}
