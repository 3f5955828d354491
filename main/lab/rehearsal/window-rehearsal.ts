import { rehearsalLimits, type RehearsalInput } from '../../../preload/contract/rehearsal.ts'
import type {
  RehearsalPreview,
  RehearsalRequest,
  RehearsalState,
  RehearsalTarget,
  ReplayChoice,
} from '../../../preload/contract/rehearsal-window.ts'
import { checkInput } from '../../experiments/rehearsal/input/input.ts'
import { idOf, isWorkload } from '../../experiments/rehearsal/input/objects.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { collectObjects } from './collect/collect.ts'
import { rehearse } from './rehearse.ts'
import type { ReplaySource } from './replay-controller.ts'
import { replayFileOf } from './replay-file.ts'

/** The window's rehearsal of objects from a lab. It outlives a switch of labs, so the grid is there after a replay. */
export class WindowRehearsal {
  readonly #onChange: () => void
  #state: RehearsalState = {}
  #input: RehearsalInput | undefined
  #running: { readonly abort: AbortController; readonly done: Promise<void> } | undefined

  constructor(onChange: () => void) {
    this.#onChange = onChange
  }

  get state(): RehearsalState {
    return this.#state
  }

  async preview(lab: Lab, target: RehearsalTarget): Promise<RehearsalPreview> {
    const { objects, cluster } = checkInput(await inputOf(lab, target))
    return {
      objects: objects.map((object) => idOf(object, '')),
      workloads: objects.filter(isWorkload).map((object) => idOf(object, '')),
      cluster,
    }
  }

  /** Rejects if the request is not valid, and resolves once the runs have started. */
  async start(lab: Lab, request: RehearsalRequest): Promise<void> {
    const { target, assumptions, scenarios, seedCount, cluster } = request
    if (!Number.isInteger(seedCount) || seedCount < 1 || seedCount > rehearsalLimits.seedsMax)
      throw new LabUsageError(`there must be 1 to ${rehearsalLimits.seedsMax} seeds`)
    const collected = await inputOf(lab, target)
    const seeds = Array.from({ length: seedCount }, (_, index) => index + 1)
    const input = { ...collected, assumptions, scenarios, seeds, cluster: { ...cluster, ...collected.cluster } }
    checkInput(input)
    if (this.#running) throw new LabUsageError('a rehearsal is running; wait for it or cancel it')
    const abort = new AbortController()
    this.#update({ running: { request }, failure: undefined })
    this.#running = { abort, done: this.#run(input, request, lab.options.product, abort.signal) }
  }

  /** Resolves when the processes have ended. */
  async cancel(): Promise<void> {
    this.#running?.abort.abort()
    await this.#running?.done
  }

  replayOf(choice: ReplayChoice, release: string): ReplaySource & { readonly name: string } {
    const { result } = this.#state
    if (!this.#input || result?.id !== choice.result) throw new LabUsageError('a newer rehearsal replaced that result')
    const cell = result.report.cells[choice.cell]
    const subject = choice.finding ? result.report.findings.find(({ id }) => id === choice.finding) : cell
    if (!subject?.replay) throw new LabUsageError('that scenario did not run, so it has no replay')
    const { pauseAtMs, text } = subject.replay
    const { namespace, kind, name } = subject.workload
    return {
      file: replayFileOf(this.#input, subject, release),
      moment: { pauseAtMs, text },
      name: 'id' in subject ? subject.id : [namespace, kind.toLowerCase(), name, subject.scenario].join('.'),
    }
  }

  async #run(input: RehearsalInput, request: RehearsalRequest, product: string, signal: AbortSignal): Promise<void> {
    try {
      const report = await rehearse(input, {
        product,
        signal,
        onProgress: (progress) => this.#update({ running: { request, progress } }),
      })
      const id = (this.#state.result?.id ?? 0) + 1
      this.#input = input
      this.#state = { result: { id, request, report } }
    } catch (error) {
      if (!signal.aborted) this.#state = { ...this.#state, failure: (error as Error).message }
    }
    this.#running = undefined
    this.#update({ running: undefined })
  }

  #update(change: RehearsalState): void {
    this.#state = { ...this.#state, ...change }
    this.#onChange()
  }
}

async function inputOf({ bridge, state, spec }: Lab, target: RehearsalTarget): Promise<RehearsalInput> {
  if (!bridge || !state.server) throw new LabUsageError(`the lab is ${state.phase}; try again`)
  const objects = await collectObjects((request) => bridge.call('api.request', request), target)
  const { kubernetesVersion } = spec
  return {
    objects: objects.map((object) => ({ ...object, metadata: { ...object.metadata } })),
    namespace: target.namespace,
    cluster: kubernetesVersion ? { kubernetesVersion } : {},
  }
}
