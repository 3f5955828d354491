import type { SentStretch } from '../../../preload/contract/traffic.ts'

export const stretchesMax = 20_000
/** Adding up steps gives a slightly different time than multiplying them. */
const roundingMs = 0.005

interface SentRequest {
  readonly from: number
  readonly stepMs: number
  /** A request whose client went down with its node is `unseen`. */
  result: SentStretch['result'] | 'unseen'
}

/** Cuts a stretch down to the requests that were sent in [from, until). */
function within(stretch: SentStretch, from: number, until: number): SentStretch[] {
  const countBefore = (time: number): number =>
    Math.min(stretch.count, Math.max(0, Math.ceil((time - stretch.from) / stretch.stepMs)))
  const [first, end] = [countBefore(from), countBefore(until)]
  return first < end ? [{ ...stretch, from: stretch.from + first * stretch.stepMs, count: end - first }] : []
}

/** A run's requests in the order in which they were sent. `Results` counts each when it ends, which may be seconds later. */
export class SentLog {
  readonly #stretches: SentStretch[] = []
  /** The oldest request that is still open, and all that were sent after it. */
  readonly #recent: SentRequest[] = []
  #keptFrom = -Infinity

  /** Notes a request, which the next one follows after `stepMs`. Call the returned function when it ends. */
  add(now: number, stepMs: number): (result: Exclude<SentRequest['result'], 'open'>) => void {
    const request: SentRequest = { from: now, stepMs, result: 'open' }
    this.#recent.push(request)
    return (result) => {
      request.result = result
      while (this.#recent[0] && this.#recent[0].result !== 'open') this.#keep(this.#recent.shift()!)
    }
  }

  /** Lists what was sent in [from, until), oldest first. It is empty if some of that has been dropped. */
  between(from: number, until: number): SentStretch[] {
    if (from < this.#keptFrom) return []
    const recent = this.#recent.flatMap(({ result, ...rest }) =>
      result === 'unseen' ? [] : { ...rest, result, count: 1 },
    )
    return [...this.#stretches, ...recent].flatMap((stretch) => within(stretch, from, until))
  }

  #keep({ from, stepMs, result }: SentRequest): void {
    if (result === 'unseen') return
    const last = this.#stretches.at(-1)
    const isAlike = last?.result === result && last.stepMs === stepMs
    if (isAlike && Math.abs(last.from + last.count * stepMs - from) < roundingMs)
      this.#stretches[this.#stretches.length - 1] = { ...last, count: last.count + 1 }
    else this.#stretches.push({ from, stepMs, result, count: 1 })
    if (this.#stretches.length <= stretchesMax) return
    this.#stretches.splice(0, stretchesMax / 10)
    this.#keptFrom = this.#stretches[0]!.from
  }
}
