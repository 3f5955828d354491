import type { LoggedRequest } from '../../../../preload/contract/topics/api-server.ts'
import { Buckets, exponentialBounds } from '../../../api/machinery/metrics/buckets.ts'
import type { Labels, MetricsPage } from '../../../api/machinery/metrics/page.ts'

const name = 'apiserver_response_sizes'
const bounds = exponentialBounds(1_000, 10, 7)
/** Clients choose the label values. */
const seriesMax = 1_000

/** The sizes of responses to reads. Components get objects by reference, and encoding those would slow every lab. */
export class ResponseSizes {
  readonly #series = new Map<string, readonly [Labels, Buckets]>()

  add({ verb, group, version, resource, subresource, scope, byUser }: LoggedRequest, body: unknown): void {
    if ((verb !== 'get' && verb !== 'list') || !(body instanceof Uint8Array || byUser)) return
    const key = `${verb}|${group}|${version}|${resource}|${subresource}|${scope}`
    if (!this.#series.has(key) && this.#series.size < seriesMax) {
      const labels = { component: 'apiserver', group, resource, scope, subresource, verb: verb.toUpperCase(), version }
      this.#series.set(key, [labels, new Buckets(bounds)])
    }
    this.#series.get(key)?.[1].add(body instanceof Uint8Array ? body.length : JSON.stringify(body ?? '').length)
  }

  writeTo(page: MetricsPage): void {
    page.family(name, 'histogram', 'STABLE', "Bytes in responses to reads, without simulated components' API reads")
    for (const [labels, sizes] of this.#series.values()) page.histogram(name, labels, sizes)
  }
}
