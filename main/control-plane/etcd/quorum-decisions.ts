import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import type { Process } from '../../kernel/machine.ts'
import { code, prose } from '../../text/marked-text.ts'
import type { Member } from './client.ts'
import type { SnapshotMetadata } from './raft/messages.ts'
import type { Raft } from './raft/raft.ts'
import type { ComponentDecision } from '../../../preload/contract/topics/decisions.ts'

const nodeKey = ({ name }: Pick<Member, 'name'>): ObjectKey => `Node//${name}`

/** Tells the stories of a member's elections and of its quorum. It only reads Raft's state. */
export class QuorumDecisions {
  readonly #process: Process
  readonly #raft: Raft<SnapshotMetadata>
  readonly #members: () => readonly Member[]
  /** How long an election may take before the quorum counts as lost. */
  readonly #patienceMs: number
  readonly #silent = new Set<string>()
  #lastLeader = ''
  /** The members that were missing when the quorum was lost. Empty while there is a quorum. */
  #absent: readonly ObjectKey[] = []
  /** Infinity once the loss has been told. */
  #ledAt: number

  constructor(process: Process, raft: Raft<SnapshotMetadata>, members: () => readonly Member[], patienceMs: number) {
    this.#process = process
    this.#raft = raft
    this.#members = members
    this.#patienceMs = patienceMs
    this.#ledAt = process.clock.now()
  }

  leaderElected(): void {
    const { id, leader, term } = this.#raft
    const voters = this.#voters()
    const former = voters.find((member) => member.id === this.#lastLeader && member.id !== id)
    this.#lastLeader = leader
    this.#silent.clear()
    if (leader !== '' && this.#absent.length > 0) return this.#quorumRestored(voters)
    if (leader !== id || voters.length < 2) return
    this.#emit({
      type: 'elected',
      // A candidate wins at the vote that makes a majority.
      saw: prose`${former ? prose`the member on ${code(former.name)} no longer leads` : 'there is no leader'}, and ${code(this.#process.machine.name)} has ${(voters.length >> 1) + 1} of ${voters.length} votes, which is a majority (quorum)`,
      action: prose`makes the member on ${code(this.#process.machine.name)} its leader for term ${term}`,
      others: former ? [nodeKey(former)] : [],
    })
  }

  /** Call before each tick. */
  check(): void {
    const raft = this.#raft
    const now = this.#process.clock.now()
    if (raft.leader !== '') this.#ledAt = now
    else if (now - this.#ledAt >= this.#patienceMs) this.#checkElection()
    for (const id of raft.followers.keys()) {
      if (raft.isActive(id)) this.#silent.delete(id)
      else if (!this.#silent.has(id)) this.#followerLost(id)
    }
  }

  #quorumRestored(voters: readonly Member[]): void {
    const leader = voters.find(({ id }) => id === this.#raft.leader)
    this.#emit({
      type: 'elected',
      saw: `at least ${(voters.length >> 1) + 1} of the ${voters.length} etcd members can reach each other again, which is a majority (quorum)`,
      label: 'has a quorum again',
      action: prose`elects ${leader ? prose`the member on ${code(leader.name)} as its` : 'a'} leader and accepts writes again`,
      // The election belongs to the story that brought one of these members back.
      others: this.#absent,
    })
    this.#absent = []
  }

  #followerLost(id: string): void {
    this.#silent.add(id)
    const voters = this.#voters()
    const lost = voters.find((member) => member.id === id)
    const active = voters.filter((member) => this.#raft.isActive(member.id)).length
    if (!lost || active * 2 <= voters.length) return
    this.#emit({
      type: 'keeps',
      saw: prose`the member on ${code(lost.name)} does not answer, but ${active} of ${voters.length} members are still a majority (quorum)`,
      label: 'keeps its quorum',
      action: 'keeps accepting writes',
      others: [nodeKey(lost)],
    })
  }

  #checkElection(): void {
    const { votes } = this.#raft
    const voters = this.#voters()
    if (votes.size === 0 || votes.size * 2 > voters.length) return
    this.#ledAt = Infinity
    const absent = voters.filter(({ id }) => !votes.has(id)).map(nodeKey)
    this.#absent = absent
    this.#emit({
      type: 'waits',
      saw: prose`the member on ${code(this.#process.machine.name)} reaches only ${votes.size} of ${voters.length} members, including itself, which is not a majority (quorum)`,
      label: 'has no quorum',
      action:
        'has no leader there, and accepts no writes until a majority is back. Until then, its API servers fail requests, so nothing is scheduled or repaired. The kubelets keep their containers running',
      others: absent,
      awaits: absent,
      isFault: true,
    })
  }

  #voters(): Member[] {
    return this.#members().filter(({ isLearner }) => !isLearner)
  }

  /** The span event of `emitDecision`, which etcd may not import. */
  #emit(own: Omit<ComponentDecision, 'actor' | 'object'>): void {
    const { kernel, id, machine } = this.#process
    const decision: ComponentDecision = { ...own, actor: 'etcd', object: nodeKey(machine) }
    const event = { name: 'component-decision', process: id, decision }
    kernel.trace.emit(kernel.trace.current, event)
  }
}
