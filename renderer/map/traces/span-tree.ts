import type { SpanView } from '../../../preload/contract/observe.ts'

/** A span with its position in the span tree. */
export interface SpanRow {
  readonly span: SpanView
  readonly depth: number
  readonly children: number
  readonly folded: boolean
}

/** Flattens the span tree depth-first, with siblings by start time. Spans whose parent is unknown become roots. */
export function spanRows(spans: readonly SpanView[], folded: ReadonlySet<number>): SpanRow[] {
  const known = new Set(spans.map((span) => span.id))
  const childrenOf = new Map<number, SpanView[]>()
  const roots: SpanView[] = []
  for (const span of spans) {
    if (span.parent !== 0 && known.has(span.parent) && span.parent !== span.id) {
      const siblings = childrenOf.get(span.parent)
      if (siblings) siblings.push(span)
      else childrenOf.set(span.parent, [span])
    } else roots.push(span)
  }
  const rows: SpanRow[] = []
  const stack = roots
    .sort(byStart)
    .reverse()
    .map((span) => ({ span, depth: 0 }))
  while (stack.length > 0) {
    const { span, depth } = stack.pop()!
    const children = childrenOf.get(span.id) ?? []
    rows.push({ span, depth, children: children.length, folded: folded.has(span.id) })
    if (!folded.has(span.id))
      for (const child of children.sort(byStart).reverse()) stack.push({ span: child, depth: depth + 1 })
  }
  return rows
}

function byStart(a: SpanView, b: SpanView): number {
  return a.start - b.start || a.id - b.id
}

export interface TimeRange {
  readonly from: number
  readonly to: number
}

/** The range from the first start to the last end. A running span counts with its start. */
export function rangeOf(spans: readonly SpanView[]): TimeRange {
  let from = Infinity
  let to = -Infinity
  for (const span of spans) {
    if (span.start < from) from = span.start
    if ((span.end ?? span.start) > to) to = span.end ?? span.start
  }
  return from === Infinity ? { from: 0, to: 1 } : { from, to: Math.max(to, from + 0.1) }
}

/** Maps times to 0…1 and back. Long waits are compressed, so that a millisecond shows beside an image pull. */
export function timeScale(
  spans: readonly SpanView[],
  { from, to }: TimeRange,
): { position(at: number): number; time(position: number): number } {
  const inside = spans.flatMap(({ start, end }) => [start, end ?? start]).filter((at) => at > from && at < to)
  const times = [...new Set([from, ...inside, to])].sort((a, b) => a - b)
  let total = 0
  const positions = times
    .map((at, index) => (total += (at - (times[index - 1] ?? at)) ** 0.28))
    .map((sum) => sum / total)
  return { position: (at) => interpolate(times, positions, at), time: (at) => interpolate(positions, times, at) }
}

function interpolate(domain: readonly number[], range: readonly number[], value: number): number {
  let index = 0
  while (index < domain.length - 2 && domain[index + 1]! < value) index++
  const part = (value - domain[index]!) / (domain[index + 1]! - domain[index]!)
  return range[index]! + part * (range[index + 1]! - range[index]!)
}

const routine = /^(etcd |KV\/|GET |CRI (List|\w*Status|Usage))|\/(events(\/[^/]+)?|token)$/

/** Leaves out storage calls, reads, Events and reconciles without effect. Their children move up. */
export function withoutRoutine(spans: readonly SpanView[], keepId: number): SpanView[] {
  const keptAncestor = new Map<number, number>()
  const kept: SpanView[] = []
  for (const span of spans) {
    const parent = keptAncestor.get(span.parent) ?? span.parent
    if (kept.length > 1 && span.id !== keepId && routine.test(span.name) && !span.attributes.error)
      keptAncestor.set(span.id, parent)
    else kept.push({ ...span, parent })
  }
  const parents = new Set(kept.map(({ parent }) => parent))
  return kept.filter(
    ({ id, name, attributes }, index) =>
      index === 0 || id === keepId || parents.has(id) || attributes.error || !name.startsWith('sync '),
  )
}

/** Extracts the process from `process@machine`. */
export function processOf(where: string): string {
  return where.slice(0, where.indexOf('@') < 0 ? where.length : where.indexOf('@'))
}
