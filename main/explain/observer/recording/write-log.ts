import type { Span, Trace } from '../../../kernel/trace.ts'
import type { EtcdWriteView } from '../../../../preload/contract/etcd.ts'

const writesMax = 8_192
const transaction = 'KV/Txn '
const requestName = /^[A-Z]+ \//

interface Write {
  readonly span: Span
  readonly request: Span | undefined
  readonly cause: string
}

/** Maps each revision of a key to the request that wrote it. etcd has the values, and the spans identify the client. */
export class WriteLog {
  /** A ring buffer. It is searched on reading, which is rare, so that a write costs no index. */
  readonly #writes: Write[] = []
  readonly #revisions: number[] = []
  #count = 0
  readonly #trace: Trace
  readonly #stop: () => void

  constructor(trace: Trace) {
    this.#trace = trace
    this.#stop = trace.onSpan((span) => {
      if (span.name.startsWith(transaction) && typeof span.attributes.revision === 'number')
        this.#note(span, span.attributes.revision)
    }, 'end')
  }

  /** The write that created this version of the key, or undefined if it was not seen or has been evicted. */
  of(key: string, modRevision: number): EtcdWriteView | undefined {
    const write = this.#find(key, modRevision)
    if (!write) return undefined
    const { span, request, cause } = write
    // Read lazily: the request's span gets its user only when it ends, after the write.
    return {
      time: span.end ?? span.start,
      spanId: span.id,
      request: request?.name ?? '',
      user: String(request?.attributes.user ?? ''),
      cause,
    }
  }

  close(): void {
    this.#stop()
  }

  #note(span: Span, revision: number): void {
    const root = this.#trace.root(span.id)
    const slot = this.#count++ % writesMax
    this.#revisions[slot] = revision
    this.#writes[slot] = {
      span,
      request: this.#requestAbove(span),
      cause: root?.where.endsWith('@outside') || root?.attributes.user === true ? root.name : '',
    }
  }

  /** The oldest counts: a transaction whose comparison failed reports the revision of an earlier write to the key. */
  #find(key: string, revision: number): Write | undefined {
    const revisions = this.#revisions
    let found: Write | undefined
    for (let slot = revisions.indexOf(revision); slot >= 0; slot = revisions.indexOf(revision, slot + 1)) {
      const write = this.#writes[slot]!
      if (write.span.name === transaction + key && (!found || write.span.end! < found.span.end!)) found = write
    }
    return found
  }

  #requestAbove(span: Span): Span | undefined {
    let at: Span | undefined = span
    while (at && !(at.where.startsWith('kube-apiserver@') && requestName.test(at.name))) at = this.#trace.get(at.parent)
    return at
  }
}
