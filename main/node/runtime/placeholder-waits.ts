/** A step that polls a placeholder would wait forever for the real application's answer. */
import type { Container } from './container.ts'
import { assume } from './placeholder-assumptions.ts'
import { isMadeUp, type Cause, type Run } from './processes/exit-causes.ts'
import type { PidNamespace } from './processes/pid-namespace.ts'
import type { ProcessContext } from './processes/program.ts'

/** It polls if it has asked this often, for this long. */
const attemptsMin = 3
const patienceMs = 30_000
/** A loop that outlasts this many reversed answers ends with its container. */
const reversalsMax = 8
/** So does a script that keeps asking for this long, with no decision that can be traced to the answer. */
const untracedMs = 60_000

/**
 * Records the calls to placeholders, and gives a waiting command the answer that it wants, so that the rest of its
 * script still runs.
 */
export function placeholderCalls(
  container: Container,
  processes: PidNamespace,
): Pick<Run, 'onPoll' | 'onAttempt' | 'onPlaceholderCall'> {
  const { config, image, substitute } = container
  if (substitute) return {}
  const recordAnswer = ({ causes }: ProcessContext): void => {
    // A server that runs its image's entrypoint may be a proxy, which only passes on its clients' requests.
    const isServer = config.runsForever && config.command.length === 0 && processes.expectedPorts.length > 0
    if (!isServer) assume(container, 'answer', '', { image: causes?.call?.name, note: null })
  }
  if (!config.isInit && !(config.runsToCompletion && image.placeholder)) return { onPlaceholderCall: recordAnswer }
  let since = 0
  let attempts = 0
  let reversals = 0
  let untraced: { readonly since: number; attempts: number } | undefined
  const record = ({ type, name }: Cause): void =>
    assume(container, 'ended-wait', '', { image: type === 'placeholder' ? name : config.image })
  const endStep = (): void => {
    const main = processes.get(processes.mainPid)
    main?.clock.after(0, () => main.end(0, 0))
  }
  return {
    onAttempt(cause, { descriptors }) {
      if (!isMadeUp(cause)) return void (untraced = undefined)
      // A script that does not read the answer waits for something else.
      if (!descriptors[1]?.writesToPipe && !(cause.type === 'skipped' && config.isInit)) return
      untraced ??= { since: processes.kernel.now(), attempts: 0 }
      if (++untraced.attempts <= attemptsMin || processes.kernel.now() - untraced.since < untracedMs) return
      record(cause)
      endStep()
    },
    onPoll(cause, isJudged) {
      // A Job's loop is its work, unless the script reads the program's answer.
      if (cause.type === 'file' || (!isJudged && !config.isInit)) return false
      untraced = undefined
      attempts = isMadeUp(cause) ? attempts + 1 : 0
      if (attempts <= 1) since = processes.kernel.now()
      if (attempts < attemptsMin || processes.kernel.now() - since < patienceMs) return false
      record(cause)
      attempts = 1
      if (++reversals > reversalsMax) endStep()
      return true
    },
    // A client may retry by itself, or keep its connection open for an answer that never comes.
    onPlaceholderCall(process) {
      const { causes, clock, pid } = process
      recordAnswer(process)
      const check = (): void => {
        if (causes?.call?.type !== 'placeholder') return
        if (causes.placeholderCalls < attemptsMin && !(processes.stack.parent && processes.stack.connectionCount > 0))
          return void clock.after(patienceMs, check)
        record(causes.call)
        processes.get(pid)?.end(0, 0)
      }
      clock.after(patienceMs, check)
    },
  }
}
