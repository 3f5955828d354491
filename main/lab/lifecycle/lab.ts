import { removePath, removePathSync } from '../../kernel/busy-files.node.ts'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, resolve as resolvePath } from 'node:path'
import type { Worker } from 'node:worker_threads'
import type { ConsoleBridge } from '../../cluster/console/console-services.ts'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import { versionOfSpec } from '../../cluster/spec/version-spec.ts'
import { trustPort } from '../../cluster-thread/port-access-file.node.ts'
import { recordingFolder, untrustedFile } from '../../cluster-thread/storage-layout.ts'
import type { FromThread, RehearsalStart, ReplayTarget, ThreadOptions, ToThread } from '../../cluster-thread/thread.ts'
import { bridgeOver, type Bridge } from '../../../preload/contract/bridge.ts'
import type { FramePort, LabFrame, PortState, WindowFrame } from '../../../preload/contract/frames.ts'
import type { LabState } from '../../../preload/contract/lab.ts'
import type { BranchProgress, ExactMoment } from '../../../preload/contract/moment.ts'
import { missingOn } from '../../../preload/contract/hosts.ts'
import { BranchError } from '../errors/branch-error.ts'
import { explainDiskFull } from '../errors/disk-full.ts'
import { promoteThread, sendReplayTarget, startThread } from './cluster-thread.ts'
import { installExample } from './install-example.ts'
import { expectedHeapMiB } from './heap-budget.ts'
import { DownloadGate, type DownloadFlags } from '../downloads/gate.ts'
import { serveDownloads } from '../downloads/thread-link.ts'
import { mergeKubeconfigFile } from './kubeconfig-file.ts'
import { readLabFile, writeLabFile, writePrivate } from '../store/lab-file.ts'
import { lockLab } from '../store/lock.ts'
import { prepareFolder } from '../store/prepare-folder.ts'
import { addSamples, declineSamples } from '../store/samples.ts'
import { removeLeftovers } from '../store/leftovers.ts'
import { createTemporaryFolder, removeAbandonedFolders, removeTemporaryFolder } from '../store/temporary-folder.ts'
import { settingsPathIn } from '../store/settings-file.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { fileWarnings, watchEditableFiles, type EditableFiles } from './file-warnings.ts'
import { Watchdog } from './watchdog.ts'
import { initCommand } from '../specs/templates.ts'

export { LabUsageError }

/** A stop saves every volume, which takes a while if they are large. */
const stopTimeoutMs = 30_000
const unresponsiveStopTimeoutMs = 5_000

const warningsMax = 5

/** The stored labs that have a thread, each with its `stoppedFlag`. */
const runningLabs = new Map<Lab, Int32Array>()

export interface LabOptions {
  readonly name: string
  readonly spec: ClusterSpec
  /** Folder of all labs and settings. */
  readonly home: string
  /** The product's own folder (resources/, out/). */
  readonly product: string
  readonly ephemeral: boolean
  /** Stores an ephemeral lab in this folder, which is its creator's to remove. It stays out of the list of labs. */
  readonly keptIn?: string
  readonly port: number
  readonly speed: number
  readonly safe?: boolean
  /** Default `ask`. */
  readonly unknownImages?: ThreadOptions['unknownImages']
  readonly kubeconfigPath?: string
  /** `temporaryCache`: the cache is in the lab's own folder, not shared under `home`. */
  readonly downloads?: DownloadFlags & { readonly temporaryCache?: boolean }
  /** Holds a lesson or an exam task, whose tokens and keys are public. */
  readonly lesson?: boolean
  /** Runs a lesson from a folder, which is trusted as little as an imported lab. */
  readonly untrustedLesson?: boolean
  /** Holds a rehearsal's replay or a branch of one, which is untrusted too. */
  readonly replay?: boolean
  /** Holds an exam task: its workspace gets no samples, and its terminals start on the jump host. */
  readonly exam?: boolean
  /** No window will show it or its branches, so they keep no history. */
  readonly headless?: boolean
  /** `--trust`: an ephemeral lab's port accepts every credential that its cluster does. */
  readonly trustsPort?: boolean
  /** `--allow-assistant`. */
  readonly allowsAssistant?: boolean
  readonly host: LabState['host']
  readonly launchedAt: number
  /** Lowers the limit of the run's recording, for tests and benchmarks. 0 records nothing. */
  readonly recordingBytesMax?: number
}

interface BranchSource extends ReplayTarget {
  /** The original's name. */
  readonly lab: string
  /** For a trailing replay: the memory that it needs, and gives up when another cluster does. */
  readonly spareMiB?: number
  readonly onProgress?: (progress: BranchProgress) => void
}

/** How a lab reaches its first moment by running at full speed. */
interface FastForward extends Pick<BranchSource, 'lab' | 'onProgress' | 'spareMiB'> {
  readonly start: Pick<ThreadOptions, 'branch' | 'rehearsal'>
}

/** One cluster and its files: starts it in a thread of its own, keeps what has to outlive it, tells how it is. */
export class Lab {
  readonly options: LabOptions
  readonly folder: string
  readonly kubeconfigPath: string
  readonly gate: DownloadGate
  /** Whether the next start leaves workloads stopped. */
  safe: boolean
  readonly #listeners = new Set<(state: LabState) => void>()
  #state: LabState
  #worker: Worker | undefined
  #bridge: Bridge | undefined
  #stopping: Promise<void> | undefined
  #terminated: Promise<unknown> | undefined
  #fileWarnings: readonly string[] = []
  #unwatchFiles: (() => void) | undefined
  #unlock: (() => void) | undefined
  #error: Error | undefined
  #origin: Lab['origin']
  #blocksBridge = false
  #isSpare = false

  constructor(options: LabOptions) {
    this.options = options
    this.safe = options.safe ?? false
    this.folder =
      options.keptIn ??
      (options.ephemeral ? createTemporaryFolder('orrery-') : join(options.home, 'labs', options.name))
    this.kubeconfigPath = options.kubeconfigPath ?? this.ownKubeconfigPath
    const isCacheTemporary = options.ephemeral && options.downloads?.temporaryCache
    this.gate = new DownloadGate({
      ...options.downloads,
      isUnavailable: missingOn(options.host, 'downloads') !== undefined,
      cacheFolder: join(isCacheTemporary ? this.folder : options.home, 'cache', 'downloads'),
      settingsPath: settingsPathIn(options.home),
      warn: (message) => this.warn(message),
      isUntrusted: () =>
        options.untrustedLesson === true || options.replay === true || existsSync(join(this.folder, untrustedFile)),
    })
    this.#state = {
      name: options.name,
      phase: 'starting',
      version: versionOf(options.product),
      kubernetesVersion: versionOfSpec(options.spec),
      host: options.host,
      platform: process.platform,
      server: '',
      kubeconfigPath: this.kubeconfigPath,
      nodes: options.spec.machines.map((machine) => machine.name),
      seed: options.spec.seed,
      ephemeral: options.ephemeral,
    }
  }

  get state(): LabState {
    return this.#state
  }

  /** Whether its thread hangs or has failed, so that a restart should keep what it has stored. */
  get needsRecovery(): boolean {
    return this.#isStored && (this.#state.unresponsive === true || this.#state.phase === 'failed')
  }

  /** Why the phase is `failed`. */
  get error(): Error | undefined {
    return this.#error
  }

  /** Where a running branch split off, or a replay paused. Undefined for any other lab. */
  get origin(): { readonly lab: string; readonly moment: ExactMoment } | undefined {
    return this.#worker && this.#origin
  }

  /** The stored spec; `options.spec` applies to a new lab only. */
  get spec(): ClusterSpec {
    return readLabFile(this.folder)?.spec ?? this.options.spec
  }

  /** Folder in which terminals start; the sample manifests are there. */
  get workspace(): string {
    return join(this.folder, 'workspace')
  }

  /** Where the terminal's systemctl, journalctl and ssh find the machines. */
  get consolePath(): string {
    return join(this.folder, 'console.json')
  }

  /** A kubeconfig that holds this lab only; `kubeconfigPath` may hold the user's other clusters too. */
  get ownKubeconfigPath(): string {
    return join(this.folder, 'kubeconfig')
  }

  /** Where etcdctl finds the cluster's etcd. */
  get etcdPath(): string {
    return join(this.folder, 'etcd.json')
  }

  /** The thread's services, for windows. Undefined while there is no thread. */
  get bridge(): Bridge | undefined {
    return this.#bridge
  }

  /** Why the thread's services do not answer: they wait for a disk that refuses writes. */
  get bridgeBlocked(): string | undefined {
    return this.#blocksBridge ? this.#state.blocked : undefined
  }

  onChange(listener: (state: LabState) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Takes the lab's lock until `release` or `dispose`. Throws LabUsageError if another process has it. */
  acquire(): void {
    const { home, name, ephemeral, keptIn } = this.options
    if (!this.#unlock) removeLeftovers(home)
    if (keptIn) this.#unlock ??= this.#inFolder(() => lockLab(dirname(keptIn), basename(keptIn)))
    else if (!ephemeral) this.#unlock ??= this.#inFolder(() => lockLab(home, name))
  }

  /** Releases the lock of a stopped lab. */
  release(): void {
    this.#unlock?.()
    this.#unlock = undefined
    this.#unwatchFiles?.()
  }

  /** Starts the cluster. Resolves when it is ready or degraded; rejects with LabUsageError or what broke. */
  start(launchedAt = this.#state.phase === 'starting' ? this.options.launchedAt : Date.now()): Promise<LabState> {
    if (this.origin) return Promise.resolve(this.#state)
    this.#error = this.#origin = undefined
    this.#state = { ...this.#state, warnings: undefined, crashed: undefined }
    this.#fileWarnings = []
    try {
      this.#prepareFolder()
      return this.#startThread(launchedAt, true)
    } catch (error) {
      return Promise.reject(this.#failed(error as Error))
    }
  }

  /** Locks and stores a new lab without starting it. Throws LabUsageError if its folder cannot be used. */
  create(): void {
    this.#prepareFolder()
    if (!readLabFile(this.folder)) this.#inFolder(() => writeLabFile(this.folder, { spec: this.options.spec }))
  }

  #prepareFolder(): void {
    removeAbandonedFolders()
    this.acquire()
    const warning = this.#inFolder(() => prepareFolder(this.folder))
    if (warning) this.warn(warning)
    if (this.options.trustsPort) this.#inFolder(() => trustPort(this.folder))
    if (this.options.exam) this.#inFolder(() => mkdirSync(this.workspace, { recursive: true }))
    else this.#inFolder(() => addSamples(this.folder, this.options.product))
  }

  /** A spare cluster is stopped when another one needs its memory. Only a lab that has not started can become one. */
  setSpare(isSpare: boolean): void {
    this.#isSpare = isSpare
    if (!isSpare && this.#worker) promoteThread(this.#worker)
  }

  /** Starts a new ephemeral lab by replaying another's run. Rejects with BranchError if that is not reproduced. */
  startAsBranch({ lab, onProgress, spareMiB, ...branch }: BranchSource): Promise<LabState> {
    if (this.#isStored) {
      this.acquire()
      this.#inFolder(() => prepareFolder(this.folder))
      // The workspace comes from the recording.
      this.#inFolder(() => declineSamples(this.folder, this.options.product))
    }
    return this.#startThread(this.options.launchedAt, false, { lab, onProgress, spareMiB, start: { branch } })
  }

  /** Moves a trailing replay on. With `live`, its `startAsBranch` then resolves. */
  continueReplay(target: ReplayTarget): void {
    if (this.#worker) sendReplayTarget(this.#worker, target)
  }

  /** Starts a new ephemeral lab with a rehearsal's run. Resolves when it has paused. */
  startAsReplay(rehearsal: RehearsalStart, onProgress?: BranchSource['onProgress']): Promise<LabState> {
    mkdirSync(this.workspace, { recursive: true })
    return this.#startThread(this.options.launchedAt, false, {
      lab: this.#state.name,
      onProgress,
      start: { rehearsal },
    })
  }

  #startThread(launchedAt: number, reusePort: boolean, branch?: FastForward): Promise<LabState> {
    this.#watchFiles()
    const kept = readLabFile(this.folder)
    const spec = kept?.spec ?? this.options.spec
    const options: ThreadOptions = {
      spec,
      safe: this.safe,
      unknownImages: this.options.unknownImages ?? 'ask',
      untrustedLesson: this.options.untrustedLesson,
      isLoopbackOpen: this.gate.isLoopbackOpen(),
      exam: this.options.exam,
      headless: this.options.headless,
      isLesson: this.options.lesson,
      home: this.options.home,
      continuesTime: this.options.keptIn !== undefined,
      isReplay: this.options.replay,
      port: this.options.port !== 0 || !reusePort ? this.options.port : (kept?.port ?? 0),
      speed: this.options.speed,
      launchedAt,
      stoppedFlag: new Int32Array(new (globalThis.SharedArrayBuffer ?? ArrayBuffer)(4)),
      folder: this.folder,
      workspace: this.workspace,
      recording: { folder: join(this.folder, recordingFolder), bytesMax: this.options.recordingBytesMax },
      ...branch?.start,
      ...(this.#isStored ? { disks: join(this.folder, 'disks') } : {}),
      ...(kept?.pki ? { pki: kept.pki } : {}),
    }
    this.#update({
      phase: 'starting',
      server: '',
      nodes: spec.machines.map((machine) => machine.name),
      initCommand: initCommand(spec),
      example: spec.example,
      seed: spec.seed,
      kubernetesVersion: versionOfSpec(spec),
      safe: this.safe,
      progress: undefined,
      cause: undefined,
      causeProcessId: undefined,
      blocked: undefined,
      failure: undefined,
      startupMs: undefined,
    })
    // The last run's ports are gone, and the new ones open only after the ready line.
    removePathSync(this.etcdPath)
    removePathSync(options.recording.folder)
    const { product, host, ephemeral } = this.options
    const spareMiB = this.#isSpare ? expectedHeapMiB(spec) : branch?.spareMiB
    const worker = startThread(product, host, !ephemeral, options, spareMiB)
    this.#worker = worker
    if (this.#isStored) runningLabs.set(this, options.stoppedFlag)
    worker.on('exit', () => runningLabs.get(this) === options.stoppedFlag && runningLabs.delete(this))
    this.#bridge = bridgeOver(portOf(worker))
    serveDownloads(worker, this.gate)
    return new Promise((resolve, reject) => {
      const isActive = (): boolean => this.#worker === worker && !this.#stopping
      const fail = (error: Error): void => {
        if (!isActive()) return
        this.#worker = undefined
        this.#bridge = undefined
        this.#terminated = worker.terminate()
        reject(this.#failed(error, this.#state.server !== '' && !(error instanceof LabUsageError)))
      }
      const watchdog = new Watchdog({
        // Loading a large lab blocks its thread for a while.
        onUnresponsive: (unresponsive) => isActive() && this.#state.server && this.#update({ unresponsive }),
        onHung: fail,
      })
      worker.on('exit', () => watchdog.stop())
      const becomeReady = (startupMs: number): void => {
        if (!isActive()) return
        this.#update({ phase: 'ready', startupMs, progress: undefined, cause: undefined, causeProcessId: undefined })
        if (!branch) resolve(this.#state)
      }
      const receive = (message: FromThread): void => {
        if (message.type === 'heartbeat') watchdog.heartbeat()
        else if (message.type === 'warning') this.warn(message.message)
        else if (message.type === 'blocked') {
          this.#blocksBridge = message.output === 'all'
          this.#update({ blocked: message.message })
        } else if (message.type === 'replaying') branch?.onProgress?.(message.progress)
        else if (message.type === 'branch-refused') fail(new BranchError(message.refusal, message.message))
        else if (message.type === 'branched' && branch) {
          this.#origin = { lab: branch.lab, moment: message.moment }
          resolve(this.#state)
        } else if (message.type === 'progress' && isActive()) {
          // A crash-looping component runs now and then, which is no recovery.
          const { progress, cause = progress === this.#state.progress ? this.#state.cause : undefined } = message
          const { causeProcessId } = cause && !message.cause ? this.#state : message
          this.#update({ phase: cause ? 'degraded' : 'starting', progress, cause, causeProcessId })
          if (cause && !branch) resolve(this.#state)
        } else if (message.type === 'listening') {
          watchdog.heartbeat()
          const picture = readLabFile(this.folder)?.picture
          const { access, pki } = message
          writeLabFile(this.folder, { spec, pki, port: access?.port, picture })
          if (access) {
            this.#writeKubeconfig(access.kubeconfig)
            writePrivate(this.consolePath, JSON.stringify(access.console))
          }
          const server = access ? `https://127.0.0.1:${access.port}` : 'https://kubernetes.default.svc'
          this.#update({ server, restarted: message.isRestart })
        } else if (message.type === 'etcd') writePrivate(this.etcdPath, JSON.stringify(message.access))
        else if (message.type === 'ready' && isActive()) {
          // A branch replays its original's installation.
          if (!spec.example || branch || this.safe) becomeReady(message.startupMs)
          else void this.#installExample(isActive).then(() => becomeReady(Date.now() - launchedAt))
        } else if (message.type === 'failed' && isActive()) {
          // The remembered port is taken. Without `locking`, an older release may be running this very lab on it.
          if (message.usage && options.port !== this.options.port && kept?.locking) {
            void worker.terminate()
            resolve(this.#startThread(launchedAt, false))
          } else fail(message.usage ? new LabUsageError(message.message) : new Error(message.message))
        }
      }
      worker.on('message', (message: FromThread) => {
        try {
          if (this.#worker === worker) receive(message)
        } catch (error) {
          fail(new LabUsageError((error as Error).message))
        }
      })
      worker.on('error', (error: NodeJS.ErrnoException) => {
        const outOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY'
        fail(outOfMemory ? new Error('the cluster ran out of memory; use fewer nodes or pods') : error)
      })
      worker.on('exit', (code) => fail(new Error(`the cluster's thread ended (code ${code})`)))
    })
  }

  /** A failure leaves a working cluster, so it is only a warning. */
  async #installExample(isActive: () => boolean): Promise<void> {
    const bridge = this.#bridge as unknown as ConsoleBridge
    this.#update({ progress: 'installing the shop' })
    try {
      await installExample((command) => bridge.call('console.run', command), this.workspace, this.options.product)
    } catch (error) {
      if (isActive()) this.warn(`shop/install.sh failed, and runs again at the next start: ${(error as Error).message}`)
    }
  }

  /** Stops the cluster in order: containers save their data, and every acknowledged write is on disk. */
  stop(): Promise<void> {
    return this.#stopWithin(this.#state.unresponsive || !this.#isStored ? unresponsiveStopTimeoutMs : stopTimeoutMs)
  }

  /** Stops every stored lab, and blocks until they are on disk: for a process that ends before its next event. */
  static stopAllSync(limitMs: number): void {
    const deadline = performance.now() + limitMs
    const labs = [...runningLabs]
    for (const [lab] of labs) void lab.#stopWithin(limitMs)
    for (const [, stoppedFlag] of labs) Atomics.wait(stoppedFlag, 0, 0, Math.max(0, deadline - performance.now()))
  }

  async #stopWithin(timeoutMs: number): Promise<void> {
    const worker = this.#worker
    if (!worker) return void (await (this.#stopping ?? this.#terminated))
    this.#stopping ??= (async () => {
      this.#update({ phase: 'stopping', unresponsive: false })
      const stopped = new Promise<'timeout' | void>((resolve) => {
        // A thread that fails before it listens never reads the request, as when a replay's recording is gone.
        worker.on('message', ({ type }: FromThread) => {
          if (type === 'stopped' || (type === 'failed' && !this.#state.server)) resolve()
        })
        worker.on('exit', () => resolve())
        setTimeout(() => resolve('timeout'), timeoutMs).unref()
      })
      // The rest of the time is for writing the volumes.
      worker.postMessage({ type: 'stop', containersLimitMs: timeoutMs / 3 } satisfies ToThread)
      if (await stopped) this.warn('the cluster did not stop in time; recent changes to files and volumes may be lost')
      this.#worker = undefined
      this.#bridge = undefined
      await worker.terminate()
      // The next start tries again.
      await removePath(join(this.folder, recordingFolder)).catch(() => {})
      this.#update({ phase: 'stopped', server: '', blocked: undefined })
      this.#stopping = undefined
    })()
    await this.#stopping
  }

  /** Erases a stopped lab's disks, certificates and port. Its spec and workspace stay. */
  erase(): void {
    this.acquire()
    const spec = { ...this.spec, name: this.options.name }
    removePathSync(join(this.folder, 'disks'))
    writeLabFile(this.folder, { spec })
  }

  /** Changes a stopped lab's machines, and erases the disks of those that were removed. */
  setSpec(spec: ClusterSpec): void {
    this.acquire()
    const remaining = new Set(spec.machines.map(({ name }) => name))
    for (const { name } of this.spec.machines) {
      if (!remaining.has(name)) removePathSync(join(this.folder, 'disks', name))
    }
    writeLabFile(this.folder, { ...readLabFile(this.folder), spec })
  }

  /** Stops, releases the lock, and removes an ephemeral lab's files. */
  async dispose(): Promise<void> {
    await this.stop()
    this.release()
    if (!this.#isStored) removeTemporaryFolder(this.folder)
  }

  /** Shows a problem that does not stop the lab, once. */
  warn(message: string): void {
    // The message may be that a damaged file was replaced.
    this.#checkFiles()
    const { warnings = [] } = this.#state
    if (!warnings.includes(message)) this.#update({ warnings: [...warnings, message].slice(-warningsMax) })
  }

  #watchFiles(): void {
    const files = this.#editableFiles
    this.#unwatchFiles?.()
    this.#unwatchFiles = files && watchEditableFiles(files, () => this.#checkFiles())
    this.#checkFiles()
  }

  /** A warning about a damaged file is shown for as long as it is true. */
  #checkFiles(): void {
    const files = this.#editableFiles
    const [before, now] = [this.#fileWarnings, files ? fileWarnings(files) : []]
    if (before.join() === now.join()) return
    this.#fileWarnings = now
    const others = (this.#state.warnings ?? []).filter((warning) => !before.includes(warning))
    this.#update({ warnings: [...others, ...now].slice(-warningsMax) })
  }

  get #editableFiles(): EditableFiles | undefined {
    const [settingsPath, { name, ephemeral }] = [this.#settingsPath, this.options]
    return settingsPath ? { settingsPath, folder: this.folder, labName: ephemeral ? undefined : name } : undefined
  }

  /** Lessons and replays do not depend on the user's settings. */
  get #settingsPath(): string | undefined {
    return this.options.lesson || this.options.replay ? undefined : settingsPathIn(this.options.home)
  }

  get #isStored(): boolean {
    return !this.options.ephemeral || this.options.keptIn !== undefined
  }

  #failed(error: Error, crashed = false): Error {
    this.#error = error
    this.#update({
      phase: 'failed',
      failure: explainDiskFull(error.message),
      crashed,
      unresponsive: false,
      blocked: undefined,
    })
    return error
  }

  #update(change: Partial<LabState>): void {
    this.#state = { ...this.#state, ...change }
    for (const listener of this.#listeners) listener(this.#state)
  }

  #inFolder<T>(work: () => T): T {
    try {
      return work()
    } catch (error) {
      if (error instanceof LabUsageError) throw error
      const { code, message } = error as NodeJS.ErrnoException
      const reason =
        code === 'ENOTDIR' || code === 'EEXIST' ? `a file is in the place of a folder (${message})` : message
      throw new LabUsageError(`cannot use the lab's folder ${this.folder}: ${reason}`)
    }
  }

  #writeKubeconfig(text: string): void {
    writePrivate(this.ownKubeconfigPath, text)
    if (resolvePath(this.kubeconfigPath) === resolvePath(this.ownKubeconfigPath)) return
    const { name, ephemeral } = this.options
    mergeKubeconfigFile(this.kubeconfigPath, text, ephemeral ? `${name}.ephemeral` : name)
  }
}

function portOf(worker: Worker): FramePort {
  let onState: (state: PortState) => void = () => {}
  let exited = false
  worker.on('exit', () => {
    exited = true
    onState('closed')
  })
  return {
    send(frame: WindowFrame) {
      // Closing again fails a call that came too late, which would otherwise never settle.
      if (exited) setImmediate(() => onState('closed'))
      else worker.postMessage({ type: 'frame', frame } satisfies ToThread)
    },
    onFrame: (handler: (frame: LabFrame) => void) =>
      worker.on('message', (message: FromThread) => message.type === 'frame' && handler(message.frame)),
    onState: (handler) => {
      onState = handler
      handler('open')
    },
  }
}

function versionOf(product: string): string {
  const manifest = JSON.parse(readFileSync(join(product, 'package.json'), 'utf8')) as { version: string }
  return manifest.version
}
