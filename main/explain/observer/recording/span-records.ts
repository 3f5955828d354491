import type { Span, Trace } from '../../../kernel/trace.ts'
import type { History } from '../history/history.ts'

/** Work that has no record of its own, and that a story tells from its span. */
function isTold({ name, attributes }: Span): boolean {
  return name === 'load routes' || 'step' in attributes
}

/** Adds such work of the user's commands to the history. Returns the function that stops it. */
export function recordSpans(trace: Trace, history: History): () => void {
  return trace.onSpan((span) => {
    if (!isTold(span) || !history.commands.ofSpan(span.id)) return
    const { id, name, where, start, attributes } = span
    const record = { key: String(id), process: where, objects: [], facts: { name, attributes }, bytes: 300 }
    history.add({ kind: 'span', ...record }, id, { time: start, order: id })
  }, 'end')
}
