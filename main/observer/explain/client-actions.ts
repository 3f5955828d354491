import type { Hop } from '../../../preload/contract/explain.ts'
import type { Span } from '../../kernel/trace.ts'
import { attribute, processOf, type Action } from './action.ts'
import { causeOfCode } from './rejection.ts'
import type { TraceIndex } from './trace-index.ts'

const subresourceVerbs = new Map([
  ['eviction', 'evict'],
  ['log', 'fetch the logs of'],
  ['exec', 'run a command in'],
  ['attach', 'attach to'],
  ['portforward', 'forward a port to'],
])

/** The actions for the user's own request and the API server's handling of it. */
export function clientActions(index: TraceIndex, request: Span): Action[] {
  const { root } = index.trace
  const client = processOf(root.where)
  const outside = `${client}@outside`
  const [verb, user] = [attribute(request, 'verb'), attribute(request, 'user')]
  const path = request.name.replace(/^\S+ /, '')
  const target = path.replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/[^/]+\/(?=.))?/, '')
  const method = attribute(root, 'method')
  const kind = method === 'GET' ? 'read' : 'write'
  const code = Number(request.attributes.code ?? 0)
  const written = index.changesOf(request).at(-1)
  const object = written?.after ?? written?.before
  const [, name, subresource = ''] = target.split('/')
  const special = subresourceVerbs.get(subresource)
  const intent = object
    ? `${special ?? verb} ${object.kind} ${object.metadata.name}`
    : special
      ? `${special} ${name}`
      : `${verb} ${target}`
  const sent: Action = {
    span: root,
    actor: client,
    title: 'Request sent',
    subject: String(root.id),
    detail: intent,
    sentence: ({ details }) => `${client === 'window' ? 'This window' : client} asks the API server to ${details}.`,
    hops: [{ from: outside, to: request.where, kind, label: `${method} ${attribute(request, 'resource')}` }],
    facts: [
      ['Request', request.name],
      ['User', user],
      ['Authorization', attribute(request, 'authorization')],
    ],
  }
  const reply: Hop = { from: request.where, to: outside, kind, label: code ? `HTTP ${code}` : 'stream' }
  const answer = (title: string, sentence: string, hops: Hop[] = []): Action => ({
    span: index.within(request, (span) => 'webhook' in span.attributes) ?? request,
    actor: 'API server',
    title,
    subject: String(root.id),
    sentence: () => sentence,
    hops: [...hops, reply],
    failed: code >= 400,
  })
  if (code >= 400) {
    const { cause = causeOfCode(code), nearestRule = '', facts = [] } = index.trace.rejection ?? {}
    const rejected = answer(`Request rejected (${code})`, `The API server rejects the request because ${cause}.`)
    return [sent, { ...rejected, facts, nearestRule, variant: cause }]
  }

  const etcd = index.within(request, (span) => span.where.startsWith('etcd@'))
  const toEtcd = (label: string): Hop[] =>
    etcd ? [{ from: request.where, to: etcd.where, kind: 'storage', label }] : []
  // Earlier writes only prepare the last, such as the allocation of a Service's address.
  const stored = index
    .changesOf(request)
    .slice(-1)
    .map((change): Action => {
      const { before, after } = change
      const { kind: objectKind = 'Object', metadata } = (after ?? before)!
      const terminating = after?.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp
      const [outcome, does, where] = !after
        ? ['deleted', 'deletes', 'from etcd']
        : terminating
          ? ['terminating', 'marks', 'for deletion in etcd']
          : before
            ? ['updated', 'updates', 'in etcd']
            : ['stored', 'stores', 'in etcd']
      return {
        span: index.within(request, (span) => span.name === `KV/Txn ${change.key}`) ?? request,
        actor: 'API server',
        title: `${objectKind} ${outcome}`,
        subject: metadata.name ?? '',
        sentence: ({ named }) =>
          `The API server authenticates, authorizes and admits the request, then ${does} ${named(objectKind)} ${where}.`,
        hops: [...toEtcd(after ? 'put' : 'delete'), reply],
        facts: [['etcd key', change.key]],
        change,
      }
    })
  if (stored.length > 0) return [sent, ...stored]

  const kubelet = index.within(request, (span) => span.name.startsWith('serve /'))
  if (kubelet) {
    const hop: Hop = { from: request.where, to: kubelet.where, kind: 'node', label: kubelet.name.slice(6) }
    const sentence = 'The API server connects to the kubelet on the node and relays its stream to the client.'
    return [sent, answer('Relayed to the kubelet', sentence, [hop])]
  }
  if (verb === 'watch') return [sent, answer('Watch opened', 'The API server streams each change as it happens.')]
  if (code === 0 || index.trace.partial) return [sent]
  if (/[?&]dryRun=/.test(attribute(root, 'path')))
    return [sent, answer('Dry run', 'The API server admits and validates the request, but stores nothing.')]
  if (kind === 'write')
    return [sent, answer('Nothing stored', 'The API server answers without changing an object, so nothing reacts.')]
  const source = !etcd
    ? 'answers without reading etcd'
    : etcd.name.endsWith('/registry/-')
      ? 'answers from its watch cache, after checking with etcd that the cache is current'
      : 'reads the stored state from etcd; nothing changes'
  return [sent, answer('Read answered', `The API server authorizes the request and ${source}.`, toEtcd('range'))]
}
