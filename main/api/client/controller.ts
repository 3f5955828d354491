import type {
  Comparison,
  ControllerView,
  Reconcile,
  WorkQueueMetrics,
} from '../../../preload/contract/topics/controllers.ts'
import type { Process } from '../../kernel/machine.ts'
import { unmarked, type Prose } from '../../text/marked-text.ts'
import { callEnded, callFailed } from './failing-calls.ts'
import type { Kind } from '../kinds/kind.ts'
import { emitDecision, type OwnDecision, objectKey } from '../machinery/component-record.ts'
import { exposeCountdowns } from '../machinery/countdowns.ts'
import { type KubeObject, splitKey } from '../machinery/object.ts'
import { quote } from '../machinery/go-text.ts'
import { MetricSet } from '../machinery/metrics/metric-set.ts'
import { isConflict } from '../machinery/status-error.ts'
import { clauseOf, type Reason, type ReconcileRecord } from './reconcile-record.ts'
import type { ApiClient, EventRecorder, Informer, Informers } from './contract.ts'
import { KeyCountdowns, type DescribeTimer } from './key-countdowns.ts'
import { ReconcileCounts } from './reconcile-counts.ts'
import { Loop } from './loop/loop.ts'
import { WorkQueue, type WorkQueueOptions } from './work-queue.ts'
import type { Availability } from '../machinery/feature-gates/gates.ts'
import { reasonSentence } from './loop/wording.ts'
import { refusalDecision } from './refusal-decision.ts'

/**
 * Gives the reason for the running reconcile's next writes to `target`, which is a kind (`Pod`), one object
 * (`Pod/web-0`) or `anyKind`. Stories, dashboards and the debugger show it.
 *
 * `reason` returns a short marked clause with the figures that decided: "ReplicaSet web wants 5 pods and has 2". `action` is
 * the debugger's end of that sentence: "creates 3". They run only if they are read, at the latest when a write is stored.
 */
export type Because = (key: string, target: string, reason: () => Reason, action?: () => Prose) => void

/** Records that the running reconcile of `key` waits, keeps, reuses or gives up. Stories and the debugger show it. */
export type Decided = (key: string, decision: OwnDecision) => void

/** A controller's dependencies. */
export interface ControllerContext {
  readonly process: Process
  /** A client whose user agent names the controller. */
  readonly client: ApiClient
  readonly informers: Informers
  readonly events: EventRecorder
  /** For the controller's own metrics, in addition to the work queue's. */
  readonly metrics: MetricSet
  /** Reports what the running reconcile of a key compared, for the dashboard. */
  compared(key: string, comparison: Comparison): void
  /** Says what a timer that was just set for a key will do to a watched object. It holds until the next reconcile. */
  countDown(key: string, kind: Kind, object: KubeObject, describe: DescribeTimer): void
  readonly because: Because
  readonly decided: Decided
  /** Takes a reason that no story needs, such as cache lag, if the debugger is stepping the key: `explain(key)?.('…')`. */
  explain(key: string): ((sentence: Prose) => void) | undefined
}

/** The result of a reconcile: requeue after a delay, or undefined to wait for the next add. Errors are thrown. */
export type Outcome = { readonly requeueAfterMs: number } | undefined

/** `since`, `until` and `gate` select the releases of the controller manager that run it. */
export interface ControllerDefinition extends Availability {
  /** As in `--controllers`: `replicaset-controller`. */
  readonly name: string
  /** The source of its events: `replicaset-controller`, `node-controller`; default: the name. */
  readonly eventSource?: string
  /** The type of object that a key names, for spans and logs: `replicaset`. */
  readonly noun: string
  /** Its queue's name in metrics; default: the noun. */
  readonly queueName?: string
  readonly workers?: number
  /** Use the controller manager's credentials instead of a dedicated service account. */
  readonly actsAsManager?: boolean
  /** Drop a key after this many consecutive failures. By default, it is retried forever. */
  readonly retriesMax?: number
  readonly queue?: Omit<WorkQueueOptions, 'name'>
  /**
   * Upstream's log entry for a failed sync, or undefined if it logs nothing at default verbosity. Defaults to
   * "Unhandled Error".
   */
  readonly failureLog?: (key: string, error: string) => LogEntry | undefined
  /**
   * Called once, before informers start. Gets informers, registers handlers that add keys to `queue`, and returns the
   * reconcile function.
   */
  setUp(context: ControllerContext, queue: WorkQueue): (key: string) => Promise<Outcome>
}

export interface LogEntry {
  readonly text: string
  readonly fields: Readonly<Record<string, unknown>>
}

/** The log entry that client-go's HandleError writes. */
export function unhandled(err: string): LogEntry {
  return { text: 'Unhandled Error', fields: { err } }
}

const reconcilesKept = 50
const errorsKept = 20
const keysShown = 8

export function defineController(definition: ControllerDefinition): ControllerDefinition {
  return definition
}

/**
 * A controller in a process. It is set up immediately and starts reconciling at `start`. Its state is exposed as
 * `controller/<name>`.
 */
export interface RunningController {
  readonly name: string
  readonly queue: WorkQueue
  readonly metrics: MetricSet
  /** Call when the informers are synced. */
  start(): void
  view(): ControllerView
  queueMetrics(): WorkQueueMetrics
}

export function runController(
  definition: ControllerDefinition,
  context: Omit<ControllerContext, 'metrics' | 'compared' | 'because' | 'decided' | 'countDown' | 'explain'>,
  /** It is one of kube-controller-manager's, whose dashboard draws their last minute. */
  isManaged = false,
): RunningController {
  const { process } = context
  const { name, noun } = definition
  const workers = definition.workers ?? 5
  const topic = `controller/${name}` as const
  const loop = new Loop(process, process.name.startsWith('cloud-controller-manager') ? 'cloud' : 'controllers', name)
  const changed = (): void => {
    process.changed(topic)
    if (isManaged) process.changed('queue-depths')
  }
  const queue = new WorkQueue(process, {
    ...definition.queue,
    name: definition.queueName ?? noun,
    loop,
    onHeld: changed,
  })
  const metrics = new MetricSet()
  const watches = new Set<string>()
  const caches = new Map<string, Pick<Informer<KubeObject>, 'get'>>()
  const informers: Informers = {
    of: (kind, options) => {
      watches.add(kind.kind)
      const informer = context.informers.of(kind, options)
      caches.set(kind.kind, informer)
      return loop.watch(informer)
    },
    start: () => context.informers.start(),
    whenSynced: () => context.informers.whenSynced(),
  }
  const records = new Map<string, ReconcileRecord>()
  const compared = (key: string, comparison: Comparison): void => {
    const record = records.get(key)
    if (record) record.comparison ??= comparison
  }
  const because: Because = (key, target, reason, action) => {
    records.get(key)?.reasons.push({ target, text: reason })
    loop.stepOf(key)?.explain(reasonSentence(clauseOf(reason()), action?.()))
  }
  const decided: Decided = (key, decision) => {
    emitDecision(process.kernel.trace, process.id, { ...decision, actor: name }, records.get(key)?.spanId)
    loop.stepOf(key)?.explain(reasonSentence(decision.saw, decision.action))
  }
  const countdowns = new KeyCountdowns()
  const countDown: ControllerContext['countDown'] = (key, kind, object, describe) =>
    countdowns.add(key, { kind, object, describe })
  exposeCountdowns(process, (outlook) =>
    loop.held || !running || !outlook.canWrite
      ? []
      : countdowns.read(outlook, ({ kind }, { metadata }) => caches.get(kind)?.get(metadata.namespace, metadata.name)),
  )
  const sync = definition.setUp(
    {
      ...context,
      informers,
      metrics,
      compared,
      because,
      decided,
      countDown,
      explain: (key) => {
        const step = loop.stepOf(key)
        return step && ((sentence) => step.explain(unmarked(sentence)))
      },
    },
    queue,
  )
  const keyKind = [...watches].find((kind) => kind.toLowerCase() === noun)
  const lastReconciles: Reconcile[] = []
  const lastErrors: Reconcile[] = []
  let running = false
  const counts = new ReconcileCounts(process, name, isManaged)

  const work = async (key: string): Promise<void> => {
    const span = process.span(`sync ${noun} ${key}`)
    const at = process.clock.now()
    const record: ReconcileRecord = {
      name: 'reconcile-record',
      spanId: span.id,
      controller: name,
      key,
      kind: keyKind,
      stepped: loop.held,
      comparison: undefined,
      reasons: [],
    }
    records.set(key, record)
    countdowns.begin(key)
    process.kernel.trace.emit(span.id, record)
    let error: string | undefined
    let conflict = false
    try {
      const outcome = await sync(key)
      queue.forget(key)
      if (lastErrors.length > 0) callEnded(process, `${definition.name} ${key}`)
      if (outcome) {
        loop.stepOf(key)?.requeued(outcome.requeueAfterMs)
        queue.addAfter(key, outcome.requeueAfterMs)
      }
    } catch (thrown) {
      if (process.scope.closed) return
      error = thrown instanceof Error ? thrown.message : String(thrown)
      loop.stepOf(key)?.failed(thrown)
      const refusal = keyKind && refusalDecision(objectKey(keyKind, key), splitKey(key).namespace, thrown)
      if (refusal) decided(key, refusal)
      conflict = isConflict(thrown)
      const givesUp = definition.retriesMax !== undefined && queue.retriesOf(key) >= definition.retriesMax
      const entry = givesUp
        ? unhandled(error)
        : definition.failureLog
          ? definition.failureLog(key, error)
          : unhandled(`sync ${quote(key)} failed with ${error}`)
      if (entry) process.journal.error(entry.text, entry.fields)
      // Other errors, such as an exceeded quota, concern the object rather than the controller.
      if (!givesUp && /User ".*" cannot |^Unauthorized/.test(error))
        callFailed(process, `${definition.name} ${key}`, thrown)
      else callEnded(process, `${definition.name} ${key}`)
      if (givesUp) queue.forget(key)
      else queue.addRateLimited(key)
    }
    records.delete(key)
    countdowns.end(key, error !== undefined)
    process.endSpan(span, error === undefined ? undefined : { error, ...(conflict && { conflict }) })
    const done: Reconcile = {
      key,
      at,
      durationMs: process.clock.now() - at,
      span: span.id,
      ...(error === undefined ? {} : { error }),
    }
    counts.add(done, conflict)
    remember(lastReconciles, done, reconcilesKept)
    if (error !== undefined) remember(lastErrors, done, errorsKept)
    changed()
  }

  const queueMetrics = (): WorkQueueMetrics => ({ ...queue.metrics(), workDuration: counts.durations() })
  const view = (): ControllerView => ({
    name,
    noun,
    workers,
    running,
    ...counts.results(),
    watches: [...watches],
    queued: queue.peek(keysShown),
    queue: queueMetrics(),
    lastReconciles: lastReconciles.toReversed(),
    lastErrors: lastErrors.toReversed(),
  })
  process.expose(topic, view)

  return {
    name,
    queue,
    metrics,
    view,
    queueMetrics,
    start: () => {
      running = true
      loop.driver = {
        noun,
        keys: () => queue.peek(Infinity),
        step: (key) => queue.step(key),
        resume: () => queue.resume(),
      }
      queue.run(workers, work)
    },
  }
}

function remember(list: Reconcile[], item: Reconcile, length: number): void {
  list.push(item)
  if (list.length > length) list.shift()
}
