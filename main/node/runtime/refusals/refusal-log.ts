import type { RecordedRefusal, Refusal } from '../../../api/machinery/refusal.ts'

export const entriesMax = 8

/** The last refusals of one run of a container. */
export class RefusalLog {
  /** The oldest is first. */
  readonly #entries = new Map<string, Omit<RecordedRefusal, keyof Refusal> & { readonly refusal: Refusal }>()
  /** The refusal that ended the run. It stays however many followed it. */
  #last: RecordedRefusal | undefined

  add(refusal: Refusal, origin: RecordedRefusal['origin'], now: number): void {
    const key = keyOf(refusal, origin)
    const count = (this.#entries.get(key)?.count ?? 0) + 1
    this.#entries.delete(key)
    if (this.#entries.size >= entriesMax) this.#entries.delete(this.#leastTelling())
    this.#entries.set(key, { refusal, origin, count, lastAt: now })
  }

  endedBy(refusal: Refusal, now: number): void {
    const key = keyOf(refusal, 'command')
    const { count = 1, lastAt = now } = this.#entries.get(key) ?? {}
    this.#entries.delete(key)
    this.#last = { ...refusal, origin: 'command', count, lastAt, endedRun: true }
  }

  /** The oldest is first, and the one that ended the run is last. */
  list(): RecordedRefusal[] {
    const entries = [...this.#entries.values()].map(({ refusal, ...entry }) => ({ ...refusal, ...entry }))
    return this.#last ? [...entries, this.#last].slice(-entriesMax) : entries
  }

  /** Programs look for many optional files, which must not push out the rest. */
  #leastTelling(): string {
    const entries = [...this.#entries]
    return (entries.find(([, { refusal }]) => refusal.reason.type === 'missing') ?? entries[0]!)[0]
  }
}

function keyOf({ reason, path, program }: Refusal, origin: RecordedRefusal['origin']): string {
  const what = reason.type === 'port' ? reason.port : reason.type === 'capability' ? reason.capability : path
  return `${origin} ${program} ${reason.type} ${what}`
}
