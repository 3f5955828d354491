import { allOf, ConfigError, configError, inheritedAll, setting, type Directive } from './config.ts'
import { logRequestError } from './logs.ts'
import type { Outcome, Request } from './request.ts'
import { expand } from './variables.ts'

/** Like a full zone, the table then drops the key that was used least recently. */
const bucketsMax = 16_000

const parameter = ({ words }: Directive, name: string): string | undefined =>
  words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1)
const zoneName = (directive: Directive): string => (parameter(directive, 'zone') ?? directive.words[0]!).split(':')[0]!
const keyOf = ({ words }: Directive): string => words.find((word) => !/^(?:zone|rate)=/.test(word)) ?? ''

function zoneOf(http: readonly Directive[], limit: Directive): Directive | undefined {
  return allOf(http, `${limit.name}_zone`).find((zone) => zoneName(zone) === zoneName(limit))
}

/** In thousandths of a request a second, rounded down as nginx does. */
function rateOf(zone: Directive): number {
  const [, count, unit] = /^(\d+)(?:r\/([sm]))?$/.exec(parameter(zone, 'rate') ?? '1') ?? []
  return Math.floor((Number(count) * 1000) / (unit === 'm' ? 60 : 1))
}

/** Checks a `limit_req` or `limit_conn` directive, and its zone. Throws ConfigError. */
export function validateLimit(http: readonly Directive[], limit: Directive): void {
  const { name, words } = limit
  const invalid = words.find((word) => !/^(?:zone=.+|(?:burst|delay)=[1-9]\d*|nodelay)$/.test(word))
  if (name === 'limit_req' && invalid !== undefined) throw configError(`invalid parameter "${invalid}"`, limit)
  if (name === 'limit_conn' && !/^[1-9]\d*$/.test(words[1]!))
    throw configError(`invalid number of connections "${words[1]}"`, limit)
  const zone = zoneOf(http, limit)
  if (!zone) throw new ConfigError(`zero size shared memory zone "${zoneName(limit)}"`)
  if (!(rateOf(zone) > 0)) throw configError(`invalid rate "rate=${parameter(zone, 'rate')}"`, zone)
}

/** The state of `limit_req` and `limit_conn`, which outlives a reload. Each counts a request once. */
export class Limits {
  readonly #buckets = new Map<string, { readonly excess: number; readonly at: number }>()
  readonly #connections = new Map<string, number>()
  readonly #held = new WeakMap<Request, string[]>()

  /** Returns undefined if the request may go on. Call `release` when it ends. */
  admit(request: Request): Outcome | Promise<Outcome | undefined> | undefined {
    const delayMs = this.#limitRate(request)
    if (typeof delayMs !== 'number') return delayMs
    if (delayMs === 0) return this.#limitConnections(request)
    return request.worker.context.sleep(delayMs).then(() => this.#limitConnections(request))
  }

  release(request: Request): void {
    for (const key of this.#held.get(request) ?? []) {
      const count = this.#connections.get(key)! - 1
      if (count > 0) this.#connections.set(key, count)
      else this.#connections.delete(key)
    }
  }

  /** Returns the rejection, or the delay in ms. */
  #limitRate(request: Request): Outcome | number {
    const now = request.worker.context.clock.now()
    const accepted: [key: string, excess: number][] = []
    let delayMs = 0
    for (const { limit, zone, key } of limitsOf(request, 'limit_req')) {
      const last = this.#buckets.get(key)
      const excess = last ? Math.max(0, last.excess - Math.floor((rateOf(zone) * (now - last.at)) / 1000) + 1000) : 0
      if (excess > Number(parameter(limit, 'burst') ?? 0) * 1000)
        return reject(request, limit, `requests, excess: ${(excess / 1000).toFixed(3)}`) ?? 0
      accepted.push([key, excess])
      const undelayed = limit.words.includes('nodelay') ? Infinity : Number(parameter(limit, 'delay') ?? 0) * 1000
      delayMs = Math.max(delayMs, ((excess - undelayed) * 1000) / rateOf(zone))
    }
    for (const [key, excess] of accepted) {
      this.#buckets.delete(key)
      this.#buckets.set(key, { excess, at: now })
      if (this.#buckets.size > bucketsMax) this.#buckets.delete(this.#buckets.keys().next().value!)
    }
    if (delayMs === 0) return 0
    const isDryRun = setting(request.blocks, 'limit_req_dry_run') === 'on'
    request.variables.set('limit_req_status', isDryRun ? 'DELAYED_DRY_RUN' : 'DELAYED')
    return isDryRun ? 0 : delayMs
  }

  #limitConnections(request: Request): Outcome | undefined {
    for (const { limit, key } of limitsOf(request, 'limit_conn')) {
      const count = this.#connections.get(key) ?? 0
      if (count >= Number(limit.words[1])) return reject(request, limit, 'connections')
      this.#connections.set(key, count + 1)
      this.#held.set(request, [...(this.#held.get(request) ?? []), key])
    }
    return undefined
  }
}

/** The limits that have not counted the request yet. One whose key is empty does not apply. */
function limitsOf(request: Request, name: string): { limit: Directive; zone: Directive; key: string }[] {
  if (request.variables.has(`${name}_status`)) return []
  return inheritedAll(request.blocks, name).flatMap((limit) => {
    const zone = zoneOf(request.worker.site.http, limit)!
    const value = expand(request, keyOf(zone))
    if (value === '') return []
    request.variables.set(`${name}_status`, 'PASSED')
    return [{ limit, zone, key: `${zoneName(zone)} ${value}` }]
  })
}

function reject(request: Request, limit: Directive, subject: string): Outcome | undefined {
  const option = (name: string): string | undefined => setting(request.blocks, `${limit.name}_${name}`)
  const isDryRun = option('dry_run') === 'on'
  const level = (['info', 'notice', 'warn'] as const).find((each) => each === option('log_level'))
  const text = isDryRun ? subject.replace(/^(\w+),?/, '$1, dry run,') : subject
  logRequestError(request, `limiting ${text} by zone "${zoneName(limit)}"`, undefined, level)
  request.variables.set(`${limit.name}_status`, isDryRun ? 'REJECTED_DRY_RUN' : 'REJECTED')
  return isDryRun ? undefined : { error: Number(option('status')) || 503 }
}
