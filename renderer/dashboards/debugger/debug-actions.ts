import type { TargetId } from '../../../preload/contract/debugger.ts'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'

const delays = { '10 seconds': 10_000, '1 minute': 60_000, '10 minutes': 600_000 }

export function debugActions(target: TargetId, onHold: () => void): MenuAction[] {
  const debug = useDebugger()
  // kube-proxy writes rules, and no API objects.
  const writes = !target.startsWith('kube-proxy/')
  const breakpoint = debug.state.breakpoints.find(({ writer, kind }) => writer === target && !kind)
  const pause: MenuAction = breakpoint
    ? { title: 'Stop pausing when it writes', run: () => debug.removeBreakpoint(breakpoint.id) }
    : { title: 'Pause when it writes', run: () => debug.addBreakpoint({ writer: target }) }
  const hold = (): void => {
    void debug.hold(target)
    onHold()
  }
  return [
    ...(debug.holdOf(target) ? [] : [{ title: 'Hold', note: 'stop this loop', run: hold }]),
    ...Object.entries(delays).map(([text, ms]) => ({
      title: `Delay watch by ${text}`,
      run: () => debug.delayWatch(target, ms),
    })),
    ...(writes ? [pause] : []),
    { title: 'Breakpoint…', run: () => debug.editBreakpoints(writes ? { writer: target } : {}) },
  ]
}
