import type { Caller, CallFailure, FailingCall, SeenCall, SeenRoute } from '../../../../preload/contract/evidence.ts'
import { CallTally } from './call-tally.ts'
import { FailureShare } from './failure-share.ts'
import { CallEnds, type CallPods } from './call-ends.ts'

/** Failing calls. At this limit or a caller's, an abandoned or the least repeated one is dropped. */
const callsMax = 200
const callsPerCallerMax = 16
const callersMax = 1_000
const successesPerCallerMax = 64
/** Seen routes. At this limit or a workload's, the one of least weight is dropped. */
const routesMax = 2_000
const routesPerWorkloadMax = 64
/** A caller has stopped once it has been silent for this many of its own intervals, within the two bounds. */
const silentIntervals = 2.5
const chanceIntervals = 5
const silenceMinMs = 60_000
const silenceMaxMs = 15 * 60_000
const sweepPeriodMs = 60_000

/** What a call was for. A success ends the failures of the same `target` that have its `variant`, or none. */
export interface Attempt {
  /** Identifies the caller across restarts and rollouts. */
  readonly owner: string
  readonly target: string
  readonly variant: string
  readonly pods?: CallPods
}

interface Entry extends Attempt {
  call: FailingCall
  share: FailureShare
  ends: CallEnds
  /** A success has ended it. It is kept unlisted until it has recovered, since it may fail again. */
  isPaused: boolean
}

/** Answers that change with the object, so that a mix of them is no fault. */
const isFinal = (failure: CallFailure): boolean =>
  failure.type === 'eviction' || (failure.type === 'api' && failure.reason === 'NotFound')

interface Account {
  failing: Entry[]
  readonly successes: Map<string, number>
  readonly routes: Map<string, CallTally>
}

/** The bounded record of calls: for each caller, those that keep failing, and how many take each route. */
export class CallLedger {
  readonly #accounts = new Map<string, Account>()
  /** Least recently attempted first. */
  readonly #entries = new Set<Entry>()
  readonly #now: () => number
  readonly #changed: () => void
  readonly #routeUsed: () => void
  #routeCount = 0
  #sweptAt = -Infinity

  /** `changed` is called when `list` changes, and `routeUsed` when `seen` may have gained a route. */
  constructor(now: () => number, changed: () => void, routeUsed: () => void) {
    this.#now = now
    this.#changed = changed
    this.#routeUsed = routeUsed
  }

  /** The routes that are in use. The others are kept while there is room, since their pauses tell a slow caller. */
  seen(): SeenCall[] {
    const seen: SeenCall[] = []
    for (const { routes } of this.#accounts.values())
      for (const tally of routes.values()) if (tally.isCurrent()) seen.push(tally.view())
    return seen
  }

  routesOf(owner: string): ReadonlyMap<string, CallTally> | undefined {
    return this.#accounts.get(owner)?.routes
  }

  /** The tally of one of a caller's routes, which `key` tells apart. */
  tally(owner: string, key: string, route: SeenRoute): CallTally {
    const account = this.#accountOf(owner)
    let tally = account.routes.get(key)
    if (!tally) {
      this.#sweep()
      if (route.from.type === 'pod' && account.routes.size >= routesPerWorkloadMax) this.#dropRoute([account])
      if (this.#routeCount >= routesMax) this.#dropRoute(this.#accounts.values())
      account.routes.set(key, (tally = new CallTally(`${owner} ${key}`, route, this.#now, this.#routeUsed)))
      this.#routeCount++
    }
    tally.route = route
    return tally
  }

  list(): FailingCall[] {
    return [...this.#entries].flatMap(({ call, isPaused }) => (isPaused ? [] : call))
  }

  /** When each of a caller's targets last succeeded, and the calls that have failed since. */
  outcomesOf(owner: string): {
    readonly successes: ReadonlyMap<string, number>
    readonly failures: readonly Readonly<Entry>[]
  } {
    const { successes = new Map<string, number>(), failing = [] } = this.#accounts.get(owner) ?? {}
    return { successes, failures: failing.filter(({ isPaused }) => !isPaused) }
  }

  hasFailures(owner: string): boolean {
    const account = this.#entries.size > 0 ? this.#accounts.get(owner) : undefined
    if (!account) return false
    // A rare request would never be seen to recover.
    for (const entry of account.failing) if (entry.isPaused && this.#now() > entry.call.expiresAt) this.#drop(entry)
    return account.failing.length > 0
  }

  /** `ends` says whether this success counts for a failure's caller: one replica may work while another does not. */
  succeeded({ owner, target, variant, pods }: Attempt, ends: (failed: Caller) => boolean): void {
    const { failing, successes } = this.#accountOf(owner)
    if (successes.size === successesPerCallerMax && !successes.has(target)) deleteFirst(successes)
    const now = this.#now()
    successes.set(target, now)
    for (const entry of failing) {
      if (entry.target !== target) continue
      const { call, share } = entry
      const isOwn = (entry.variant === variant || entry.variant === '') && ends(call.caller)
      entry.ends.count(pods, false)
      share.succeeded(now, isOwn)
      if (!isOwn) continue
      if (share.hasRecovered(now) || isFinal(call.failure)) this.#drop(entry)
      else if (!entry.isPaused && (!call.share?.isIntermittent || now > call.expiresAt)) {
        entry.isPaused = true
        this.#changed()
      }
    }
  }

  failed(attempt: Attempt, caller: Caller, failure: CallFailure): FailingCall {
    const { owner, target, variant } = attempt
    const account = this.#accountOf(owner)
    const now = this.#now()
    const id = `${owner} ${target} ${variant} ${sourceOf(caller)}`
    const known = account.failing.find(({ call }) => call.id === id)
    const recent = known && now - known.call.lastAt <= silenceMaxMs ? known : undefined
    const workedAt = account.successes.get(target)
    const share = recent?.share ?? new FailureShare(now, workedAt)
    share.failed(now)
    const ends = recent?.ends ?? new CallEnds()
    ends.count(attempt.pods, true)
    const mix = share.view()
    const before = recent && (!recent.isPaused || mix?.isIntermittent) ? recent.call : undefined
    const start = mix?.isIntermittent ? share : (before ?? { since: now, workedAt })
    // A burst of retries must not hide the longer pause between bursts.
    const pauseMs = before ? Math.max(silentIntervals * (now - before.lastAt), before.expiresAt - now) : 0
    // Failures among successes come at random, so a long gap says little.
    const chanceMs = mix && share.failures > 1 ? (chanceIntervals * (now - share.since)) / (share.failures - 1) : 0
    const silenceMs = Math.max(pauseMs, chanceMs)
    const call: FailingCall = {
      id,
      caller,
      failure,
      count: mix?.isIntermittent ? share.failures : (before?.count ?? 0) + 1,
      since: start.since,
      lastAt: now,
      expiresAt: now + Math.min(Math.max(silenceMs, silenceMinMs), silenceMaxMs),
      workedAt: start.workedAt,
      // The successes before a pause say nothing about the failures after it.
      ...(mix && (mix.isIntermittent || share.since === start.since) && { share: mix, split: ends.split() }),
    }
    const entry = known ?? { ...attempt, call, share, ends, isPaused: false }
    Object.assign(entry, { call, share, ends, isPaused: false })
    if (!known) {
      this.#makeRoom(account.failing, callsPerCallerMax)
      if (this.#entries.size >= callsMax) this.#makeRoom([...this.#entries], callsMax)
      account.failing.push(entry)
    }
    this.#entries.delete(entry)
    this.#entries.add(entry)
    this.#changed()
    return call
  }

  /** A route outlives its caller, and no later call would make it let go of its last connections. */
  #sweep(): void {
    if (this.#now() - this.#sweptAt < sweepPeriodMs) return
    this.#sweptAt = this.#now()
    for (const { routes } of this.#accounts.values()) for (const tally of routes.values()) tally.dropClosed()
  }

  #dropRoute(accounts: Iterable<Account>): void {
    let least: { routes: Account['routes']; key: string; weight: number } | undefined
    for (const { routes } of accounts)
      for (const [key, tally] of routes) {
        const weight = tally.weight()
        if (!least || weight < least.weight) least = { routes, key, weight }
      }
    if (least?.routes.delete(least.key)) this.#routeCount--
  }

  /** Drops an abandoned call, or else the least repeated, so that a scan cannot displace a call that keeps failing. */
  #makeRoom(entries: readonly Entry[], max: number): void {
    if (entries.length < max) return
    const now = this.#now()
    const weight = ({ call, share }: Entry): number => (call.expiresAt < now ? 0 : share.failures)
    this.#drop(entries.reduce((least, each) => (weight(each) < weight(least) ? each : least)))
  }

  #drop(entry: Entry): void {
    const account = this.#accounts.get(entry.owner)
    if (account) account.failing = account.failing.filter((each) => each !== entry)
    this.#entries.delete(entry)
    if (!entry.isPaused) this.#changed()
  }

  #accountOf(owner: string): Account {
    let account = this.#accounts.get(owner)
    if (account) return account
    if (this.#accounts.size >= callersMax) this.#dropAccount()
    this.#accounts.set(owner, (account = { failing: [], successes: new Map(), routes: new Map() }))
    return account
  }

  /** The oldest without failures, and if possible without a route in use. */
  #dropAccount(): void {
    let found: [string, Account] | undefined
    for (const [owner, account] of this.#accounts) {
      if (account.failing.length > 0) continue
      const isIdle = ![...account.routes.values()].some((tally) => tally.isCurrent())
      if (isIdle || !found) found = [owner, account]
      if (isIdle) break
    }
    if (found && this.#accounts.delete(found[0])) this.#routeCount -= found[1].routes.size
  }
}

/** Counted apart, so that one container never speaks for another, nor a user's experiment for the application. */
function sourceOf(caller: Caller): string {
  if (caller.type === 'traffic') return caller.cause
  return caller.type === 'pod' ? `${caller.container ?? ''} ${caller.isSession}` : ''
}

function deleteFirst(map: Map<string, unknown>): void {
  for (const key of map.keys()) return void map.delete(key)
}
