import {
  trafficKinds,
  trafficLimits,
  type TrafficRequest,
  type TrafficScore,
} from '../../../preload/contract/traffic.ts'
import type { Scoring } from './score.ts'
import { invalid } from './targets.ts'

/** The label of recorded live traffic inputs. */
export const loadLabel = 'load'

export type LoadInput =
  | { readonly type: 'start'; readonly request: TrafficRequest; readonly scoring?: Scoring }
  | { readonly type: 'change'; readonly id: number; readonly rate: number }
  | { readonly type: 'stop' | 'remove' | 'settle'; readonly id: number }

/** A lesson's commands for its traffic. `settle` makes an incident's score final if the repair holds. */
export type ScoreCommand =
  | { readonly type: 'start'; readonly request: TrafficRequest; readonly scoring?: Scoring }
  | { readonly type: 'read' | 'settle' }

/** Resolves to undefined until the traffic has started. */
export type ScoreTraffic = (command: ScoreCommand) => Promise<TrafficScore | undefined>

const labelsMax = 32
const namePattern = /^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/
const matches = (value: unknown, pattern: RegExp): boolean => typeof value === 'string' && pattern.test(value)

export function checkRate(rate: number): number {
  const { rateMin, rateMax } = trafficLimits
  if (typeof rate !== 'number' || !(rate >= rateMin && rate <= rateMax))
    throw invalid(`The rate must be from ${rateMin} to ${rateMax} requests a second.`)
  return rate
}

export function checkId(id: number): number {
  if (!Number.isSafeInteger(id)) throw invalid('The id of a traffic run must be a whole number.')
  return id
}

export function checkTime(time: number | undefined): number | undefined {
  if (time !== undefined && !Number.isFinite(time))
    throw invalid("The time must be a number of milliseconds on the lab's clock.")
  return time
}

/** Validates a request, and returns a plain copy of bounded size that can be recorded. */
export function checkRequest(given: TrafficRequest): TrafficRequest {
  const { target, rate, port, host, path, client, ...unknown } = given ?? {}
  const [extra] = Object.keys(unknown)
  if (extra) throw invalid(`Unknown option "${extra.slice(0, 40)}". Use target, rate, port, host, path and client.`)
  const { kind, namespace, name } = target ?? {}
  if (!trafficKinds.includes(kind)) throw invalid('The target must be a Service, an Ingress or an HTTPRoute.')
  if (!matches(namespace, namePattern) || !matches(name, namePattern))
    throw invalid('The target needs a valid namespace and name.')
  if (kind !== 'Service' && (port !== undefined || client !== undefined))
    throw invalid(`The clients of an ${kind} are outside the cluster, so "port" and "client" apply only to a Service.`)
  if (port !== undefined && !Number.isInteger(port)) throw invalid('The port must be a whole number.')
  if (host !== undefined && !matches(host, /^[\w.-]{1,253}$/))
    throw invalid('The host must be a name such as shop.example.com, without a scheme or port.')
  if (path !== undefined && !matches(path, /^\/[!-~]{0,999}$/))
    throw invalid('The path must start with / and have at most 1,000 ASCII characters and no spaces.')
  return {
    target: { kind, namespace, name },
    rate: checkRate(rate),
    ...(port !== undefined && { port }),
    ...(host !== undefined && { host: host.toLowerCase() }),
    ...(path !== undefined && { path }),
    ...(client && { client: checkClient(client) }),
  }
}

function checkClient({ namespace, labels = {} }: NonNullable<TrafficRequest['client']>): TrafficRequest['client'] {
  if (namespace !== undefined && !matches(namespace, namePattern)) throw invalid("The client's namespace is not valid.")
  const entries = typeof labels === 'object' && labels ? Object.entries(labels) : undefined
  const isLabel = ([key, value]: [string, string]): boolean =>
    matches(key, /^([a-z\d.-]{1,253}\/)?[\w.-]{1,63}$/) && matches(value, /^[\w.-]{0,63}$/)
  if (!entries || entries.length > labelsMax || !entries.every(isLabel))
    throw invalid(`The client takes at most ${labelsMax} valid labels, such as role=frontend.`)
  return { ...(namespace !== undefined && { namespace }), labels: Object.fromEntries(entries) }
}
