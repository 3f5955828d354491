import type { Hop } from '../../../preload/contract/explain.ts'
import type { ObjectChange } from '../../api/contracts/object-change.ts'
import type { Span } from '../../kernel/trace.ts'
import type { Rejection } from './rejection.ts'

export interface RecordedTrace {
  readonly root: Span
  readonly spans: readonly Span[]
  /** Keyed by the id of the request's span. */
  readonly changes: ReadonlyMap<number, readonly ObjectChange[]>
  readonly partial: boolean
  /** Set if the API server rejected the user's own request. */
  readonly rejection?: Rejection
}

export const isRequest = (span: Span): boolean => span.where.startsWith('kube-apiserver@') && 'verb' in span.attributes

/** Ancestry queries on one trace. */
export class TraceIndex {
  readonly trace: RecordedTrace
  readonly #byId: ReadonlyMap<number, Span>

  constructor(trace: RecordedTrace) {
    this.trace = trace
    this.#byId = new Map(trace.spans.map((span) => [span.id, span]))
  }

  ancestor(span: Span, matches: (span: Span) => boolean): Span | undefined {
    let at = this.#byId.get(span.parent)
    while (at && !matches(at)) at = this.#byId.get(at.parent)
    return at
  }

  /** The first span that a request caused without another request in between. */
  within(request: Span, matches: (span: Span) => boolean): Span | undefined {
    return this.trace.spans.find((span) => matches(span) && this.ancestor(span, isRequest) === request)
  }

  changesOf(request: Span): readonly ObjectChange[] {
    return this.trace.changes.get(request.id) ?? []
  }

  /** The watch event that led `receiver` to this span. */
  watchHop(span: Span, receiver: string): Hop[] {
    const request = this.ancestor(span, (each) => this.changesOf(each).length > 0)
    if (!request) return []
    const { before, after } = this.changesOf(request)[0]!
    return [{ from: request.where, to: receiver, kind: 'watch', label: `watch ${(after ?? before)!.kind}` }]
  }
}
