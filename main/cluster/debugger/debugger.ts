import { BridgeError } from '../../../preload/contract/bridge.ts'
import {
  watchDelayMaxMs,
  type Breakpoint,
  type BreakpointSpec,
  type DebuggerState,
  type Hold,
  type Target,
  type Wait,
  type WatchDelay,
} from '../../../preload/contract/debugger.ts'
import type { Decision, PodTrial, TrialRequest } from '../../../preload/contract/topics/scheduler.ts'
import type { LoopDriver } from '../../api/client/loop/loop.ts'
import { loopsOf, type LoopRegistry } from '../../api/client/loop/registry.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Pacer } from '../../kernel/pacer.ts'
import type { CommandLog } from '../../explain/observer/history/command-log.ts'
import type { RequestFeed } from '../../explain/observer/recording/request-feed.ts'
import { checkedSpec, invalid } from './breakpoint-spec.ts'
import { Breakpoints } from './breakpoints.ts'
import { Causes } from './causes.ts'
import { delayedObjects, isAwaited, itemOf, queuedKeys, type QueuedKey } from './items.ts'
import type { ServedObjects } from '../../api/kinds/object-cache.ts'
import { Step } from './step.ts'
import { Targets } from './targets.ts'

export const debuggerLabel = 'debugger'

export type DebuggerInput =
  | { readonly type: 'hold' | 'release'; readonly target: string }
  | { readonly type: 'releaseAll' }
  | { readonly type: 'step'; readonly target: string; readonly key?: string | undefined }
  | { readonly type: 'delay'; readonly target: string; readonly delayMs: number }

/** The parts of a cluster that the debugger uses. */
export interface DebuggedCluster {
  readonly kernel: Kernel
  readonly pacer: Pacer
  readonly nodes: ReadonlyMap<string, unknown>
  readonly options: { readonly exam?: boolean }
  readonly observer: { readonly requests: RequestFeed; readonly log: Pick<CommandLog, 'mark'> }
  readonly load: { readonly objects: ServedObjects }
  readonly inputs: { enterUpcomingAsPaused(): void }
  onTimeChange(listener: () => void): unknown
}

const itemsShown = 20
const stepsKept = 200
const stepsShown = 5
const waitsMax = 500

/** Holds, steps and delays a cluster's loops. Its state is in memory only, so it ends when the lab stops. */
export class Debugger {
  readonly targets: Targets
  readonly breakpoints: Breakpoints
  /** Oldest first. */
  readonly steps: Step[] = []
  readonly #cluster: DebuggedCluster
  readonly #registry: LoopRegistry
  #nextStepId = 1

  constructor(cluster: DebuggedCluster) {
    const { kernel, pacer } = cluster
    const { requests } = cluster.observer
    this.#cluster = cluster
    this.#registry = loopsOf(kernel)
    this.targets = new Targets(this.#registry, cluster.nodes)
    const causes = new Causes(kernel.trace, requests, this.targets)
    // Its own `Causes`, because what a breakpoint notes must not reach the reports that scripts can read.
    this.breakpoints = new Breakpoints({
      kernel,
      pacer,
      requests,
      causes: new Causes(kernel.trace, requests, this.targets),
    })
    this.#registry.writerBehind = (spanId) => {
      const request = requests.writerBehind(spanId)
      return request && causes.writerOf(request)
    }
    cluster.onTimeChange(() => this.breakpoints.clockChanged() && cluster.inputs.enterUpcomingAsPaused())
  }

  /** Whether its state can change without a call. */
  get isInUse(): boolean {
    return this.#registry.holds.size + this.#registry.delays.size + this.breakpoints.list().length > 0
  }

  requireAvailable(): void {
    if (this.#cluster.options.exam) throw invalid('the debugger is not available during an exam')
  }

  /** Throws BridgeError for an input that is wrong whatever the queues hold. */
  validate(input: DebuggerInput): void {
    this.requireAvailable()
    if (input.type !== 'releaseAll') this.targets.get(input.target)
    if (input.type !== 'delay') return
    if (typeof input.delayMs !== 'number' || !(input.delayMs >= 0 && input.delayMs <= watchDelayMaxMs))
      throw invalid('a watch delay must be from 0 to 1 hour')
  }

  /** Call inside an event. Throws BridgeError, and then changes nothing. */
  apply(input: DebuggerInput): Step | undefined {
    this.validate(input)
    if (input.type === 'step') return this.#step(this.targets.get(input.target), input.key)
    if (input.type === 'releaseAll') {
      for (const { target } of this.delays()) this.#delay(target, 0)
      for (const id of [...this.#registry.holds.keys()]) this.#setHeld(this.targets.get(id), false)
    } else if (input.type === 'delay') this.#delay(this.targets.get(input.target), input.delayMs)
    else this.#setHeld(this.targets.get(input.target), input.type === 'hold')
    return undefined
  }

  /** An input that was refused is refused again. */
  replay(input: DebuggerInput): void {
    try {
      this.apply(input)
    } catch (error) {
      if (!(error instanceof BridgeError)) throw error
    }
  }

  addBreakpoint(spec: BreakpointSpec): Breakpoint {
    this.requireAvailable()
    return this.breakpoints.add(checkedSpec(spec, this.#cluster.load.objects, this.targets))
  }

  isHeld(id: string): boolean {
    return this.#registry.holds.has(id)
  }

  /** The waiting items, or those that `key` names in full or by its object's name. */
  queue(id: string, key?: string): QueuedKey[] {
    const taken = this.steps.filter((step) => step.isQueued && step.target.id === id).map((step) => step.key)
    const all = queuedKeys(this.#registry.loops(id)).filter((each) => !taken.includes(each.key))
    if (key === undefined) return all
    return all.filter(
      (each) => each.key === key || each.key.split(' ').some((word) => word === key || word.endsWith(`/${key}`)),
    )
  }

  previewPlacement(namespace: string, name: string): Decision {
    const decision = this.#askSchedulers((driver) => driver.preview?.(`${namespace}/${name}`)).find(Boolean)
    if (decision) return decision
    throw new BridgeError({ code: 'not-found', message: `pod ${namespace}/${name} is not in the scheduler’s queue` })
  }

  tryPods(request: TrialRequest): PodTrial[] {
    return this.#askSchedulers((driver) => driver.trial?.(request) ?? []).flat()
  }

  #askSchedulers<T>(ask: (driver: LoopDriver) => T): T[] {
    const { trace } = this.#cluster.kernel
    const { current } = trace
    // This runs between events. A step in progress must not count its reads.
    trace.current = 0
    try {
      return this.#registry.loops('scheduler').flatMap(({ driver }) => (driver ? [ask(driver)] : []))
    } finally {
      trace.current = current
    }
  }

  holds(itemsMax = itemsShown): Hold[] {
    return [...this.#registry.holds].map(([id, { since }]) => {
      const queue = this.queue(id)
      return {
        target: this.targets.get(id),
        since,
        running: this.#registry.loops(id).some(({ driver }) => driver),
        length: queue.length,
        items: queue.slice(0, itemsMax).map((each) => itemOf(each, since)),
      }
    })
  }

  delays(): WatchDelay[] {
    return [...this.#registry.delays].map(([id, delay]) => ({
      target: this.targets.get(id),
      ...delay,
      undelivered: Math.max(0, ...this.#registry.loops(id).map((loop) => loop.delay?.undelivered.size ?? 0)),
    }))
  }

  state(): DebuggerState {
    const holds = this.holds(waitsMax)
    const counts = new Map<string, number>()
    const isShown = ({ target: { id } }: Step): boolean =>
      counts.set(id, (counts.get(id) ?? 0) + 1).get(id)! <= stepsShown
    return {
      available: !this.#cluster.options.exam,
      targets: this.targets.names(),
      holds: holds.map((hold) => ({ ...hold, items: hold.items.slice(0, itemsShown) })),
      steps: this.steps
        .toReversed()
        .filter(isShown)
        .map((step) => step.report()),
      delays: this.delays(),
      waits: this.#waits(holds),
      breakpoints: this.breakpoints.list(),
      hit: this.breakpoints.hit,
    }
  }

  #waits(holds: readonly Hold[]): Wait[] {
    const waits = new Map<string, Wait>()
    const add = (wait: Wait): void => {
      const key = `${wait.target.id} ${wait.object.kind} ${wait.object.namespace}/${wait.object.name}`
      if (waits.size < waitsMax && !waits.has(key)) waits.set(key, wait)
    }
    for (const { target, items } of holds)
      for (const { object, since } of items.filter(isAwaited)) if (object) add({ object, since, target, type: 'hold' })
    for (const { target } of this.delays())
      for (const loop of this.#registry.loops(target.id))
        for (const delayed of delayedObjects(loop)) add({ ...delayed, target, type: 'delay' })
    return [...waits.values()]
  }

  #setHeld({ id, title }: Target, held: boolean): void {
    if (held === this.isHeld(id)) return
    // A headless cluster runs without its observer, but reports need the requests.
    this.#cluster.observer.requests.open()
    if (held) this.#registry.holds.set(id, { since: this.#cluster.kernel.now() })
    else this.#registry.holds.delete(id)
    for (const loop of this.#registry.loops(id))
      if (held) loop.held = true
      else loop.release()
    this.#cluster.observer.log.mark('command', `${held ? 'Hold' : 'Release'} the ${title}`, { hasNoStory: true })
  }

  #delay({ id, title }: Target, delayMs: number): void {
    const { delays } = this.#registry
    if (delayMs === (delays.get(id)?.delayMs ?? 0)) return
    if (delayMs === 0) delays.delete(id)
    else delays.set(id, { since: delays.get(id)?.since ?? this.#cluster.kernel.now(), delayMs })
    for (const loop of this.#registry.loops(id)) loop.delayWatch(delayMs)
    const text = `${delayMs === 0 ? 'Restore' : 'Delay'} the watch of the ${title}`
    this.#cluster.observer.log.mark('command', text, { hasNoStory: true })
  }

  #step(target: Target, key: string | undefined): Step {
    const { id, title } = target
    const hold = this.#registry.holds.get(id)
    if (!hold) throw invalid(`the ${title} is not held: hold it before stepping`)
    const working = this.#registry.loops(id).filter(({ driver }) => driver)
    if (working.length === 0) throw invalid(`the ${title} is not running`)
    const awake = working.filter(({ host }) => host.scope.frozenAt === undefined)
    if (awake.length === 0) throw invalid(`the ${title} is frozen: send its process SIGCONT first`)
    const next = this.queue(id, key).find(({ loop }) => awake.includes(loop))
    if (!next) {
      const valid = this.queue(id)
        .slice(0, itemsShown)
        .map((each) => each.key)
        .join(', ')
      throw invalid(
        key && valid ? `"${key}" does not wait for the ${title}; use ${valid}` : `nothing waits for the ${title}`,
      )
    }
    const { observer, load } = this.#cluster
    const sources = { requests: observer.requests, objects: load.objects }
    const step = new Step(this.#nextStepId++, target, itemOf(next, hold.since), next.loop, sources)
    if (this.steps.push(step) > stepsKept) this.steps.shift()
    observer.log.mark('command', `Step the ${title} (${next.key})`)
    return step
  }
}
