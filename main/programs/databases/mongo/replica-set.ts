import { DialError } from '../../../kernel/network/connection.ts'
import { dialBytes } from '../../network/byte-stream.ts'
import { lookUp } from '../../network/name-lookup.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Document } from './bson.ts'
import { MongoError } from './mongo-error.ts'
import { MongoConnection } from './wire.ts'

export interface Member {
  readonly _id: number
  /** Host name and port, such as `mongo-0.mongo:27017`. */
  readonly host: string
  readonly priority: number
  readonly votes: number
}

export interface ReplicaSetConfig {
  readonly _id: string
  readonly version: number
  readonly members: readonly Member[]
}

export type MemberState = 'STARTUP' | 'PRIMARY' | 'SECONDARY'

/** The storage operations that a replica set member needs for replication. */
export interface ReplicatedData {
  /** The number of writes applied so far. */
  readonly position: number
  /** Replaces all local data with the primary's snapshot (initial sync). */
  replace(whole: Document): void
  apply(entry: Document): void
  keep(config: ReplicaSetConfig): void
}

/** Election timeout: how long a member waits for a primary before it calls an election. */
const electionMs = 10_000
const retryMs = 500

/**
 * A replica set member. It replicates the primary's writes, and calls an election when there is no primary. The primary
 * streams its writes, so an idle set sends nothing. Not modelled: arbiters, hidden and delayed members, rollback, and
 * write concerns above 1.
 */
export class ReplicaSetMember {
  readonly name: string
  readonly #context: ProcessContext
  readonly #port: number
  readonly #data: ReplicatedData
  config: ReplicaSetConfig | undefined
  state: MemberState = 'STARTUP'
  /** This server's own entry in the replica set configuration. */
  self: Member | undefined
  primary: string | undefined
  term = 0
  since: number
  #seeking = false
  readonly #followers = new Set<string>()

  constructor(context: ProcessContext, name: string, port: number, data: ReplicatedData) {
    this.#context = context
    this.name = name
    this.#port = port
    this.#data = data
    this.since = context.clock.now()
  }

  /** Adopts a replica set configuration from a client, a peer or disk. Throws if it does not list this server. */
  async take(config: ReplicaSetConfig, elects: boolean): Promise<void> {
    const own = new Set([...this.#context.stack.addresses, '127.0.0.1'])
    let self: Member | undefined
    for (const member of config.members) {
      const [host = '', port = '27017'] = member.host.split(':')
      if (Number(port) !== this.#port) continue
      const found =
        host === this.#context.hostname
          ? { found: true as const, addresses: ['127.0.0.1'] }
          : await lookUp(this.#context, host)
      if (found.found && found.addresses.some((address) => own.has(address))) self ??= member
    }
    if (!self)
      throw new MongoError(
        74,
        'NodeNotFound',
        `No host described in new configuration with {version: ${config.version}, term: ${this.term}} for replica set ${config._id} maps to this node`,
      )
    this.config = config
    this.self = self
    this.#data.keep(config)
    if (this.state === 'PRIMARY') return
    this.#become('SECONDARY')
    if (elects) this.#lead()
    else void this.#seek()
  }

  /** Sends the configuration to the other members in a heartbeat. */
  async announce(): Promise<void> {
    for (const member of this.config!.members)
      if (member !== this.self)
        await this.#ask(member, {
          replSetHeartbeat: this.config!._id,
          config: this.config as unknown as Document,
          $db: 'admin',
        })
  }

  follows(host: string): () => void {
    this.#followers.add(host)
    return () => {
      this.#followers.delete(host)
      // A primary that loses its majority steps down.
      if (this.state === 'PRIMARY' && this.#followers.size + 1 < this.#majority) {
        this.#become('SECONDARY')
        void this.#seek()
      }
    }
  }

  stepDown(): void {
    if (this.state !== 'PRIMARY') throw new MongoError(10107, 'NotWritablePrimary', "not primary so can't step down")
    this.#become('SECONDARY')
    this.#context.clock.after(electionMs, () => void this.#seek())
  }

  /** Collects each member's status by heartbeat. The status is undefined for an unreachable member. */
  async memberStatuses(): Promise<readonly { readonly member: Member; readonly status: Document | undefined }[]> {
    const result = []
    for (const member of this.config?.members ?? [])
      result.push({
        member,
        status:
          member === this.self
            ? this.report()
            : await this.#ask(member, { replSetHeartbeat: this.config!._id, $db: 'admin' }),
      })
    return result
  }

  report(): Document {
    return { ok: 1, state: this.state, position: this.#data.position, term: this.term, since: this.since }
  }

  get #majority(): number {
    return Math.floor(this.config!.members.filter(({ votes }) => votes > 0).length / 2) + 1
  }

  #become(state: MemberState): void {
    if (this.state !== state) this.since = this.#context.clock.now()
    this.state = state
    if (state !== 'PRIMARY') this.primary = undefined
  }

  #lead(): void {
    this.term++
    this.#become('PRIMARY')
    this.primary = this.self!.host
  }

  /**
   * Finds the primary and replicates from it. If there is none within the election timeout and a majority is reachable,
   * the most up-to-date electable member becomes primary.
   */
  async #seek(): Promise<void> {
    if (this.#seeking) return
    this.#seeking = true
    const { clock } = this.#context
    for (let since = clock.now(); this.state !== 'PRIMARY';) {
      const known = await this.memberStatuses()
      const leader = known.find(({ member, status }) => member !== this.self && status?.state === 'PRIMARY')
      if (leader) {
        await this.#follow(leader.member)
        since = clock.now()
        continue
      }
      const alive = known.filter(({ member, status }) => status !== undefined && member.votes > 0)
      const best = [...alive]
        .filter(({ member }) => member.priority > 0)
        .sort(
          (a, b) =>
            Number(b.status!.position) - Number(a.status!.position) ||
            b.member.priority - a.member.priority ||
            a.member._id - b.member._id,
        )[0]
      if (clock.now() - since >= electionMs && alive.length >= this.#majority && best?.member === this.self) {
        this.term = Math.max(this.term, ...alive.map(({ status }) => Number(status!.term)))
        this.#lead()
        break
      }
      await clock.sleep(retryMs)
    }
    this.#seeking = false
  }

  /** Copies the primary's data, then applies its writes until the connection closes. */
  async #follow(leader: Member): Promise<void> {
    const connection = await this.#dial(leader)
    if (!connection) return
    const whole = await connection.ask({ replSetFollow: this.config!._id, host: this.self!.host, $db: 'admin' })
    if (whole?.ok === 1) {
      this.#data.replace(whole)
      this.primary = leader.host
      this.term = Number(whole.term)
      for (let entry = await connection.more(); entry; entry = await connection.more()) this.#data.apply(entry)
    }
    this.primary = undefined
    connection.close()
  }

  async #ask(member: Member, command: Document): Promise<Document | undefined> {
    const connection = await this.#dial(member)
    const answer = await connection?.ask(command)
    connection?.close()
    return answer
  }

  async #dial({ host }: Member): Promise<MongoConnection | undefined> {
    const [name = '', port = '27017'] = host.split(':')
    const found = await lookUp(this.#context, name)
    if (!found.found) return undefined
    try {
      return new MongoConnection(await dialBytes(this.#context, { address: found.addresses[0]!, port: Number(port) }))
    } catch (error) {
      if (error instanceof DialError) return undefined
      throw error
    }
  }
}
