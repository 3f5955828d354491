import type { RuntimeEvent } from '../cri.ts'
import { podKeyOf } from './runtime-view.ts'
import type { RuntimeState } from './state.ts'

/** Counts an event that is a container's start or exit. */
export function countChange(state: RuntimeState, { type, sandboxId, containerId = '' }: RuntimeEvent): void {
  if (type !== 'started' && type !== 'stopped') return
  const [sandbox, container] = [state.sandboxes.get(sandboxId), state.containers.get(containerId)]
  if (!sandbox || !container) return
  const { config, stopping, exitCode, reason } = container
  const change = type === 'started' ? type : stopping ? 'stopped' : exitCode === 0 ? 'completed' : 'failed'
  const cause = change === 'failed' ? `${reason}, exit code ${exitCode}` : ''
  state.changes?.add({ change, pod: podKeyOf(sandbox), container: config.name, cause })
}
