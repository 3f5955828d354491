import { counted, countText } from '../../../text/number.ts'
import type { RunningProcess } from '../../../kernel/machine.ts'

/** What a control-plane component is doing, in a few words that heartbeats do not change; '' if it tells nothing. */
export function componentSummary(process: Pick<RunningProcess, 'view'> | undefined): string {
  const etcd = process?.view('etcd')
  if (etcd) return `stores ${counted(etcd.keys, 'key')}`
  const pods = process?.view('queues')?.counts
  if (pods) {
    const waiting = pods.active + pods.backoff
    const parts = [
      waiting > 0 && `${countText(waiting)} waiting`,
      pods.unschedulable > 0 && `${countText(pods.unschedulable)} unschedulable`,
    ]
    return parts.filter(Boolean).join(', ') || 'no pod waits'
  }
  const queues = process?.view('controllers')
  if (!queues) return ''
  const active = queues.reduce((sum, queue) => sum + queue.depth + queue.processing, 0)
  return active > 0 ? `working on ${counted(active, 'object')}` : `all ${queues.length} idle`
}
