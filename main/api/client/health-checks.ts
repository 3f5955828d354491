/** Serves `/livez`, `/readyz` and `/healthz`. Each named check also has its own path. */
import type { Journal } from '../../kernel/journal.ts'

export type Endpoint = 'livez' | 'readyz' | 'healthz'

export interface HealthCheck {
  /** The upstream name, such as `etcd` or `poststarthook/rbac/bootstrap-roles`. */
  readonly name: string
  /** The endpoints that run this check. */
  readonly endpoints: readonly Endpoint[]
  /** Returns an error message, or undefined if the check passes. */
  readonly problem: () => string | undefined | Promise<string | undefined>
}

export interface HealthRequest {
  readonly path: string
  readonly query: { has(name: string): boolean; all(name: string): readonly string[] }
  /** Gets the reasons that a response withholds. */
  readonly journal?: Journal
  respond(status: number, text: string): void
}

/** A check that passes whenever the process answers. */
export const pingCheck = (name: string, ...endpoints: Endpoint[]): HealthCheck => ({
  name,
  endpoints,
  problem: () => undefined,
})

const namesMax = 100

interface Tally {
  readonly name: string
  readonly type: Endpoint
  isHealthy: boolean
  success: number
  error: number
}

/** A check on one endpoint. */
interface Slot {
  readonly check: HealthCheck
  readonly endpoint: Endpoint
  readonly passedLine: string
  tally: Tally | undefined
}

/** Runs the checks and records their results. */
export class HealthChecks {
  readonly checks: HealthCheck[] = []
  /** The checks that failed when they last ran. */
  readonly failing = new Set<string>()
  onChange: (() => void) | undefined
  /** In the order of their first run. */
  readonly #tallies: Tally[] = []
  readonly #slots: Readonly<Record<Endpoint, Slot[]>> = { livez: [], readyz: [], healthz: [] }

  constructor(checks: readonly HealthCheck[]) {
    for (const check of checks) this.add(check)
  }

  add(check: HealthCheck): void {
    this.checks.push(check)
    for (const endpoint of check.endpoints)
      this.#slots[endpoint].push({ check, endpoint, passedLine: `[+]${check.name} ok\n`, tally: undefined })
  }

  /** The latest result of each check that has run. */
  last(): Iterable<Tally> {
    return this.#tallies
  }

  totals(): {
    readonly name: string
    readonly type: Endpoint
    readonly status: 'success' | 'error'
    readonly count: number
  }[] {
    return this.#tallies.flatMap(({ name, type, success, error }) => [
      ...(success > 0 ? [{ name, type, status: 'success' as const, count: success }] : []),
      ...(error > 0 ? [{ name, type, status: 'error' as const, count: error }] : []),
    ])
  }

  /** Serves a health path. Returns false for any other path. */
  serve(request: HealthRequest): false | Promise<void> {
    const match = /^\/(livez|readyz|healthz)(?:\/(.+))?$/.exec(request.path)
    if (!match) return false
    const endpoint = match[1] as Endpoint
    const slots = this.#slots[endpoint]
    if (slots.length === 0) return false
    if (match[2] === undefined) return this.#all(request, endpoint, slots)
    const slot = slots.find(({ check }) => check.name === match[2])
    return slot ? this.#one(request, slot) : false
  }

  async #one(request: HealthRequest, slot: Slot): Promise<void> {
    const problem = await ask(slot.check)
    this.#record(slot, problem)
    if (problem === undefined) request.respond(200, 'ok')
    else request.respond(500, `internal server error: ${problem}\n`)
  }

  async #all(request: HealthRequest, endpoint: Endpoint, slots: readonly Slot[]): Promise<void> {
    const { query } = request
    const excluded = new Set(
      query
        .all('exclude')
        .flatMap((names) => names.split(','))
        .slice(0, namesMax),
    )
    let text = ''
    let log = ''
    const failed: string[] = []
    // Lets the pipeline arm the request's deadline before a check calls etcd.
    await Promise.resolve()
    for (const slot of slots) {
      const { check } = slot
      if (excluded.size > 0 && excluded.delete(check.name)) {
        text += `[+]${check.name} excluded: ok\n`
        continue
      }
      // Most checks answer at once, and the kubelet asks for all of them every second.
      const answer = ask(check)
      const problem = answer instanceof Promise ? await answer : answer
      this.#record(slot, problem)
      if (problem === undefined) text += slot.passedLine
      else {
        failed.push(check.name)
        text += `[-]${check.name} failed: reason withheld\n`
        log += `[-]${check.name} failed: ${problem}\n`
      }
    }
    if (excluded.size > 0)
      text += `warn: some health checks cannot be excluded: no matches for ${[...excluded]
        .sort()
        .map((name) => JSON.stringify(name))
        .join(',')}\n`
    if (failed.length > 0) {
      request.journal?.warning(`${failed.join(',')} check failed: ${endpoint}\n${log}`)
      return request.respond(500, `${text}${endpoint} check failed\n`)
    }
    request.respond(200, query.has('verbose') ? `${text}${endpoint} check passed\n` : 'ok')
  }

  #record(slot: Slot, problem: string | undefined): void {
    const { name } = slot.check
    if (this.failing.has(name) !== (problem !== undefined)) {
      if (!this.failing.delete(name)) this.failing.add(name)
      this.onChange?.()
    }
    if (!slot.tally)
      this.#tallies.push((slot.tally = { name, type: slot.endpoint, isHealthy: true, success: 0, error: 0 }))
    const { tally } = slot
    tally.isHealthy = problem === undefined
    if (tally.isHealthy) tally.success++
    else tally.error++
  }
}

/** The check's problem. An exception counts as one. */
function ask(check: HealthCheck): ReturnType<HealthCheck['problem']> {
  try {
    const answer = check.problem()
    return answer instanceof Promise ? answer.catch(messageOf) : answer
  } catch (error) {
    return messageOf(error)
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))
