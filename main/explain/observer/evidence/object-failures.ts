import type { ObjectFailure } from '../../../../preload/contract/object-failure.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'

const subjectsMax = 200
const perSubjectMax = 24

/** The last failure of each object, container and stage. */
export class ObjectFailures {
  /** The subject that failed longest ago is first. */
  readonly #bySubject = new Map<string, ObjectFailure[]>()
  /** Every story keeps the list of its start, so they share it. */
  #list: readonly ObjectFailure[] | undefined

  get isEmpty(): boolean {
    return this.#bySubject.size === 0
  }

  list(): readonly ObjectFailure[] {
    return (this.#list ??= [...this.#bySubject.values()].flat())
  }

  /** Returns false for a repeat. */
  record({ subject, container, stage, failure }: ObjectFailure): boolean {
    const known = this.#bySubject.get(subject) ?? []
    const previous = known.find((each) => each.container === container && each.stage === stage)
    const isNew = !previous || !jsonEqual(previous.failure, failure)
    const others = known.filter((each) => each !== previous)
    this.#bySubject.delete(subject)
    this.#bySubject.set(subject, [...others, { subject, container, stage, failure }].slice(-perSubjectMax))
    const [oldest = ''] = this.#bySubject.keys()
    if (this.#bySubject.size > subjectsMax) this.#bySubject.delete(oldest)
    this.#list = undefined
    return isNew
  }

  forget(subject: string): void {
    if (this.#bySubject.delete(subject)) this.#list = undefined
  }
}
