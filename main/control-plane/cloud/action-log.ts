import type { CloudAction } from '../../../preload/contract/topics/cloud.ts'
import type { Process } from '../../kernel/machine.ts'

/** Records a call for the dashboard, and returns the same promise. */
export type TrackAction = <T>(
  action: Pick<CloudAction, 'kind' | 'key' | 'operation' | 'reason'>,
  call: Promise<T>,
  describe: (value: T) => string,
) => Promise<T>

export const untracked: TrackAction = (_, call) => call

const actionsPerKindMax = 50

/** Exposes the latest call for each object, newest first. */
export function actionLog(process: Process): TrackAction {
  const byKind = {
    service: new Map<string, CloudAction>(),
    node: new Map<string, CloudAction>(),
    route: new Map<string, CloudAction>(),
  }
  let lastId = 0
  process.expose('cloud-actions', () =>
    Object.values(byKind)
      .flatMap((actions) => [...actions.values()])
      .sort((a, b) => b.id - a.id),
  )
  return (action, call, describe) => {
    const actions = byKind[action.kind]
    const previous = actions.get(action.key)
    // A retry continues the failed action, which stays failed until it succeeds.
    const retried = previous?.state === 'failed' && previous.operation === action.operation ? previous : undefined
    const started = {
      ...action,
      id: retried?.id ?? ++lastId,
      at: process.clock.now(),
      byUser: retried?.byUser ?? process.causedByUser(),
    }
    const record = (state: CloudAction['state'], result: string): void => {
      actions.delete(action.key)
      actions.set(action.key, { ...started, state, result })
      if (actions.size > actionsPerKindMax) actions.delete(actions.keys().next().value!)
      process.changed('cloud-actions')
    }
    if (!retried) record('pending', '')
    call.then(
      (value) => record('done', describe(value)),
      (error: Error) => record('failed', error.message),
    )
    return call
  }
}
