import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import type { RequestDetail } from '../../../preload/contract/dashboards.ts'
import type { LabEvidence, ObjectWrite, SeenCall } from '../../../preload/contract/evidence.ts'
import type { SettingWarning } from '../../../preload/contract/setting-warning.ts'
import type { TopicName, TopicSnapshot } from '../../../preload/contract/topics/topics.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Machine, RunningProcess } from '../../kernel/machine.ts'
import type { Network } from '../../kernel/network/network.ts'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { JournalLine } from '../../../preload/contract/journal-line.ts'
import type { MachineryView, NoteList, SpanView, TraceSummary } from '../../../preload/contract/observe.ts'
import { CommandLog } from './history/command-log.ts'
import { Coalescer, CoalescerGroup } from './polling/coalesce.node.ts'
import { componentSummary } from './feeds/component-summary.ts'
import { Contacts } from './recording/contacts.ts'
import { readCountdowns } from './feeds/countdowns.node.ts'
import { followSeenCalls } from './feeds/call-feed.ts'
import { Evidence } from './evidence/evidence.ts'
import type { ServedObjects } from '../../api/kinds/object-cache.ts'
import { hasStarted, LastKnownTopics } from './recording/last-known.ts'
import { MessageFeed } from './feeds/message-feed.ts'
import { Poller } from './polling/poller.node.ts'
import { sendChanges } from './polling/send-changes.ts'
import { MetricSampler } from './metrics/sampler.node.ts'
import { RequestFeed } from './recording/request-feed.ts'
import type { History } from './history/history.ts'
import { Recorders } from './recording/recorders.ts'
import { requireHistory } from './history/require-history.ts'
import { ComponentRuns } from './recording/component-runs.ts'
import { UsageRecorder } from './recording/usage-recorder.ts'
import { KnownSecrets } from './feeds/known-secrets.ts'

/** A machine's warnings about settings that are not simulated. */
type WarningsOf = (machine: Machine) => { onChange: (() => void) | undefined; list(): SettingWarning[] }

/**
 * Serves the windows' views of a running cluster. This class and its feeds only read state, so they do not affect the
 * run. A view is built only while it has a listener, at most a few times per second of wall time.
 */
export class Observer {
  readonly messages: MessageFeed
  readonly contacts: Contacts
  readonly componentRuns: ComponentRuns
  readonly requests: RequestFeed
  /** Undefined if the cluster keeps no history. */
  readonly recorders: Recorders | undefined
  /** Undefined if the cluster keeps no history. */
  readonly usage: UsageRecorder | undefined
  readonly secrets: KnownSecrets
  readonly metrics: MetricSampler
  readonly evidence: Evidence
  readonly log: CommandLog
  readonly #machines: ReadonlyMap<string, Machine>
  readonly #network: Network
  readonly #kernel: Kernel
  readonly #warningsOf: WarningsOf
  readonly #machineryListeners = new Set<() => void>()
  readonly #topicListeners = new Map<string, Set<() => void>>()
  /** Topics update together. Sampled at different instants, an etcd follower could appear ahead of its leader. */
  readonly #topicUpdates = new CoalescerGroup(250)
  readonly #endListeners = new Map<string, Set<() => void>>()
  readonly poller = new Poller()
  readonly lastKnown = new LastKnownTopics()
  readonly #stops: (() => void)[] = []

  constructor(
    kernel: Kernel,
    network: Network,
    machines: ReadonlyMap<string, Machine>,
    warningsOf: WarningsOf,
    objects: ServedObjects,
  ) {
    this.#kernel = kernel
    this.#warningsOf = warningsOf
    this.#network = network
    this.#machines = machines
    this.messages = new MessageFeed(kernel, network)
    this.contacts = new Contacts(network)
    this.componentRuns = new ComponentRuns(this.contacts)
    this.requests = new RequestFeed(kernel.trace)
    this.log = new CommandLog(kernel)
    this.recorders = kernel.trace.keepsHistory ? new Recorders(kernel, network, this.requests, this.log) : undefined
    this.usage = kernel.trace.keepsHistory ? new UsageRecorder(kernel, machines, objects) : undefined
    this.secrets = new KnownSecrets(kernel.trace, objects)
    this.#stops.push(() => this.secrets.close())
    this.evidence = new Evidence(network, objects)
    this.requests.subscriber = {
      ended: (request) => this.evidence.ended(request),
      wrote: (request, change) => {
        this.evidence.wrote(request, change)
        this.log.wrote(request, change)
      },
    }
    if (this.recorders) this.recorders.history.readFailing = () => this.evidence.failing()
    this.metrics = new MetricSampler(() => kernel.now(), machines, this.poller)
    for (const machine of machines.values()) this.watchMachine(machine)
  }

  /** Throws BridgeError if the cluster keeps none. */
  get history(): History {
    return requireHistory(this.recorders).history
  }

  watchMachine(machine: Machine): void {
    this.#warningsOf(machine).onChange = () => this.machineryChanged()
    machine.beforeExit = (process) => {
      this.lastKnown.keep(process)
      this.componentRuns.exiting(process)
    }
    this.#stops.push(
      () => (machine.beforeExit = undefined),
      machine.onEvent((event) => {
        if (event.type === 'changed') {
          if (event.topic === 'health' || event.topic === 'leader-election') this.machineryChanged()
          if (this.#topicListeners.size === 0) return
          for (const poke of this.#topicListeners.get(`${event.process.id}/${event.topic}`) ?? []) poke()
          return
        }
        this.recorders?.machineRecords.processChanged(event.process, event.type === 'process-started')
        if (event.type === 'process-ended')
          for (const end of [...(this.#endListeners.get(event.process.id) ?? [])]) end()
        this.machineryChanged()
      }),
    )
  }

  /** Notifies listeners of a change to power states, partitions or processes. */
  machineryChanged(): void {
    for (const poke of this.#machineryListeners) poke()
  }

  machinery(): MachineryView {
    return {
      machines: [...this.#machines.values()].map((machine) => ({
        name: machine.name,
        address: machine.stack.address,
        poweredOn: machine.poweredOn,
        settingWarnings: this.#warningsOf(machine).list(),
        processes: machine.processes().map((process) => ({
          id: process.id,
          name: process.name,
          startedAt: process.startedAt,
          topics: process.topics(),
          ...(process.scope.frozenAt !== undefined && { frozen: true as const }),
          ...(process.name === 'kube-apiserver' && { failingChecks: process.view('health') ?? [] }),
        })),
      })),
      partitions: this.#network.partitions(),
    }
  }

  listenMachinery(emit: (view: MachineryView) => void): () => void {
    // Each renewal of a leader's lease pokes this, and changes nothing.
    const { poke, stop } = sendChanges(200, () => this.machinery(), emit)
    this.#machineryListeners.add(poke)
    // A window is open: start sampling now, so that its charts open with some history.
    const release = this.metrics.retain()
    return () => {
      stop()
      this.#machineryListeners.delete(poke)
      release()
    }
  }

  /** What the components' timers will do next, soonest first. */
  countdowns(): Countdown[] {
    return readCountdowns(this.#network, this.#machines)
  }

  listenCountdowns(emit: (countdowns: readonly Countdown[]) => void): () => void {
    return this.poller.follow(() => this.countdowns(), emit, { isCostly: true })
  }

  listenSummary(processId: string, emit: (words: string) => void): () => void {
    return this.poller.follow(() => componentSummary(this.#find(processId)), emit)
  }

  listenNotes(emit: (list: NoteList) => void): () => void {
    const { notes } = this.#kernel
    const coalescer = new Coalescer(250, () => emit(notes.list()))
    const forget = notes.onChange(coalescer.poke)
    emit(notes.list())
    return () => {
      coalescer.stop()
      forget()
    }
  }

  listenEvidence(emit: (evidence: LabEvidence) => void): () => void {
    return follow(this.evidence.listeners, () => emit(this.evidence.view()))
  }

  listenCalls(emit: (calls: readonly SeenCall[]) => void): () => void {
    return followSeenCalls(this.evidence, emit)
  }

  listenWrites(emit: (writes: readonly ObjectWrite[]) => void): () => void {
    return follow(this.log.writes.listeners, () => emit(this.log.writes.list()))
  }

  listenTopic(
    processId: string,
    topic: TopicName,
    emit: (snapshot: TopicSnapshot) => void,
    end: (error?: unknown) => void,
  ): () => void {
    const lastKnown = this.lastKnown.get(processId, topic)
    if (lastKnown && !this.#find(processId)?.topics().length) {
      emit(lastKnown)
      return () => {}
    }
    const process = this.#process(processId)
    const isStale = (): boolean => topic !== 'leader-election' && !hasStarted(process)
    if (!(lastKnown && isStale()) && !process.topics().includes(topic))
      throw new BridgeError({
        code: 'not-found',
        message: `${processId} has no topic ${topic}; its topics are: ${process.topics().join(', ') || 'none'}`,
      })
    const send = (): void => {
      if (lastKnown && (isStale() || !process.topics().includes(topic))) emit(lastKnown)
      else emit({ time: this.#kernel.now(), value: process.view(topic) ?? null })
    }
    const forgetStart = add(this.#topicListeners, `${processId}/leader-election`, () => this.#topicUpdates.poke(send))
    const forgetTopic = add(this.#topicListeners, `${processId}/${topic}`, () => this.#topicUpdates.poke(send))
    const forgetEnd = add(this.#endListeners, processId, () => end())
    send()
    return () => {
      this.#topicUpdates.cancel(send)
      forgetStart()
      forgetTopic()
      forgetEnd()
    }
  }

  listenJournal(
    processId: string,
    tail: number,
    emit: (lines: readonly JournalLine[]) => void,
    end: (error?: unknown) => void,
  ): () => void {
    const process = this.#process(processId)
    let waiting: JournalLine[] = tail > 0 ? process.journal.lines().slice(-tail) : []
    const flush = (): void => {
      const lines = waiting
      waiting = []
      if (lines.length > 0) emit(lines)
    }
    const coalescer = new Coalescer(100, flush)
    const forgetLine = process.journal.onLine((line) => {
      waiting.push(line)
      if (waiting.length > 2_000) waiting = waiting.slice(-1_000)
      coalescer.poke()
    })
    const forgetEnd = add(this.#endListeners, processId, () => {
      flush()
      end()
    })
    flush()
    return () => {
      coalescer.stop()
      forgetLine()
      forgetEnd()
    }
  }

  /** The history keeps some requests for longer than the feed does. */
  listenRequest(spanId: number, emit: (detail: RequestDetail) => void): () => void {
    const { requestHistory } = requireHistory(this.recorders)
    const kept = this.requests.get(spanId) ? undefined : requestHistory.detail(spanId)
    if (!kept) return this.requests.listenRequest(spanId, emit)
    emit(kept)
    return () => {}
  }

  rootOf(spanId: number): number {
    return requireHistory(this.recorders).traces.rootOf(spanId)
  }

  listenTraces(limit: number, userOnly: boolean, emit: (traces: readonly TraceSummary[]) => void): () => void {
    return requireHistory(this.recorders).traces.listenRoots(limit, userOnly, emit)
  }

  listenTrace(rootId: number, emit: (spans: readonly SpanView[]) => void): () => void {
    return requireHistory(this.recorders).traces.listenTree(rootId, emit)
  }

  close(): void {
    for (const stop of this.#stops.splice(0)) stop()
    this.messages.close()
    this.requests.close()
    this.log.close()
    this.recorders?.close()
    this.usage?.close()
    this.metrics.close()
    this.evidence.close()
  }

  #find(id: string): RunningProcess | undefined {
    const at = id.lastIndexOf('@')
    return this.#machines.get(id.slice(at + 1))?.process(id.slice(0, at))
  }

  #process(id: string): RunningProcess {
    const process = this.#find(id)
    if (!process) throw new BridgeError({ code: 'not-found', message: `no process ${id} is running` })
    return process
  }
}

function follow(listeners: Set<() => void>, send: () => void): () => void {
  const coalescer = new Coalescer(1_000, send)
  listeners.add(coalescer.poke)
  send()
  return () => {
    coalescer.stop()
    listeners.delete(coalescer.poke)
  }
}

function add(map: Map<string, Set<() => void>>, key: string, listener: () => void): () => void {
  const set = map.get(key) ?? new Set()
  map.set(key, set.add(listener))
  return () => {
    set.delete(listener)
    if (set.size === 0) map.delete(key)
  }
}
