import type {
  ObjectRef,
  StepEffect,
  StepRead,
  StepReport,
  StepWrite,
  Target,
  WorkItem,
} from '../../../preload/contract/debugger.ts'
import type { Loop } from '../../api/client/loop/loop.ts'
import type { KindName, StepRecorder } from '../../api/client/loop/registry.ts'
import { keyOf, type KubeObject } from '../../api/machinery/object.ts'
import { isConflict } from '../../api/machinery/status-error.ts'
import { shortText } from '../../kernel/short-text.ts'
import type { Span } from '../../kernel/trace.ts'
import { isRequest } from '../../explain/observer/recording/request-stages.ts'
import type { RequestFeed } from '../../explain/observer/recording/request-feed.ts'
import { mainChange } from '../../explain/observer/recording/request-summary.ts'
import { isWrite, type ObservedRequest } from '../../explain/observer/recording/request-stages.ts'
import { isLoopSpan } from './causes.ts'
import { fieldChanges } from './fields.ts'
import type { ServedObjects } from '../../api/kinds/object-cache.ts'
import { refOf } from './objects.ts'

/** How long a caller waits for a step that is still running. */
export const stepWaitMs = 10_000
/** Status writes go on after a sync returns. The step ends once it has had no open request for this long. */
const quietMs = 10
const objectsMax = 8
const listMax = 30
const textMax = 600

export interface StepSources {
  readonly requests: RequestFeed
  readonly objects: ServedObjects
}

interface Reads extends Omit<StepRead, 'count'> {
  readonly keys: Set<string>
  readonly objects: StepRead['objects'][number][]
}

/** Runs one item of a held loop, and records what it does. */
export class Step implements StepRecorder {
  readonly key: string
  readonly target: Target
  /** Resolves when the step has ended, or has run for `stepWaitMs`. */
  readonly settled: Promise<void>
  isSettled = false
  readonly #head: Pick<StepReport, 'id' | 'target' | 'item' | 'time'>
  readonly #loop: Loop
  readonly #sources: StepSources
  readonly #reads = new Map<string, Reads>()
  readonly #reasons = new Set<string>()
  readonly #open = new Map<number, ObservedRequest>()
  readonly #writes: (StepWrite | ObservedRequest)[] = []
  readonly #effects: (StepEffect | Span)[] = []
  readonly #cleanups: (() => void)[] = []
  #phase: 'queued' | 'starting' | 'running' | 'returned' | 'ended' = 'queued'
  #result: Pick<StepReport, 'outcome' | 'error' | 'requeueAfterMs'> = { outcome: 'done', error: '' }
  #spanId = 0
  #traceId = 0
  #writeCount = 0
  #activeAt = 0
  #resolve = (): void => {}

  constructor(id: number, target: Target, item: WorkItem, loop: Loop, sources: StepSources) {
    const { kernel, scope } = loop.host
    this.key = item.key
    this.target = target
    this.#head = { id, target, item, time: kernel.now() }
    this.#loop = loop
    this.#sources = sources
    this.settled = new Promise((resolve) => (this.#resolve = resolve))
    const timer = kernel.scheduleOnClock(kernel.now() + stepWaitMs, () => this.#settle(), 0)
    this.#cleanups.push(
      () => timer.cancel(),
      scope.onClose(() => {
        this.failed(new Error('its process exited'))
        this.#end()
      }),
    )
    loop.soon(() => void this.#run())
  }

  /** Its item is still in the loop's queue. */
  get isQueued(): boolean {
    return this.#phase === 'queued'
  }

  isCurrent(): boolean {
    return this.#phase === 'starting' || this.#loop.host.kernel.trace.current === this.#spanId
  }

  read({ group, kind }: KindName, objects: readonly KubeObject[], source: StepRead['source'] = 'cache'): void {
    const id = `${source} ${group}/${kind}`
    const reads: Reads = this.#reads.get(id) ?? { group, kind, source, keys: new Set(), objects: [] }
    this.#reads.set(id, reads)
    for (const object of objects) {
      if (reads.keys.has(keyOf(object)) || reads.keys.add(keyOf(object)).size > objectsMax) continue
      const { namespace, name, resourceVersion = '' } = object.metadata
      const served = this.#sources.objects.get(reads, namespace, name)?.metadata.resourceVersion
      // A static pod has no version.
      const stale = resourceVersion !== '' && !(Number(served) <= Number(resourceVersion))
      reads.objects.push({ ...refOf(object, reads), resourceVersion, stale })
    }
  }

  readonly explain = (sentence: string): void => void this.#reasons.add(shortText(sentence, textMax))

  changedRules(text: string): void {
    if (this.#effects.length < listMax) this.#effects.push({ type: 'rules', text })
  }

  failed(error: unknown): void {
    const text = error instanceof Error ? error.message : String(error)
    this.#result = { outcome: isConflict(error) ? 'conflict' : 'failed', error: shortText(text, textMax) }
  }

  requeued(afterMs: number): void {
    this.#result = { ...this.#result, requeueAfterMs: Math.round(afterMs) }
  }

  report(): StepReport {
    return {
      ...this.#head,
      traceId: this.#traceId,
      read: [...this.#reads.values()].map(({ keys, ...reads }) => ({
        ...reads,
        objects: [...reads.objects],
        count: keys.size,
      })),
      reason: [...this.#reasons].join(' '),
      wrote: this.#writes.map((write) => ('span' in write ? this.#writeOf(write) : write)),
      writeCount: this.#writeCount,
      effects: this.#effects.map((effect) => ('type' in effect ? effect : criEffect(effect))),
      ...this.#result,
      ...(this.#phase !== 'ended' && { outcome: 'running' }),
    }
  }

  async #run(): Promise<void> {
    const loop = this.#loop
    const { kernel, scope } = loop.host
    const { trace } = kernel
    const cause = loop.causeOf(this.key)
    // The step continues the command that queued its item. Without one, the step itself is the user's command.
    if (trace.userRoot(cause)) trace.current = cause
    else {
      const command = `Step the ${this.target.title}`
      trace.end(trace.start('debugger@outside', command, { user: true, stepped: true, command }, 0))
    }
    const parent = trace.current
    this.#traceId = trace.root(parent)!.id
    this.#cleanups.push(
      trace.onSpan((span, phase) => (phase === 'start' ? this.#spanStarted(span) : this.#spanEnded(span))),
      trace.onEvent((spanId, { name }) => name === 'request-record' && this.#requested(spanId)),
    )
    loop.forget(this.key)
    loop.steps = [...loop.steps, this]
    this.#phase = 'starting'
    const done = loop.driver!.step(this.key)
    this.#phase = 'running'
    this.#spanId = trace.current === parent ? -1 : trace.current
    await done
    if (scope.closed) return
    loop.steps = loop.steps.filter((step) => step !== this)
    this.#phase = 'returned'
    this.#activeAt = kernel.now()
    this.#endWhenQuiet(kernel.now() + stepWaitMs)
  }

  #endWhenQuiet(deadline: number): void {
    const { kernel } = this.#loop.host
    const now = kernel.now()
    if (now >= deadline || (this.#open.size === 0 && now >= this.#activeAt + quietMs)) this.#end()
    else kernel.scheduleOnClock(now + quietMs, () => this.#endWhenQuiet(deadline), 0)
  }

  #end(): void {
    this.#phase = 'ended'
    for (const cleanUp of this.#cleanups.splice(0)) cleanUp()
    this.#settle()
  }

  #settle(): void {
    this.isSettled = true
    this.#resolve()
  }

  /** Whether the step caused a span itself, and not through a write or another sync. */
  #owns({ parent }: Span): boolean {
    const { trace } = this.#loop.host.kernel
    for (let span = trace.get(parent); span && span.id >= this.#spanId; span = trace.get(span.parent)) {
      if (span.id === this.#spanId) return true
      if (isRequest(span) || isLoopSpan(span)) break
    }
    return false
  }

  #spanStarted(span: Span): void {
    const isEffect = /^CRI (Run|Stop|Remove|Create|Start|Update|Pull)/.test(span.name)
    if (isEffect && this.#effects.length < listMax && this.#owns(span)) this.#effects.push(span)
  }

  #requested(spanId: number): void {
    const request = this.#sources.requests.get(spanId)
    if (!request || !this.#owns(request.span)) return
    const { resource, verb } = request.span.attributes
    const agent = request.record.client?.agent ?? ''
    // Neither a controller's login nor the requests of a container that the step started are its work.
    const isOwn = this.target.component === 'kubelet' ? agent.startsWith('kubelet/') : !agent.endsWith('/tokens')
    if (!isOwn || !resource || resource === 'events' || verb === 'watch') return
    this.#open.set(spanId, request)
    if (isWrite(request.span) && this.#writeCount++ < listMax) this.#writes.push(request)
  }

  #spanEnded(span: Span): void {
    const request = this.#open.get(span.id)
    if (!request) return
    this.#open.delete(span.id)
    this.#activeAt = span.end!
    const index = this.#writes.indexOf(request)
    if (index >= 0) this.#writes[index] = this.#writeOf(request)
    if (isWrite(span)) return
    const ref = this.#subjectOf(request)
    const found = this.#sources.objects.get(ref, ref.namespace || undefined, ref.name)
    if (ref.name) this.read(ref, found && span.attributes.code === 200 ? [found] : [], 'api')
  }

  #subjectOf({ record, span }: ObservedRequest): ObjectRef {
    const { group = '', namespace = '', name = '' } = record.attributes ?? {}
    const resource = String(span.attributes.resource)
    const known = this.#sources.objects.kinds().find((kind) => kind.group === group && kind.plural === resource)
    return { group, kind: known?.kind ?? resource, namespace: resource === 'namespaces' ? '' : namespace, name }
  }

  #writeOf(request: ObservedRequest): StepWrite {
    const { span, record } = request
    const { before, after } = mainChange(request) ?? {}
    const object = after ?? before
    return {
      spanId: span.id,
      verb: String(span.attributes.verb),
      object: object ? refOf(object) : this.#subjectOf(request),
      subresource: record.attributes?.subresource ?? '',
      code: Number(span.attributes.code ?? 0),
      error: shortText(record.error, textMax),
      changes: fieldChanges(before, after),
    }
  }
}

function criEffect({ name, attributes: { about = '', error } }: Span): StepEffect {
  const text = `${name.slice('CRI '.length)} ${about}`.trim()
  return { type: 'cri', text, ...(error !== undefined && { error: shortText(String(error), textMax) }) }
}
