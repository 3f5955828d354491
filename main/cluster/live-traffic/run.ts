import { trafficLimits, type TrafficRun, type TrafficTarget } from '../../../preload/contract/traffic.ts'
import type { Kernel, Timer } from '../../kernel/kernel.ts'
import type { Clients } from './clients.ts'
import { Results } from './results.ts'
import { Score } from './score.ts'
import { isLost, sendRequest, type Sender } from './send-request.ts'
import { SentLog } from './sent-log.ts'
import type { Outcome } from './summary.ts'
import { urlOf } from './targets.ts'

const refreshMs = 1_000
const ratesKept = 100

const noClient: Outcome = {
  from: '',
  failure: {
    cause: 'node-down',
    verb: 'not sent',
    reason: 'no Ready node could take the clients or their connections',
    trace: [],
  },
}

/** Sends requests to one target at a fixed rate, without waiting for earlier responses. */
export class Run {
  readonly id: number
  readonly results: Results
  readonly sent = new SentLog()
  readonly startedAt: number
  stoppedAt: number | undefined
  inFlight = 0
  readonly #kernel: Kernel
  readonly #target: TrafficTarget
  readonly #sender: Sender
  readonly #clients: Clients
  readonly #score: Score | undefined
  readonly #rates: { readonly since: number; readonly rate: number }[] = []
  #timer: Timer | undefined
  #refreshedAt = -Infinity

  constructor(kernel: Kernel, id: number, target: TrafficTarget, rate: number, sender: Sender, clients: Clients) {
    this.#kernel = kernel
    this.id = id
    this.#target = target
    this.#sender = sender
    this.#clients = clients
    this.startedAt = kernel.now()
    this.results = new Results(this.startedAt)
    this.#score = sender.scoring && new Score(sender.scoring.hold, this.startedAt)
    this.setRate(rate)
    this.#after(0, () => this.#tick())
  }

  get rate(): number {
    return this.#rates.at(-1)!.rate
  }

  /** True for an incident's run until its repair holds. */
  get locked(): boolean {
    return this.#score?.final === false
  }

  settle(): void {
    this.#score?.settle(this.#kernel.now())
  }

  /** Takes effect after the next request. */
  setRate(rate: number): void {
    if (this.#rates.push({ since: this.#kernel.now(), rate }) > ratesKept) this.#rates.shift()
  }

  stop(): void {
    if (this.stoppedAt !== undefined) return
    this.stoppedAt = this.#kernel.now()
    this.#timer?.cancel()
    // Requests in flight still need their client's address.
    this.#after((this.#sender.timeoutMs ?? trafficLimits.timeoutMs) + 1, () => this.#clients.close())
  }

  view(at = Infinity): TrafficRun {
    const { id, startedAt, stoppedAt } = this
    const { rate } = this.#rates.findLast(({ since }) => since <= at) ?? this.#rates[0]!
    const stopped = stoppedAt !== undefined && stoppedAt <= at && { stoppedAt }
    const scored = this.#score && { score: this.#score.view(this.#kernel.now()) }
    return { id, target: this.#target, rate, url: urlOf(this.#sender.plan), startedAt, ...stopped, ...scored }
  }

  /**
   * Scheduled on the clock, so that a paused lab sends nothing, and without a cause, so that no command's trace grows.
   */
  #after(delayMs: number, run: () => void): void {
    this.#timer = this.#kernel.scheduleOnClock(this.#kernel.now() + delayMs, run, 0)
  }

  #tick(): void {
    const now = this.#kernel.now()
    if (now - this.#refreshedAt >= refreshMs) {
      const isFirst = this.#refreshedAt === -Infinity
      this.#refreshedAt = now
      const refreshed = Promise.resolve(this.#clients.refresh())
      if (isFirst) return void refreshed.then(() => this.stoppedAt ?? this.#tick())
    }
    this.#after(1000 / this.rate, () => this.#tick())
    const client = this.#clients.next()
    const end = this.sent.add(now, 1000 / this.rate)
    if (!client) {
      end('failed')
      return this.#count(noClient, 0)
    }
    this.inFlight++
    void sendRequest(this.#sender, client).then((outcome) => {
      this.inFlight--
      if (isLost(client, this.#sender)) return end('unseen')
      end(outcome.failure ? 'failed' : 'ok')
      this.#count(outcome, this.#kernel.now() - now)
    })
  }

  #count(outcome: Outcome, latencyMs: number): void {
    this.results.add(this.#kernel.now(), outcome, latencyMs)
    this.#sender.onOutcome?.(outcome, this.#kernel.now() - latencyMs)
    this.#score?.add(this.#kernel.now(), outcome.failure !== undefined)
  }
}
