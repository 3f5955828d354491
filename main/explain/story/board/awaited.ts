/** What an event names as the reason for a wait. */
import type { Wait } from '../../../../preload/contract/topics/decisions.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindNamed } from '../../../api/kinds/registry.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import type { StoryEvent } from '../acts/event.ts'

/** A wait that names more is for any of them, or for all, and no one of them explains it. */
const namedMax = 2

export function waitOf({ act }: StoryEvent): Wait | undefined {
  if (act.type === 'resumed') return act.handover.wait
  if (act.type === 'unattended') return { type: 'absence', program: act.program }
  return act.type === 'decided' && act.decision.type === 'waits'
    ? { type: 'decision', decision: act.decision }
    : undefined
}

/** Other objects than the one that waits. A name may be `*`. */
export function awaitedBy(event: StoryEvent): readonly ObjectKey[] {
  const obstacle = event.record.request?.rejection?.obstacle
  const wait = waitOf(event)
  if (obstacle || !wait || wait.type === 'absence') return obstacle ? [obstacle] : []
  return wait.type === 'call'
    ? [wait.target]
    : (wait.decision.awaits ?? []).filter((key) => key !== wait.decision.object)
}

/** Those of them that get a row. A key has no API group, so a custom resource's versions could not be found. */
export function shownAwaited(event: StoryEvent): readonly ObjectKey[] {
  const all = awaitedBy(event)
  const isOne = (key: ObjectKey): boolean => nameOfKey(key) !== '*' && kindNamed(kindOfKey(key)) !== undefined
  return all.length <= namedMax && all.every(isOne) ? all : []
}
