import type { Reading, Symptom } from '../../experiments/bisect/bridge.ts'
import type { HiddenBranch } from '../branches/hidden-branch.ts'

const stepMs = 15_000

export interface Sample extends Pick<Reading, 'time' | 'state' | 'isSame'> {
  /** For how long it has been in this state. */
  readonly steadyMs: number
}

/** Runs a branch step by step, and reads a symptom after each. */
export class SymptomWatch {
  readonly #branch: HiddenBranch
  readonly #symptom: Symptom
  #last: Reading
  #steadySince: number
  /** A command that has succeeded may not succeed twice. */
  #retry: string | undefined

  private constructor(branch: HiddenBranch, symptom: Symptom, first: Reading) {
    this.#branch = branch
    this.#symptom = symptom
    this.#last = first
    this.#steadySince = first.time
    this.#retry = symptom.retry
  }

  static async start(branch: HiddenBranch, symptom: Symptom): Promise<SymptomWatch> {
    return new SymptomWatch(
      branch,
      symptom,
      await branch.ask('bisect.read', { symptom, since: Number.MAX_SAFE_INTEGER }),
    )
  }

  get time(): number {
    return this.#last.time
  }

  async next(): Promise<Sample> {
    const last = this.#last
    await this.#branch.step(stepMs)
    const hasFailed = this.#retry !== undefined && (await this.#branch.run(this.#retry)) !== undefined
    if (!hasFailed) this.#retry = undefined
    const read = await this.#branch.ask('bisect.read', { symptom: this.#symptom, since: last.time })
    // A command that fails without being refused has not got as far as its call.
    const retried = read.wasRefused ? ({ state: 'fails', isSame: true } as const) : ({ state: 'absent' } as const)
    const restarted = read.state === 'works' && read.restarts > last.restarts && ({ state: 'fails' } as const)
    const reading = (this.#last = { ...read, ...restarted, ...(hasFailed && retried) })
    if (reading.state !== last.state) this.#steadySince = last.time
    return { ...reading, steadyMs: reading.time - this.#steadySince }
  }
}
