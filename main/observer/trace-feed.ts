import { Queue } from '../kernel/queue.ts'
import type { Span, Trace } from '../kernel/trace.ts'
import { BridgeError } from '../../preload/contract/bridge.ts'
import type { SpanView, TraceSummary } from '../../preload/contract/observe.ts'
import type { Explanation } from '../../preload/contract/explain.ts'
import type { ObjectChange } from '../api/contracts/object-change.ts'
import type { RequestRecord } from '../control-plane/apiserver/pipeline/request-record.ts'
import { Coalescer } from './coalesce.node.ts'
import { explain } from './explain/explain.ts'
import { rejectionOf, type Rejection } from './explain/rejection.ts'

const treesMax = 400
const spansPerTreeMax = 2_000
/** Stored size of the object versions kept for explanations. */
const changeBytesMax = 16 * 1024 * 1024

/** Shared by the trees that keep no changes, which are nearly all. */
const noChanges = new Map<number, ObjectChange[]>()

interface Tree {
  readonly root: Span
  readonly spans: Span[]
  lastAt: number
  count: number
  changes: Map<number, ObjectChange[]>
  changeBytes: number
  partial: boolean
  /** The user's own request. Its record can be large, so it is dropped when the request ends. */
  request?: { readonly spanId: number; record: RequestRecord | undefined }
  rejection?: Rejection
}

/** Groups spans into trees by their root as they arrive. Adding a span costs one lookup, not a walk to the root. */
export class TraceFeed {
  readonly #trees = new Map<number, Tree>()
  /** Trees that no user request started, oldest first. */
  readonly #background = new Queue<Tree>()
  readonly #treeOf = new Map<number, Tree>()
  readonly #pokes = new Set<(tree: Tree) => void>()
  readonly #stops: (() => void)[]
  /** Trees that hold object versions, oldest first. */
  readonly #withChanges = new Set<Tree>()
  #changeBytes = 0

  constructor(trace: Trace) {
    this.#stops = [
      trace.onSpan((span) => this.#note(span)),
      trace.onEvent((spanId, event) => {
        if (event.name === 'object-change') this.#keepChange(spanId, event as ObjectChange)
        else if (event.name === 'request-record') this.#keepRequest(spanId, event as RequestRecord)
      }),
    ]
  }

  rootOf(spanId: number): number {
    const tree = this.#treeOf.get(spanId)
    if (!tree) throw new BridgeError({ code: 'not-found', message: `span ${spanId} has expired` })
    return tree.root.id
  }

  listenRoots(limit: number, userOnly: boolean, emit: (traces: readonly TraceSummary[]) => void): () => void {
    const collect = (): TraceSummary[] => {
      const summaries: TraceSummary[] = []
      for (const tree of [...this.#trees.values()].reverse()) {
        if (summaries.length >= limit) break
        const user = tree.root.attributes.user === true
        if ((userOnly && !user) || tree.root.attributes.heartbeat === true) continue
        const changed = tree.changes.size > 0 || tree.partial
        summaries.push({
          root: viewOf(tree.root),
          spanCount: tree.count,
          lastAt: tree.lastAt,
          user,
          ...(changed && { changed }),
        })
      }
      return summaries
    }
    const coalescer = new Coalescer(500, () => emit(collect()))
    const poke = (tree: Tree): void => {
      if (!userOnly || tree.root.attributes.user === true) coalescer.poke()
    }
    this.#pokes.add(poke)
    emit(collect())
    return () => {
      coalescer.stop()
      this.#pokes.delete(poke)
    }
  }

  listenTree(rootId: number, emit: (spans: readonly SpanView[]) => void): () => void {
    const tree = this.#trees.get(rootId)
    if (!tree) throw new BridgeError({ code: 'not-found', message: `trace ${rootId} has expired` })
    const send = (): void => emit([...tree.spans].sort((a, b) => a.start - b.start || a.id - b.id).map(viewOf))
    const coalescer = new Coalescer(250, send)
    const poke = (changed: Tree): void => {
      if (changed === tree) coalescer.poke()
    }
    this.#pokes.add(poke)
    send()
    return () => {
      coalescer.stop()
      this.#pokes.delete(poke)
    }
  }

  listenExplanation(rootIds: readonly number[], emit: (explanation: Explanation) => void): () => void {
    const trees = new Set(rootIds.flatMap((id) => this.#trees.get(id) ?? []))
    if (trees.size === 0) throw new BridgeError({ code: 'not-found', message: 'the trace has expired' })
    let sent = ''
    const send = (): void => {
      const explanation = explain([...trees])
      const text = JSON.stringify(explanation)
      if (text !== sent) emit(explanation)
      sent = text
    }
    const coalescer = new Coalescer(500, send)
    const poke = (changed: Tree): void => {
      if (trees.has(changed)) coalescer.poke()
    }
    this.#pokes.add(poke)
    send()
    return () => {
      coalescer.stop()
      this.#pokes.delete(poke)
    }
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  #keepRequest(spanId: number, record: RequestRecord): void {
    const tree = this.#treeOf.get(spanId)
    if (tree?.root.attributes.user === true) tree.request ??= { spanId, record }
  }

  #keepChange(spanId: number, change: ObjectChange): void {
    const tree = this.#treeOf.get(spanId)
    if (tree?.root.attributes.user !== true) return
    if (tree.changes === noChanges) tree.changes = new Map()
    const known = tree.changes.get(spanId)
    if (known) known.push(change)
    else tree.changes.set(spanId, [change])
    tree.changeBytes += change.bytes
    this.#changeBytes += change.bytes
    this.#withChanges.add(tree)
    for (const oldest of this.#withChanges) {
      if (this.#changeBytes <= changeBytesMax) break
      this.#dropChanges(oldest)
    }
  }

  #dropChanges(tree: Tree): void {
    if (!this.#withChanges.delete(tree)) return
    this.#changeBytes -= tree.changeBytes
    tree.changeBytes = 0
    tree.changes.clear()
    tree.partial = true
  }

  #note(span: Span): void {
    let tree = this.#treeOf.get(span.id)
    if (!tree) {
      tree = this.#treeOf.get(span.parent) ?? this.#addTree(span)
      tree.count++
      if (tree.spans.length < spansPerTreeMax) {
        tree.spans.push(span)
        this.#treeOf.set(span.id, tree)
      } else tree.partial = true
    }
    if (tree.request?.record && tree.request.spanId === span.id && span.end !== undefined) {
      const code = Number(span.attributes.code)
      if (code >= 400) tree.rejection = rejectionOf(tree.request.record, code)
      tree.request.record = undefined
    }
    tree.lastAt = span.end ?? span.start
    if (this.#pokes.size > 0) for (const poke of this.#pokes) poke(tree)
  }

  #addTree(root: Span): Tree {
    // Evict first. If the new tree were evicted, the spans that it gets afterwards would never be removed.
    if (this.#trees.size >= treesMax) this.#evictOldest()
    const tree: Tree = {
      root,
      spans: [],
      lastAt: root.start,
      count: 0,
      changes: noChanges,
      changeBytes: 0,
      partial: false,
    }
    this.#trees.set(root.id, tree)
    if (root.attributes.user !== true) this.#background.push(tree)
    return tree
  }

  /** Evicts the oldest tree. Trees of user requests are evicted last. */
  #evictOldest(): void {
    const oldest = this.#background.shift() ?? this.#trees.values().next().value
    if (!oldest) return
    this.#dropChanges(oldest)
    this.#trees.delete(oldest.root.id)
    for (const span of oldest.spans) this.#treeOf.delete(span.id)
  }
}

function viewOf(span: Span): SpanView {
  const { id, parent, name, where, start, end, attributes } = span
  return end === undefined
    ? { id, parent, name, where, start, attributes }
    : { id, parent, name, where, start, end, attributes }
}
