import { trialLimits } from '../../../preload/contract/fixes.ts'
import { assistantLimits } from '../../experiments/assistant/bridge.ts'

interface Trial {
  readonly answer: Promise<string>
  readonly stop: AbortController
  callers: number
  expiry?: NodeJS.Timeout
}

const unfinished =
  'No verdict yet: the trial is still running. Call try_commands again with the same arguments to get its result. ' +
  'That continues this trial, on the copy that it began with.'

/** The trials of one lab that have not been answered. Each outlives its call, because clients give up after 60 s. */
export class OpenTrials {
  readonly #trials = new Map<string, Trial>()

  /** Waits for the trial with this key, and starts it if there is none. */
  async answer(key: string, gone: AbortSignal, start: (stopped: AbortSignal) => Promise<string>): Promise<string> {
    const stop = new AbortController()
    const trial = this.#trials.get(key) ?? { answer: start(stop.signal), stop, callers: 0 }
    this.#trials.set(key, trial)
    clearTimeout(trial.expiry)
    trial.callers++
    let timer: NodeJS.Timeout | undefined
    const hasEnded = await new Promise<boolean>((resolve) => {
      timer = setTimeout(resolve, assistantLimits.trialAnswerMs, false)
      gone.addEventListener('abort', () => resolve(false))
      void Promise.allSettled([trial.answer]).then(() => resolve(true))
    })
    clearTimeout(timer)
    trial.callers--
    if (hasEnded) {
      this.#trials.delete(key)
      return trial.answer
    }
    const drop = (): void => {
      this.#trials.delete(key)
      trial.stop.abort()
    }
    // A client that times out also cancels, and may then try again.
    if (trial.callers === 0)
      trial.expiry = setTimeout(drop, gone.aborted ? assistantLimits.trialRetryMs : trialLimits.wallMs).unref()
    if (gone.aborted) throw new Error('It was cancelled.')
    return unfinished
  }
}
