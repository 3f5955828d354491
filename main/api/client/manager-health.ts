import type { Process } from '../../kernel/machine.ts'
import { HealthChecks, pingCheck } from './health-checks.ts'

/** A controller manager's checks before its controllers start. A leader that loses its lease exits at once. */
export function managerHealth(elects: boolean): HealthChecks {
  return new HealthChecks([
    pingCheck('ping', 'livez', 'readyz'),
    ...(elects ? [pingCheck('leaderElection', 'healthz')] : []),
  ])
}

/** Gives a controller its health check and log lines, and starts it once its caches have synced. */
export function startWhenSynced(
  { journal, scope }: Process,
  health: HealthChecks,
  controller: string,
  synced: Promise<unknown>,
  start: () => void,
): void {
  health.add(pingCheck(controller, 'healthz'))
  journal.info('Started controller', { controller })
  journal.info('Waiting for caches to sync', { controller })
  void synced.then(() => {
    if (scope.closed) return
    journal.info('Caches are synced', { controller })
    start()
  })
}
