import { jsonEqual } from '../../../api/machinery/equality.ts'
import { createDiagnoser, mayMatter } from '../../diagnosis/diagnose.ts'
import { lazy } from '../../diagnosis/lazy.ts'
import { marksOf } from '../../diagnosis/marks.ts'
import type { ApiObject } from '../../objects/object.ts'
import { reportOf } from '../report.ts'
import { isKindName, noSources, Snapshot, type OtherKinds, type Sources } from '../../diagnosis/snapshot.ts'
import {
  swapped,
  type Answer,
  type Cut,
  type Input,
  type ObjectId,
  type Result,
  type Update,
  type Values,
} from './messages.ts'

/** What a pass read. */
interface Reads {
  readonly inputs: Set<Input>
  /** The other kinds in which a rule looked something up. */
  readonly lookedUp: Set<string>
}

const noReads = (): Reads => ({ inputs: new Set(), lookedUp: new Set() })
const noValues: Values = { ...noSources, now: () => 0, outage: () => undefined, expectedDenials: () => [] }

/** The worker's side: keeps a copy of the inputs, and runs a pass when something that the last one read has changed. */
export class Checker {
  readonly #clock: () => number
  readonly #compute: ((snapshot: Snapshot) => unknown) | undefined
  readonly #incoming = new Map<ObjectId, ApiObject>()
  readonly #ids = new WeakMap<object, ObjectId>()
  #lists = new Map<string, readonly ApiObject[]>()
  readonly #values = new Map<keyof Values, unknown>()
  #lastPass: { readonly reads: Reads; readonly digest: string } | undefined
  #lastResult: unknown

  /** `clock` only times a pass. With `compute`, a pass gives its result in place of the problems. */
  constructor(clock: () => number, compute?: (snapshot: Snapshot) => unknown) {
    this.#compute = compute
    this.#clock = clock
  }

  receive({ objects, cut }: Update): Answer {
    for (const [id, object] of objects) {
      this.#incoming.set(id, object)
      this.#ids.set(object, id)
    }
    if (!cut) return { type: 'received' }
    const from = this.#clock()
    try {
      const changed = this.#apply(cut)
      if (!this.#isOutdatedBy(changed)) return { type: 'checked', tookMs: this.#clock() - from }
      this.#lastPass = undefined
      const reads = noReads()
      const result = this.#pass(reads)
      const lacking = [...reads.inputs].filter((input) => !cut.inputs.includes(input))
      if (lacking.length > 0) return { type: 'lacks', inputs: lacking }
      this.#lastPass = { reads, digest: this.#compute ? '' : this.#digest(reads) }
      const isSame = jsonEqual(result, this.#lastResult)
      this.#lastResult = result
      return { type: 'checked', tookMs: this.#clock() - from, ...(!isSame && { result }) }
    } catch (error) {
      this.#lastPass = this.#lastResult = undefined
      return { type: 'failed', error: error instanceof Error ? error : new Error(String(error)) }
    }
  }

  #apply({ lists, values }: Cut): Set<Input> {
    const changed = new Set<Input>(values.keys())
    const before = this.#lists
    this.#lists = new Map()
    for (const [name, ids] of lists) {
      const old = before.get(name) ?? []
      if (ids === 'unchanged') this.#lists.set(name, old)
      else {
        const kept = new Map(old.map((object) => [this.#ids.get(object), object]))
        this.#lists.set(
          name,
          Array.from(ids, (id) => this.#incoming.get(id) ?? kept.get(id)!),
        )
      }
    }
    for (const name of [...before.keys(), ...lists.keys()])
      if (lists.get(name) !== 'unchanged') changed.add(isKindName(name) ? name : 'otherKinds')
    for (const [name, text] of values) this.#values.set(name, (JSON.parse(text) as unknown[])[0] ?? undefined)
    this.#incoming.clear()
    return changed
  }

  #isOutdatedBy(changed: ReadonlySet<Input>): boolean {
    if (!this.#lastPass) return true
    const { reads, digest } = this.#lastPass
    const read = [...changed].filter((input) => reads.inputs.has(input))
    if (this.#compute) return read.length > 0
    if (read.some((input) => input !== 'Lease' && input !== 'otherKinds')) return true
    return read.length > 0 && this.#digest(reads) !== digest
  }

  /** Leases and autoscalers change all the time in an idle cluster. This leaves out what no finding depends on. */
  #digest({ lookedUp }: Reads): string {
    const snapshot = this.#snapshot(noReads())
    const diagnose = createDiagnoser(snapshot)
    const leases = snapshot.list('Lease').map((lease) => `${lease.metadata.name} ${!!diagnose(lease)}`)
    const others = [...snapshot.sources.otherKinds()].flatMap(([kind, objects]) => [
      ...(lookedUp.has(kind) ? [kind, ...objects.map(({ metadata }) => `${metadata.uid} ${metadata.generation}`)] : []),
      ...objects.filter((object) => mayMatter(object, diagnose)).map((object) => this.#ids.get(object)),
    ])
    return [...leases, ...others].join()
  }

  #pass(reads: Reads): unknown {
    const snapshot = this.#snapshot(reads)
    if (this.#compute) return this.#compute(snapshot)
    const report = reportOf(snapshot, this.#value('outage', reads))
    const result: Result = { ...report, marks: marksOf(report.problems, snapshot) }
    return swapped(result, (part) => this.#ids.get(part as object))
  }

  #value<N extends keyof Values>(name: N, reads: Reads): ReturnType<Values[N]> {
    reads.inputs.add(name)
    return (this.#values.has(name) ? this.#values.get(name) : noValues[name]()) as ReturnType<Values[N]>
  }

  #snapshot(reads: Reads): Snapshot {
    const entries = [...this.#lists].filter(([name]) => !isKindName(name))
    const get: OtherKinds['get'] = (kind) => (reads.lookedUp.add(kind), this.#lists.get(kind))
    const others = Object.assign(new Map(entries), { get })
    const expected = lazy(() => new Set(this.#value('expectedDenials', reads)))
    const values = Object.keys(noSources).map((name) => [name, () => this.#value(name as keyof Values, reads)])
    return new Snapshot(
      (kind) => (reads.inputs.add(kind), this.#lists.get(kind)),
      () => this.#value('now', reads),
      {
        ...(Object.fromEntries(values) as Partial<Sources>),
        otherKinds: () => (reads.inputs.add('otherKinds'), others),
        isExpected: (denial) => expected().has(denial),
      },
    )
  }
}
