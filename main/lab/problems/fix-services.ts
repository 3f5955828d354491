import type { BisectStreams } from '../../../preload/contract/bisect.ts'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import { trialLimits, type FixCalls, type FixStreams } from '../../../preload/contract/fixes.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import { findChange } from '../bisect/find-change.ts'
import { orRefusal, runCommands, type Refusal } from '../branches/hidden-branch.ts'
import type { TrailKeeper } from '../branches/trail-keeper.ts'
import { rethrow } from '../errors/rethrow.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { tryFix } from './trial.ts'

export interface FixServices {
  readonly calls: Pick<LabServices['calls'], keyof FixCalls>
  readonly streams: Pick<LabServices['streams'], keyof FixStreams | keyof BisectStreams>
  /** Resolves when the trial, if there is one, has ended and its files are gone. */
  cancel(): Promise<void>
}

interface Branching {
  readonly trails: Pick<TrailKeeper, 'take'>
  /** An incident that can still get a score is open. */
  readonly isScored: boolean
}

const commandsMax = 100

function checked(commands: readonly string[]): readonly string[] {
  const isValid = Array.isArray(commands) && commands.length > 0 && commands.length <= commandsMax
  if (isValid && commands.every((line) => typeof line === 'string')) return commands
  throw new BridgeError({ code: 'invalid', message: `a fix is 1 to ${commandsMax} command lines` })
}

const refused = (message: string): Refusal => ({ state: 'refused', message })

/** The window's calls that search for a change, try a fix and make it. A new search or trial replaces the one that runs. */
export function fixServices(
  current: CurrentLab<Lab>,
  branching: Branching,
  hidesDiagnosis: () => boolean,
): FixServices {
  let trial: { readonly lab: Lab; readonly abort: AbortController; readonly done: Promise<unknown> } | undefined
  current.onChange(() => trial?.lab !== current.lab && trial?.abort.abort('The window shows another lab now.'))

  const shown = (): Lab => {
    if (current.lab.options.exam) throw new LabUsageError('an exam offers no fixes')
    return current.lab
  }
  const { trails } = branching
  const ask = <T>(question: () => Promise<T>): Promise<T> => Promise.resolve().then(question).catch(rethrow)

  /** Serves a stream whose last event is the result of `work`. */
  function start<T>(
    emit: (result: T | Refusal) => void,
    end: () => void,
    work: (lab: Lab, signal: AbortSignal) => Promise<T | Refusal>,
  ): () => void {
    const [{ lab }, abort, previous] = [current, new AbortController(), trial]
    previous?.abort.abort('Another experiment has started.')
    const attempt = async (): Promise<T | Refusal> => {
      if (lab.options.exam) return refused('An exam cannot be branched.')
      if (branching.isScored) return refused('A branch would leave this incident unscored.')
      return work(lab, abort.signal)
    }
    const done = Promise.resolve(previous?.done)
      .then(attempt)
      .then((result) => (emit(result), end()))
    trial = { lab, abort, done }
    return () => abort.abort('It was cancelled.')
  }

  return {
    calls: {
      'fix.apply': ({ commands }) => ask(async () => (await runCommands(shown(), checked(commands))) ?? null),
    },
    streams: {
      'fix.try': ({ findingId, commands }, emit, end) => {
        checked(commands)
        return start(emit, end, (lab, cancelled) =>
          orRefusal(cancelled, trialLimits.wallMs, (signal) =>
            tryFix(lab, findingId, commands, { signal, trails, onProgress: emit }),
          ),
        )
      },
      'fix.bisect': ({ findingId }, emit, end) =>
        start(emit, end, async (lab, signal) =>
          lab.options.lesson && hidesDiagnosis()
            ? refused('This task asks you to find the cause.')
            : findChange(lab, findingId, { signal, trails, onProgress: emit }),
        ),
    },
    async cancel() {
      trial?.abort.abort('Orrery is shutting down.')
      await trial?.done
    },
  }
}
