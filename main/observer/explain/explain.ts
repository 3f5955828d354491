import type { Explanation, ExplainStep, ObjectDelta } from '../../../preload/contract/explain.ts'
import type { Span } from '../../kernel/trace.ts'
import { attribute, listed, plural, processOf, type Action } from './action.ts'
import { clientActions } from './client-actions.ts'
import { nodeActions } from './node-actions.ts'
import { isRequest, TraceIndex, type RecordedTrace } from './trace-index.ts'
import { writeActions } from './write-actions.ts'
import { shortened } from './shorten.ts'

/** Beyond this many steps, minor ones are left out. */
const stepsWanted = 12
const deltasMax = 30

/** Condenses the traces of one command's requests into steps, merging repeated actions. */
export function explain(traces: readonly RecordedTrace[]): Explanation {
  const groups = new Map<string, Action[]>()
  for (const action of traces.flatMap(actionsOf).sort((a, b) => a.span.id - b.span.id)) {
    const key = `${action.actor}/${action.title}${action.variant ? `/${action.variant}` : ''}`
    const group = groups.get(key)
    if (group) group.push(action)
    else groups.set(key, [action])
  }
  const start = Math.min(...traces.map(({ root }) => root.start))
  const steps = [...groups]
    .filter(([, actions]) => groups.size <= stepsWanted || !actions.every(({ minor }) => minor))
    .map(([key, actions]) => stepOf(key, actions, start))
    .sort((a, b) => a.spanId - b.spanId)
  return { steps, partial: traces.some(({ partial }) => partial) }
}

function actionsOf(trace: RecordedTrace): Action[] {
  if ('step' in trace.root.attributes) return [localStep(trace.root)]
  const index = new TraceIndex(trace)
  // A debugger's step sends no request of its own.
  const { stepped } = trace.root.attributes
  const own = stepped ? undefined : trace.spans.find(isRequest)
  if (!own && !stepped) return [unanswered(trace.root)]
  const effects = trace.spans.flatMap((span) => {
    if (span === own) return []
    if (isRequest(span)) return writeActions(index, span)
    return 'webhook' in span.attributes ? [webhookCall(span)] : nodeActions(index, span)
  })
  return own ? [...effects, ...clientActions(index, own)] : effects
}

function localStep(root: Span): Action {
  return {
    span: root,
    actor: processOf(root.where),
    title: attribute(root, 'step'),
    subject: String(root.id),
    failed: root.attributes.failed === true,
    sentence: () => attribute(root, 'sentence'),
    hops: [],
  }
}

function unanswered(root: Span): Action {
  return {
    span: root,
    actor: processOf(root.where),
    title: 'No answer',
    subject: '',
    failed: true,
    sentence: () => 'The request has not reached an API server.',
    hops: [],
  }
}

function webhookCall(span: Span): Action {
  const phase = span.name.includes('mutating') ? 'Mutating' : 'Validating'
  return {
    span,
    actor: 'API server',
    title: `${phase} webhook called`,
    subject: attribute(span, 'webhook'),
    sentence: ({ named }) => `During admission, the API server asks ${named('webhook')} to review the object.`,
    hops: [{ from: span.where, to: 'webhook@', kind: 'read', label: 'AdmissionReview' }],
  }
}

function stepOf(key: string, actions: readonly Action[], start: number): ExplainStep {
  const first = actions[0]!
  const { span, sentence } = first.settles ? actions.at(-1)! : first
  const count = new Set(actions.map(({ change, subject }) => change?.key ?? subject)).size
  const hops = new Map<string, Action['hops'][number]>()
  for (const hop of (first.settles ? [...actions].reverse() : actions).flatMap((action) => action.hops))
    if (hop.from !== hop.to && !hops.has(`${hop.from}>${hop.to}`)) hops.set(`${hop.from}>${hop.to}`, hop)
  return {
    key,
    actor: first.actor,
    title: count > 1 ? `${count} × ${first.title}` : first.title,
    sentence: sentence({
      count,
      details: listed(actions.flatMap(({ detail }) => detail ?? []).sort()),
      named: (kind) => (count > 1 ? `${count} ${plural(kind)}` : `${kind} ${first.subject}`),
    }),
    ...(first.nearestRule && { nearestRule: first.nearestRule }),
    failed: first.failed ?? false,
    offsetMs: span.start - start,
    spanId: span.id,
    hops: [...hops.values()],
    facts: first.facts?.filter(([, value]) => value !== '') ?? [],
    deltas: deltasOf(actions),
  }
}

function deltasOf(actions: readonly Action[]): ObjectDelta[] {
  const deltas = new Map<string, ObjectDelta>()
  for (const { change } of actions)
    if (change) deltas.set(change.key, { before: (deltas.get(change.key) ?? change).before, after: change.after })
  return shortened([...deltas.values()].slice(0, deltasMax))
}
