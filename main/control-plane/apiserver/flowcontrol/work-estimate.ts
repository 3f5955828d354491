/** Estimates how many seats a request needs. */
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import type { WorkEstimate } from './queue-set.ts'

/** Statistics about the requested resource's objects. */
export interface ResourceStats {
  readonly size: number
  readonly averageBytes: number
  /** The number of watches that a typical change in the namespace notifies. */
  broadWatchers(namespace: string): number
}

const oneSeat: WorkEstimate = { initialSeats: 1, finalSeats: 0, additionalLatencyMs: 0 }

const listSeatsMax = 100
const mutatingSeatsMax = 10
const bytesPerSeat = 100_000
const watchesPerSeat = 10
/** A list from the cache is streamed, so its memory use is capped at this. */
const cachedListBytesMax = 1_000_000
/** The time to fan out an event, per seat. */
const eventMs = 5
const mutating = new Set(['create', 'update', 'patch', 'delete'])

/**
 * Upstream's work estimator. Lists are charged for the bytes held in memory, and writes for the watches that they
 * notify. `levelSeatsMax` caps the result.
 */
export function estimateWork(
  info: RequestInfo,
  statsOf: (info: RequestInfo) => ResourceStats | undefined,
  levelSeatsMax: number,
): WorkEstimate {
  if (!info.isResource) return oneSeat
  const { verb } = info
  if (verb === 'list' || verb === 'watch') return listEstimate(info, statsOf, levelSeatsMax)
  if (!mutating.has(verb) || info.subresource === 'token') return oneSeat
  const watchers = statsOf(info)?.broadWatchers(info.namespace) ?? 0
  if (watchers === 0) return oneSeat
  const wanted = Math.ceil(watchers / watchesPerSeat)
  const finalSeats = Math.max(1, Math.min(wanted, mutatingSeatsMax, levelSeatsMax))
  return { initialSeats: 1, finalSeats, additionalLatencyMs: (wanted * eventMs) / finalSeats }
}

function listEstimate(
  info: RequestInfo,
  statsOf: (info: RequestInfo) => ResourceStats | undefined,
  levelSeatsMax: number,
): WorkEstimate {
  const { verb, name, query } = info
  if (name !== '') return oneSeat
  const version = query.get('resourceVersion')
  if (verb === 'watch' && !query.flag('sendInitialEvents') && version !== '' && version !== '0') return oneSeat
  const stats = statsOf(info)
  if (!stats) return oneSeat
  const limit = Number(query.get('limit')) || 0
  const limited = limit > 0 ? Math.min(limit, stats.size) : stats.size
  const match = query.get('resourceVersionMatch')
  const fromStorage =
    verb === 'list' &&
    (query.get('continue') !== '' ||
      match === 'Exact' ||
      (limit > 0 && version !== '' && version !== '0' && match === ''))
  const selects = query.get('labelSelector') !== '' || query.get('fieldSelector') !== ''
  const loaded = fromStorage && selects ? Math.max(limited, stats.size / 2) : limited
  const bytes = loaded * stats.averageBytes
  const seats = Math.ceil((fromStorage ? bytes : Math.min(bytes, cachedListBytesMax)) / bytesPerSeat)
  const seatsMax = Math.min(listSeatsMax, levelSeatsMax)
  return seats <= 1 || seatsMax <= 1
    ? oneSeat
    : { initialSeats: Math.min(seats, seatsMax), finalSeats: 0, additionalLatencyMs: 0 }
}
