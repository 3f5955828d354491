/** A step that polls a placeholder would wait forever for the real application's answer. */
import type { Container } from './container.ts'
import { assume } from './placeholder-assumptions.ts'
import { isMadeUp, type Run } from './processes/exit-causes.ts'
import type { PidNamespace } from './processes/pid-namespace.ts'

/** It polls if it has asked this often, for this long. */
const attemptsMin = 3
const patienceMs = 30_000
/** A loop that outlasts this many reversed answers ends with its container. */
const reversalsMax = 8

/** Gives a waiting command the answer that it wants, so that the rest of its script still runs. */
export function waitEnder(container: Container, processes: PidNamespace): Pick<Run, 'onPoll' | 'onPlaceholderCall'> {
  const { config, image, substitute } = container
  if (substitute || !(config.isInit || (config.runsToCompletion && image.placeholder))) return {}
  let since = 0
  let attempts = 0
  let reversals = 0
  return {
    onPoll(cause) {
      attempts = isMadeUp(cause) ? attempts + 1 : 0
      if (attempts <= 1) since = processes.kernel.now()
      if (attempts < attemptsMin || processes.kernel.now() - since < patienceMs) return false
      assume(container, 'ended-wait', '', { image: cause.type === 'placeholder' ? cause.name : config.image })
      attempts = 1
      const main = processes.get(processes.mainPid)
      if (++reversals > reversalsMax) main?.clock.after(0, () => main.end(0, 0))
      return true
    },
    // A client may retry by itself, or keep its connection open for an answer that never comes.
    onPlaceholderCall({ causes, clock, pid }) {
      const check = (): void => {
        if (causes?.call?.type !== 'placeholder') return
        if (causes.placeholderCalls < attemptsMin && !(processes.stack.parent && processes.stack.connectionCount > 0))
          return void clock.after(patienceMs, check)
        assume(container, 'ended-wait', '', { image: causes.call.name })
        processes.get(pid)?.end(0, 0)
      }
      clock.after(patienceMs, check)
    },
  }
}
