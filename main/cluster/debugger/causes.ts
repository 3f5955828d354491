import type { Cause, Target } from '../../../preload/contract/debugger.ts'
import type { ReconcileRecord } from '../../api/client/reconcile-record.ts'
import type { Span, SpanEvent, Trace } from '../../kernel/trace.ts'
import { clientName } from '../../api/machinery/client-name.ts'
import { machineOf, processOf } from '../../../preload/contract/process-id.ts'
import { isRequest } from '../../explain/observer/recording/request-stages.ts'
import type { RequestFeed } from '../../explain/observer/recording/request-feed.ts'
import { mainChange, requestSummary } from '../../explain/observer/recording/request-summary.ts'
import type { ObservedRequest } from '../../explain/observer/recording/request-stages.ts'
import { refOf, refText } from './objects.ts'
import { targetOf, type Targets } from './targets.ts'

const causesMax = 20

export const isLoopSpan = ({ name }: Span): boolean => /^(sync|schedule|terminate) /.test(name)

/** Finds who sent a request, and what led to it. */
export class Causes {
  readonly #trace: Trace
  readonly #requests: RequestFeed
  readonly #targets: Targets
  readonly #controllers = new WeakMap<Span, string>()

  constructor(trace: Trace, requests: RequestFeed, targets: Targets) {
    this.#trace = trace
    this.#requests = requests
    this.#targets = targets
  }

  /** Controllers outside kube-controller-manager share a user agent, so only their reconciles tell them apart. */
  note(spanId: number, event: SpanEvent): void {
    if (event.name === 'reconcile-record')
      this.#controllers.set(this.#trace.get(spanId)!, (event as ReconcileRecord).controller)
  }

  targetOf({ span, record, userRoot }: ObservedRequest): Target | undefined {
    if (userRoot) return undefined
    const agent = record.client?.agent ?? ''
    if (agent.startsWith('kube-scheduler/')) return targetOf('scheduler', '')
    if (agent.startsWith('kubelet/')) return targetOf('kubelet', record.user?.name.replace('system:node:', '') ?? '')
    if (agent.startsWith('kube-controller-manager/')) return this.#targets.find(agent.split('/').at(-1)!)
    const parent = this.#trace.get(span.parent)
    return parent && this.#targets.find(this.#controllers.get(parent) ?? '')
  }

  writerOf(request: ObservedRequest): string {
    return this.targetOf(request)?.title ?? requestSummary(request).client
  }

  /** The requests and syncs that led to a span, root first. A long chain loses its middle. */
  chain(spanId: number): Cause[] {
    const causes: Cause[] = []
    for (let span = this.#trace.get(spanId); span; span = this.#trace.get(span.parent)) {
      const cause = this.#describe(span, causes.at(-1)?.actor)
      if (cause) causes.push({ spanId: span.id, time: span.start, ...cause })
    }
    causes.reverse()
    const omitted = causes.length - causesMax + 1
    if (omitted > 1) causes.splice(1, omitted, { ...causes[1]!, actor: '…', text: `${omitted} more causes` })
    return causes
  }

  /** `next` is the actor of the cause that follows. */
  #describe(span: Span, next: string | undefined): Pick<Cause, 'actor' | 'text'> | undefined {
    const { name, where, attributes } = span
    if (isRequest(span)) {
      const request = this.#requests.get(span.id)
      const change = request && mainChange(request)
      const subresource = request?.record.attributes?.subresource
      const object = change ? refText(refOf((change.after ?? change.before)!)) : attributes.resource
      return {
        actor: request ? this.writerOf(request) : clientName(String(attributes.user ?? ''), ''),
        text: `${attributes.verb} ${subresource ? `${subresource} of ` : ''}${object}`,
      }
    }
    if (attributes.stepped) return { actor: 'debugger', text: name }
    if (name.startsWith('CRI ')) return { actor: `${processOf(where)} on ${machineOf(where)}`, text: name }
    if (!isLoopSpan(span)) return undefined
    if (attributes.pod) return { actor: `kubelet on ${machineOf(where)}`, text: `${name} ${attributes.pod}` }
    return { actor: next ?? processOf(where), text: name }
  }
}
