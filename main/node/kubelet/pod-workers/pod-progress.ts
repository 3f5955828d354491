import type { Process } from '../../../kernel/machine.ts'
import { currentAction, userActionsOf } from '../../user-actions.ts'
import type { Rejection } from '../lifecycle/admission.ts'

/** What a pod worker knows about its pod's start that the pod's status does not say. Only the dashboard reads it. */
export interface ProgressFacts {
  /** A held kubelet has yet to admit the pod. */
  awaitsAdmission?: boolean
  rejection?: Rejection
  volumesMounted?: boolean
  volumeProblem?: string
  sandboxProblem?: string
  /** Set once the sandbox exists, which the runtime cache learns later. */
  sandboxIps?: readonly string[]
  pulling?: { readonly image: string; readonly since: number }
  /** The time that successful pulls took. Absent if every image was present. */
  pulledMs?: number
  readyAt?: number
  userAt?: number
  action?: number
}

export class PodProgress {
  readonly facts: ProgressFacts = {}
  readonly #process: Process

  constructor(process: Process) {
    this.#process = process
  }

  set(facts: ProgressFacts): void {
    Object.assign(this.facts, facts)
    this.#process.changed('lanes')
  }

  /** Call when the pod is added, changed or stopped. */
  touched(action = currentAction(this.#process.kernel)): void {
    const { kernel, machine } = this.#process
    if (action <= (this.facts.action ?? 0)) return
    this.set({ userAt: kernel.now(), action })
    userActionsOf(kernel).record('kubelet', machine.name, action)
  }

  pullStarted(image: string): void {
    this.set({ pulling: { image, since: this.#process.clock.now() } })
  }

  pullEnded(succeeded: boolean): void {
    const { pulling, pulledMs = 0 } = this.facts
    if (!pulling) return
    if (succeeded) this.facts.pulledMs = pulledMs + this.#process.clock.now() - pulling.since
    this.set({ pulling: undefined })
  }
}
