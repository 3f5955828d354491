import type { EtcdWrite } from '../../../../preload/contract/topics/etcd.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { isLeaseKey, type AppliedEntry, type KeyReader } from '../../../control-plane/etcd/operation-log.ts'
import type { Span, Trace } from '../../../kernel/trace.ts'
import type { Command } from '../history/command.ts'
import type { History } from '../history/history.ts'
import { objectsOf, type WriteFacts } from '../history/write-facts.ts'
import { requestSummary } from './request-summary.ts'
import type { ObservedRequest } from './request-stages.ts'

/** The key of an `etcd-write` that no API request made begins with this. */
export const directPrefix = 'direct '

const commitBytes = 450

/** One entry, as each member applied it. The list grows while members catch up. */
type Commit = [KeptEntry, ...KeptEntry[]]
/** A record must not keep a stopped member's store alive. */
type KeptEntry = Omit<AppliedEntry, 'name' | 'store'>
type Sender = Pick<EtcdWrite, 'client' | 'isUsers' | 'resource'>

/** Adds etcd's entries to the history: those of recorded API requests, and the user's own calls. */
export class EtcdHistory {
  readonly #trace: Trace
  readonly #history: History
  /** By the span that proposed the entry. */
  readonly #commits = new WeakMap<Span, Commit>()
  /** The keys of the member that led last. */
  store: KeyReader | undefined
  readonly close: () => void

  constructor(trace: Trace, history: History) {
    this.#trace = trace
    this.#history = history
    this.close = trace.on<AppliedEntry>('etcd-apply', (spanId, applied) => {
      if (applied.memberId === applied.leaderId) this.store = applied.store
      const span = trace.get(spanId)
      if (span) this.#applied(span, applied)
    })
  }

  /** They get the request's span, so that every step that names the request finds them. */
  addCommitsOf(request: ObservedRequest, writes: readonly WriteFacts[], command: Command | undefined): void {
    const { span, calls, userRoot } = request
    let sender: Sender | undefined
    for (const call of calls) {
      const commit = this.#commits.get(call)
      if (!commit) continue
      const { index, key, time, revision, changedKeys } = commit[0].operation
      const write = changedKeys > 0 ? writes.find((each) => each.revision === revision) : undefined
      // A controller outside the lab renews its Lease as the user, and that must not become the window's subject.
      const isWanted = userRoot ? command?.start || !isLeaseKey(key) : write && write.kind !== 'Event'
      if (!isWanted) continue
      sender ??= senderOf(request)
      const objects = write ? objectsOf(write) : []
      this.#history.add(eventOf(commit, `${span.id} ${index}`, call.where, objects, sender), span.id, {
        time,
        order: call.id,
        command,
        pool: userRoot && 'requests',
      })
    }
  }

  #applied(span: Span, { operation, clusterId, memberId, leaderId, members }: AppliedEntry): void {
    const { index, key } = operation
    if (isLeaseKey(key) && !this.#history.commands.ofSpan(span.id)) return
    const applied = { operation, clusterId, memberId, leaderId, members }
    const known = this.#commits.get(span)
    if (known?.[0].operation.index === index) return void known.push(applied)
    if (known && known[0].operation.index > index) return
    const commit: Commit = [applied]
    this.#commits.set(span, commit)
    const root = this.#trace.root(span.id)
    const isCall = span.where.startsWith('etcd@')
    if (!root || root.id !== (isCall ? span.parent : span.id)) return
    const command = this.#history.commands.ofRoot(root)
    if (!command?.start) return
    const sender = { client: command.title, isUsers: true, resource: '' }
    const member = members.find(({ id }) => id === memberId)
    const process = isCall ? span.where : `etcd@${member?.name ?? ''}`
    const pod = /^\/registry\/pods\/([^/]+\/[^/]+)$/.exec(key)?.[1]
    const event = eventOf(commit, `${directPrefix}${span.id} ${index}`, process, pod ? [`Pod/${pod}`] : [], sender)
    this.#history.add(event, span.id, { pool: 'requests' })
  }
}

function senderOf(request: ObservedRequest): Sender {
  const { client, isUsers, resource } = requestSummary(request)
  return { client, isUsers, resource }
}

function eventOf(commit: Commit, key: string, process: string, objects: readonly ObjectKey[], sender: Sender) {
  const bytes = commitBytes * commit[0].members.length + commit[0].operation.key.length
  return { kind: 'etcd-write', key, process, objects, facts: () => writeOf(commit, sender), bytes } as const
}

function writeOf(commit: Commit, sender: Sender): EtcdWrite {
  const [{ operation, clusterId, leaderId, members }] = commit
  const voters = members
    .filter(({ isLearner }) => !isLearner)
    .map(({ id, name }) => ({
      name,
      isLeader: id === leaderId,
      appliedAt: commit.find(({ memberId }) => memberId === id)?.operation.time,
    }))
  return { ...operation, ...sender, clusterId, members: voters.sort((a, b) => a.name.localeCompare(b.name)) }
}
