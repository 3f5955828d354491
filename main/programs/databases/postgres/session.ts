import { joinBytes } from '../../../kernel/bytes.ts'
import type { Engine } from './engine.ts'
import { identifier, literal, message, messagesIn, query, textsOf } from './messages.ts'

/** The backend's response to a batch of messages. */
export interface Answer {
  readonly bytes: Uint8Array
  /** Transaction status: I (idle), T (in a transaction) or E (failed); '' if no ReadyForQuery was received. */
  readonly state: string
}

/**
 * One client's session. Real PostgreSQL has a process per session; here sessions take turns on one backend, and each
 * gets its settings, user and prepared statements restored. A session in a transaction keeps the backend until it ends.
 */
export class Session {
  readonly user: string
  /** The session's database. If undefined, the session uses the one that the backend is connected to. */
  readonly database: string | undefined
  readonly #turns: Turns
  readonly #notify: (bytes: Uint8Array) => void
  /** The statement that restores this session's settings on the shared backend. */
  #settings: string
  readonly #prepared = new Map<string, Uint8Array>()
  /** False once the transaction uses state that restarting it would lose, such as savepoints, cursors or locks. */
  #isPlain = true
  /** Whether the transaction was ended to let other sessions run. It resumes as a new transaction. */
  #isPaused = false
  /** The backend operation in progress for this session, if any. */
  #busy: Promise<unknown> | undefined
  readonly channels = new Set<string>()

  constructor(
    turns: Turns,
    login: {
      readonly user: string
      readonly database: string | undefined
      readonly settings: Readonly<Record<string, string>>
    },
    notify: (bytes: Uint8Array) => void,
  ) {
    this.#turns = turns
    this.user = login.user
    this.database = login.database
    this.#notify = notify
    this.#settings = settingsText(Object.entries(login.settings))
    turns.sessions.add(this)
  }

  notify(bytes: Uint8Array): void {
    this.#notify(bytes)
  }

  /**
   * Runs a batch of messages on the backend. `last` means that the client now waits for ReadyForQuery. Rejects if the
   * backend crashed, or with `Cancelled` if the request is cancelled while it waits for the backend.
   */
  async run(messages: readonly Uint8Array[], last: boolean): Promise<Answer> {
    await this.#busy
    await this.#turns.take(this)
    const answer = this.#run(messages, last)
    this.#busy = answer.catch(() => {})
    const done = await answer
    this.#busy = undefined
    if (last && done.state === 'T') this.yieldEngine()
    return done
  }

  /**
   * Releases the backend between the statements of a transaction that has only read, since many drivers leave these
   * open. This is safe under READ COMMITTED, where the next statement would see other sessions' commits anyway.
   */
  yieldEngine(): void {
    if (this.#busy || !this.#isPlain || !this.#turns.isWanted) return
    const { engine } = this.#turns
    this.#busy = engine
      .rows(
        "SELECT pg_current_xact_id_if_assigned() IS NULL AND current_setting('transaction_isolation') = 'read committed'",
        this.database,
      )
      .then(async ([row]) => {
        if (row?.[0] !== 't') return
        await engine.ask([query('COMMIT')], this.database)
        this.#isPaused = true
        this.#turns.release(this)
      })
      .catch(() => {})
      .finally(() => (this.#busy = undefined))
  }

  async #run(messages: readonly Uint8Array[], last: boolean): Promise<Answer> {
    const { engine } = this.#turns
    const before = [
      ...(this.#turns.isAt(this) ? [] : this.#restoreStatements()),
      ...(this.#isPaused ? [query('BEGIN')] : []),
    ]
    this.#isPaused = false
    const answers = await engine.ask([...before, joinBytes(messages)], this.database)
    this.#turns.arrived(this)
    let state = ''
    const out: Uint8Array[] = []
    for (const { type, body, whole } of messagesIn(answers.at(-1)!)) {
      if (type === 'A') this.#turns.broadcast(textsOf(body.subarray(4))[0]!, whole)
      else if (type === 'Z') state = String.fromCharCode(body[0]!)
      // Drop CopyInResponse (G): it was already sent to the client when the COPY data was collected.
      else if (type !== 'G') out.push(whole)
    }
    this.#remember(messages)
    if (last) {
      if (state === 'I') {
        this.#isPlain = true
        await this.#leaveSettings(messages)
        await engine.checkpointIfDue()
        this.#turns.release(this)
      }
      out.push(message('Z', state))
    }
    return { bytes: joinBytes(out), state }
  }

  /** Closes the session and rolls back its open transaction. */
  async end(): Promise<void> {
    this.#turns.sessions.delete(this)
    if (this.#turns.has(this)) {
      await this.#turns.engine.ask([query('ROLLBACK')], this.database).catch(() => {})
      this.#turns.release(this)
    }
    this.#turns.forget(this)
  }

  #restoreStatements(): Uint8Array[] {
    const statements = [
      'SET SESSION AUTHORIZATION DEFAULT',
      'RESET ALL',
      'DEALLOCATE ALL',
      ...(this.#settings === '' ? [] : [this.#settings]),
      `SET SESSION AUTHORIZATION ${identifier(this.user)}`,
    ]
    return [
      ...statements.map(query),
      ...(this.#prepared.size === 0 ? [] : [joinBytes([...this.#prepared.values(), message('S')])]),
    ]
  }

  #remember(messages: readonly Uint8Array[]): void {
    for (const each of messages) {
      const type = String.fromCharCode(each[0]!)
      if (type === 'P') this.#prepared.set(textsOf(each.subarray(5, each.indexOf(0, 5)))[0]!, each)
      else if (type === 'C' && each[5] === 0x53) this.#prepared.delete(textsOf(each.subarray(6))[0]!)
      const words = type === 'Q' ? textsOf(each.subarray(5))[0]! : type === 'P' ? textsOf(each.subarray(5))[1]! : ''
      if (/\b(?:savepoint|declare|local|lock|\w*advisory\w*|isolation|only|temp\w*|snapshot|deferr\w+)\b/i.test(words))
        this.#isPlain = false
      const [, listens, channel = ''] = /^\s*(?:(listen)|unlisten)\s+"?([\w*]+)/i.exec(words) ?? []
      if (listens) this.channels.add(channel)
      else if (channel === '*') this.channels.clear()
      else this.channels.delete(channel)
      if (/\b(?:deallocate|discard)\s+all\b/i.test(words)) this.#prepared.clear()
      // These statements switch back to the backend's initial superuser, so the session's user must be restored.
      if (/\bdiscard\s+all\b|\bsession\s+authorization\s+default\b|\breset\s+session\s+authorization\b/i.test(words))
        this.#turns.lose()
    }
  }

  /** Saves any settings that the messages may have changed, to restore them when the session next gets the backend. */
  async #leaveSettings(messages: readonly Uint8Array[]): Promise<void> {
    if (!messages.some((each) => /\b(?:set|reset|discard)\b|set_config/i.test(textsOf(each.subarray(5)).join(' '))))
      return
    const rows = await this.#turns.engine.rows(
      "SELECT name, current_setting(name) FROM pg_settings WHERE source = 'session'",
      this.database,
    )
    this.#settings = settingsText(rows.map(([name, value]) => [name!, value!]))
  }
}

function settingsText(settings: readonly (readonly [string, string])[]): string {
  return settings.length === 0
    ? ''
    : `SELECT ${settings.map(([name, value]) => `set_config(${literal(name)}, ${literal(value)}, false)`).join(', ')}`
}

/** Thrown when a client cancels a request that is still waiting for the backend. */
export class Cancelled extends Error {}

/** A lock that gives sessions exclusive use of the single backend, one at a time. */
export class Turns {
  readonly engine: Engine
  readonly sessions = new Set<Session>()
  #owner: Session | undefined
  #inside: { readonly session: Session; readonly backend: number } | undefined
  readonly #waiting: { readonly session: Session; readonly go: () => void; readonly stop: () => void }[] = []

  constructor(engine: Engine) {
    this.engine = engine
  }

  take(session: Session): Promise<void> {
    if (this.#owner === session) return Promise.resolve()
    if (!this.#owner) {
      this.#owner = session
      return Promise.resolve()
    }
    const turn = new Promise<void>((go, reject) =>
      this.#waiting.push({ session, go, stop: () => reject(new Cancelled()) }),
    )
    this.#owner.yieldEngine()
    return turn
  }

  get isWanted(): boolean {
    return this.#waiting.length > 0
  }

  get isFree(): boolean {
    return !this.#owner
  }

  has(session: Session): boolean {
    return this.#owner === session
  }

  release(session: Session): void {
    if (this.#owner !== session) return
    const next = this.#waiting.shift()
    this.#owner = next?.session
    next?.go()
  }

  cancel(session: Session): void {
    const at = this.#waiting.findIndex((each) => each.session === session)
    if (at >= 0) this.#waiting.splice(at, 1)[0]!.stop()
  }

  /** Whether the backend still holds this session's state. */
  isAt(session: Session): boolean {
    return this.#inside?.session === session && this.#inside.backend === this.engine.backend
  }

  arrived(session: Session): void {
    this.#inside = { session, backend: this.engine.backend }
  }

  lose(): void {
    this.#inside = undefined
  }

  forget(session: Session): void {
    this.cancel(session)
    if (this.#inside?.session === session) this.#inside = undefined
  }

  broadcast(channel: string, notification: Uint8Array): void {
    for (const session of this.sessions) if (session.channels.has(channel)) session.notify(notification)
  }
}
