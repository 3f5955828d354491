import type { Span } from '../../kernel/trace.ts'
import { attribute, machineOf, plural, type Action, type Folded } from './action.ts'
import type { TraceIndex } from './trace-index.ts'

const some = (count: number, noun: string): string => (count === 1 ? `the ${noun}` : `${count} ${plural(noun)}`)

const criCalls: Readonly<Record<string, readonly [title: string, sentence: (group: Folded) => string]>> = {
  'CRI RunPodSandbox': [
    'Sandbox created',
    () =>
      'The kubelet sees a Pod bound to its node and has the runtime create a sandbox, which holds the Pod’s network.',
  ],
  'CRI PullImage': ['Image pulled', ({ details }) => `The kubelet has the runtime pull ${details} from the registry.`],
  'CRI StartContainer': [
    'Container started',
    ({ count }) => `The kubelet has the runtime create and start ${some(count, 'container')}.`,
  ],
  'CRI StopContainer': [
    'Container stopped',
    ({ count }) =>
      `The runtime signals ${some(count, 'container')} to stop, and kills what still runs after the grace period.`,
  ],
}

function routeAction(span: Span): Action {
  const isRemoved = span.attributes.removed === true
  return {
    span,
    actor: attribute(span, 'proxy').replace(/^the /, ''),
    title: isRemoved ? 'Routes removed' : 'Routes loaded',
    subject: attribute(span, 'about'),
    detail: attribute(span, 'about'),
    sentence: ({ details }) =>
      isRemoved
        ? `The proxy drops the rules of ${details} from its route table.`
        : `The proxy loads the rules of ${details} into its route table, and matches new requests against them.`,
    hops: [],
    settles: true,
  }
}

/** Work on a node that writes no object: CRI calls, kube-proxy's rules and an HTTP proxy's routes. */
export function nodeActions(index: TraceIndex, span: Span): Action[] {
  const node = machineOf(span.where)
  if (span.name === 'sync proxy rules')
    return [
      {
        span,
        actor: 'kube-proxy',
        title: 'Service rules synced',
        subject: node,
        sentence: ({ named }) =>
          `kube-proxy syncs the rules on ${named('node')}, so that Service traffic goes only to ready endpoints.`,
        hops: index.watchHop(span, span.where),
        settles: true,
      },
    ]
  if (span.name === 'load routes') return [routeAction(span)]
  const known = criCalls[span.name]
  if (!known || span.end === undefined) return []
  const call = span.name.slice('CRI '.length)
  const error = attribute(span, 'error')
  const kubelet = `kubelet@${node}`
  const woken = call === 'RunPodSandbox' || call === 'StopContainer'
  return [
    {
      span,
      actor: 'kubelet',
      title: error ? `${call} failed` : known[0],
      subject: `${node}/${attribute(span, 'about')}`,
      detail: attribute(span, 'about'),
      sentence: error ? ({ details }) => `The runtime fails the kubelet’s ${call} call for ${details}.` : known[1],
      minor: error === '' && call !== 'StartContainer',
      failed: error !== '',
      hops: [
        ...(woken ? index.watchHop(span, kubelet) : []),
        { from: kubelet, to: span.where, kind: 'node', label: call },
      ],
      facts: [
        ['CRI call', `${call} ${attribute(span, 'about')}`],
        ['Duration', `${Math.round(span.end - span.start)} ms`],
        ['Error', error],
      ],
    },
  ]
}
