import type { RequestDetail } from '../../../../preload/contract/dashboards.ts'
import { processOf } from '../../../../preload/contract/process-id.ts'
import type { Hop } from '../../../../preload/contract/story.ts'
import type { Span } from '../../../kernel/trace.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import type { WriteFacts } from '../../observer/history/write-facts.ts'
import { observed, type Act, type RequestAnswer, type Observation } from '../acts/event.ts'
import { attribute } from './attribute.ts'
import {
  codeOf,
  existenceChecks,
  isDiscovery,
  isRead,
  mayEndAtDiscovery,
  rejectedRequests,
  userRequests,
  type UserRequest,
} from './user-requests.ts'

const isResource = ({ request }: UserRequest): boolean => Boolean(request.span.attributes.resource)

/** The user's main requests: the writes and relays or, if there are none, the reads of objects. */
export function readRequests(records: readonly StoredRecord[]): Observation[] {
  const all = userRequests(records)
  const checks = existenceChecks(all)
  // `kubectl run -it` both writes and attaches.
  const work = all.filter((each) => (isRead(each) ? each.request.isRelayed && isResource(each) : !checks.has(each)))
  const reads = all.filter(isResource)
  const last = all.slice(-1).filter((each) => !isDiscovery(each) || mayEndAtDiscovery(each.record.command))
  const main = [work, reads].find((list) => list.length > 0) ?? last
  // A command can also fail at a request that only prepares those.
  const fatal = rejectedRequests(all).filter((each) => each.record.command?.failed && !main.includes(each))
  const told = main.length > 0 ? fatal.filter(isResource) : fatal.slice(-1)
  // Helm also sends the objects that have not changed.
  const isIdle = (each: UserRequest): boolean =>
    !isRead(each) && codeOf(each) === 200 && each.request.writes.length === 0 && !each.request.isRelayed
  const hasWrites = main.some(({ request }) => request.writes.length > 0)
  const deferred = new Set(all.filter((each) => codeOf(each) === 429).map(({ request }) => request.span.name))
  const isRetry = (each: UserRequest): boolean => deferred.has(each.request.span.name) && codeOf(each) < 400
  // A retry is told once its answer is known.
  const isTold = (each: UserRequest): boolean => !(hasWrites && isIdle(each)) && !(isRetry(each) && codeOf(each) === 0)
  return [...main.filter(isTold), ...told].flatMap((sent) => readRequest(sent, isRetry(sent)))
}

function requestedAct(span: Span, isRetry: boolean): Act {
  const target = span.name.replace(/^\S+ /, '').replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/[^/]+\/(?=.))?/, '')
  return { type: 'requested', verb: attribute(span, 'verb'), target, subresource: target.split('/')[2] ?? '', isRetry }
}

function readRequest(sent: UserRequest, isRetry: boolean): Observation[] {
  const { record, request, root } = sent
  const { span, calls, writes, rejection } = request
  const client = processOf(root.where)
  const outside = `${client}@outside`
  const method = attribute(root, 'method')
  const kind = method === 'GET' ? 'read' : 'write'
  // Earlier writes only prepare the last, such as the allocation of a Service's address.
  const write = rejection ? undefined : writes.at(-1)
  // The span is live, and this version of the record may be older.
  const detail = write ? undefined : (factsOf(record) as RequestDetail)
  const code = detail?.code ?? Number(span.attributes.code)
  const picture = { component: 'api-server', spanIds: [span.id] } as const
  const subject = String(root.id)
  const asked = observed(record, {
    order: root.id,
    actor: client,
    act: requestedAct(span, isRetry),
    subject,
    write,
    picture: {
      ...picture,
      hops: [{ from: outside, to: span.where, kind, label: `${method} ${attribute(span, 'resource')}` }],
      facts: [
        ['Request', span.name],
        ['User', attribute(span, 'user')],
        ['Authorization', attribute(span, 'authorization')],
      ],
    },
  })
  const reply: Hop = { from: span.where, to: outside, kind, label: code ? `HTTP ${code}` : 'stream' }
  const answer = (act: Act, hops: Hop[] = []): Observation[] => [
    asked,
    observed(record, {
      order: (calls.findLast((call) => 'webhook' in call.attributes) ?? span).id + 0.1,
      actor: 'API server',
      act,
      subject,
      picture: { ...picture, hops: [...hops, reply], facts: act.type === 'rejected' ? act.rejection.facts : [] },
    }),
  ]
  if (detail?.relay) {
    const kubelets = calls.filter(({ name }) => name.startsWith('serve /')).slice(0, 1)
    const hopTo = ({ where, name }: Span): Hop => ({ from: span.where, to: where, kind: 'node', label: name.slice(6) })
    return answer({ type: 'relayed', detail }, kubelets.map(hopTo))
  }
  if (rejection) return answer({ type: 'rejected', code, rejection, isFatal: record.command?.failed ?? true })

  // The API server may clean up after a deletion, within the same request.
  const own = write && calls.find(({ name }) => name === `KV/Txn ${write.etcdKey}`)
  const etcd = own ?? calls.findLast(({ where }) => where.startsWith('etcd@'))
  const toEtcd = (label: string): Hop[] => (etcd ? [{ from: span.where, to: etcd.where, kind: 'storage', label }] : [])
  if (write)
    return [
      asked,
      ...readStorage(sent, write, etcd, [...toEtcd(write.effect.type === 'deleted' ? 'delete' : 'put'), reply]),
    ]
  const error = detail?.error ?? ''
  if (code === 0 && !error) return [asked]
  const how = answerOf(sent, error, etcd)
  return answer({ type: 'answered', how, error }, how.startsWith('from') ? toEtcd('range') : [])
}

function answerOf({ request, root }: UserRequest, error: string, etcd: Span | undefined): RequestAnswer {
  if (error) return 'stream error'
  if (attribute(request.span, 'verb') === 'watch') return 'watch'
  if (/[?&]dryRun=/.test(attribute(root, 'path'))) return 'dry run'
  if (attribute(root, 'method') !== 'GET') return 'unchanged'
  if (!etcd) return 'from memory'
  return etcd.name.endsWith('/registry/-') ? 'from cache' : 'from etcd'
}

/** The API server's write, and etcd's part in it. */
function readStorage(
  { record, request: { span } }: UserRequest,
  write: WriteFacts,
  etcd: Span | undefined,
  hops: Hop[],
): Observation[] {
  const order = (etcd ?? span).id
  const spanIds = [span.id]
  const key = ['etcd key', write.etcdKey] as const
  const stored = observed(record, {
    order,
    actor: 'API server',
    act: write.effect,
    subject: write.name,
    write,
    picture: { component: 'api-server', spanIds, hops, facts: [key] },
  })
  if (!etcd) return [stored]
  const revision = String(write.revision)
  const committed = observed(record, {
    order: order + 0.1,
    actor: 'etcd',
    act: { type: 'committed' },
    subject: revision,
    write,
    picture: {
      component: 'etcd',
      process: etcd.where,
      spanIds,
      hops: [{ from: etcd.where, to: span.where, kind: 'watch', label: `revision ${revision}` }],
      facts: [key, ['Revision', revision]],
    },
  })
  return [stored, committed]
}
