import type { DebuggerCalls, DebuggerState, DebuggerStreams, StepReport } from '../../preload/contract/debugger.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { onlyChanges } from '../explain/observer/polling/only-changes.ts'
import { debuggerLabel, type DebuggerInput } from '../cluster/debugger/debugger.ts'
import { stepWaitMs, type Step } from '../cluster/debugger/step.ts'

/** While something is held, delayed or has a breakpoint. */
const inUsePollMs = 150

interface DebuggerService {
  readonly calls: Pick<LabServices['calls'], keyof DebuggerCalls>
  readonly streams: Pick<LabServices['streams'], keyof DebuggerStreams>
}

export function debuggerService(cluster: Cluster): DebuggerService {
  const { debugger: debug, inputs } = cluster
  const listeners = new Set<() => void>()
  const published = <T>(result: T): T => {
    for (const send of listeners) send()
    return result
  }
  const enter = (input: DebuggerInput): Promise<Step | undefined> => {
    debug.validate(input)
    return inputs.call(debuggerLabel, input, () => debug.apply(input)).then(published)
  }
  const change = (input: DebuggerInput): Promise<null> => enter(input).then(() => null)
  return {
    calls: {
      'debugger.get': () => debug.state(),
      'debugger.hold': ({ target }) => change({ type: 'hold', target }),
      'debugger.release': ({ target }) => change({ type: 'release', target }),
      'debugger.releaseAll': () => change({ type: 'releaseAll' }),
      'debugger.delayWatch': ({ target, delayMs }) => change({ type: 'delay', target, delayMs }),
      'debugger.step': async ({ target, key }) =>
        published(await finish(cluster, (await enter({ type: 'step', target, key }))!)),
      'debugger.addBreakpoint': (spec) => published(debug.addBreakpoint(spec)),
      'debugger.removeBreakpoint': ({ id }) => (debug.breakpoints.remove(id), published(null)),
      'debugger.previewPlacement': ({ namespace, name }) => debug.previewPlacement(namespace, name),
      'debugger.tryPods': (request) => debug.tryPods(request),
    },
    streams: { 'debugger.state': (_, emit) => listen(cluster, listeners, emit) },
  }
}

/** Waits for a step, until the clock pauses. A clock that is already paused advances for it. */
async function finish(cluster: Cluster, step: Step): Promise<StepReport> {
  const { kernel, pacer } = cluster
  if (pacer.suspended) await pacer.stepTo(kernel.now() + stepWaitMs, () => step.isSettled)
  if (pacer.suspended) return step.report()
  let forget = (): void => {}
  const paused = new Promise<void>((resolve) => (forget = cluster.onTimeChange(() => pacer.suspended && resolve())))
  await Promise.race([step.settled, paused])
  forget()
  return step.report()
}

/** Polls, so that queues cost nothing more while a window is open. */
function listen(cluster: Cluster, listeners: Set<() => void>, emit: (state: DebuggerState) => void): () => void {
  const emitChange = onlyChanges(emit)
  let timer: ReturnType<typeof setTimeout> | undefined
  const send = (): boolean => {
    clearTimeout(timer)
    if (cluster.debugger.isInUse) timer = setTimeout(send, inUsePollMs).unref()
    return emitChange(cluster.debugger.state())
  }
  const stopPolling = cluster.observer.poller.add(send)
  const forget = cluster.onTimeChange(send)
  listeners.add(send)
  send()
  return () => {
    clearTimeout(timer)
    stopPolling()
    listeners.delete(send)
    forget()
  }
}
