import { CallTrace } from '../../../kernel/network/call-trace.ts'
import { endOf } from '../../../kernel/network/hop.ts'
import { addressesOf } from '../../../kernel/network/lookup.ts'

/** For those that worked, and again for those that failed. */
const pathsMax = 12
const openMax = 64

/** The calls that took the same hops to the same end. */
export interface CallPath {
  /** The first of them. */
  readonly call: CallTrace
  readonly count: number
  readonly lastAt: number
}

function keyOf(call: CallTrace): string {
  const { client, lookup, dialed, request, hops, served, end } = call
  const name = lookup && [lookup.name, lookup.attempts[0]?.type, addressesOf(lookup).length > 0]
  const { destination, obstacle } = endOf(hops) ?? {}
  const inside = served.map((part) => (part instanceof CallTrace ? keyOf(part) : part.type))
  const result = end?.type === 'status' ? end.status : call.hasFailed
  return JSON.stringify([client.pod, name, dialed, request, destination, obstacle, result]) + inside.join()
}

/** Returns false if there is no room for it. */
function fold(paths: Map<string, CallPath>, call: CallTrace): boolean {
  const key = keyOf(call)
  const known = paths.get(key)
  if (!known && [...paths.values()].filter((path) => path.call.hasFailed === call.hasFailed).length >= pathsMax)
    return false
  paths.set(key, { call: known?.call ?? call, count: (known?.count ?? 0) + 1, lastAt: call.startedAt })
  return true
}

/** A command's calls, with each different path once. */
export class CallPaths {
  readonly #paths = new Map<string, CallPath>()
  /** They may still change. */
  #open: CallTrace[] = []
  #omitted = 0

  add(call: CallTrace): void {
    const settled = this.#open.filter(
      ({ end, isReceiving }, index, all) => (end && !isReceiving) || (index === 0 && all.length >= openMax),
    )
    for (const each of settled) if (!fold(this.#paths, each)) this.#omitted++
    this.#open = [...this.#open.filter((each) => !settled.includes(each)), call]
  }

  /** Oldest first. `omitted` counts the calls of further paths. */
  read(): { readonly paths: readonly CallPath[]; readonly omitted: number } {
    const paths = new Map(this.#paths)
    const omitted = this.#omitted + this.#open.filter((call) => !fold(paths, call)).length
    return { paths: [...paths.values()].sort((a, b) => a.call.startedAt - b.call.startedAt), omitted }
  }
}
