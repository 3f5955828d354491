import type { ScalingDecision, ScalingView } from '../../../../preload/contract/topics/scaling.ts'
import type { Process } from '../../../kernel/machine.ts'

const pointsMax = 60
const publishedMax = 500

/** Publishes each HPA's arithmetic for the window. */
export class DecisionLog {
  readonly #process: Process
  readonly #views = new Map<string, ScalingView>()

  constructor(process: Process) {
    this.#process = process
    process.expose('scaling', () => [...this.#views.values()].slice(-publishedMax))
  }

  record(key: string, uid: string, latest: ScalingDecision): void {
    const known = this.#views.get(key)
    const before = known?.uid === uid ? known : undefined
    const { time, current, recommended, desired: replicas = current } = latest
    let history = before?.history ?? []
    if (history.length === 0 && current !== undefined) history = [{ time, replicas: current, recommended }]
    const last = history.at(-1)
    if (replicas !== undefined && (last?.replicas !== replicas || last.recommended !== recommended))
      history = [...history, { time, replicas, recommended }].slice(-pointsMax)
    this.#views.set(key, { uid, latest, history, lastRescale: replicas === current ? before?.lastRescale : latest })
    this.#process.changed('scaling')
  }

  forget(key: string): void {
    this.#views.delete(key)
  }
}
