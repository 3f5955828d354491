/** The state that a printed word stands for. A table's rows carry only metadata, so a kind's `health` cannot tell. */
import { podStatusMark } from './core/pod/pod-health.ts'
import type { HealthMark } from './kind.ts'

const wordsByMark: Readonly<Record<HealthMark, readonly string[]>> = {
  running: ['Running', 'Ready', 'Active', 'Bound', 'Available', 'Approved', 'Healthy', 'allocated', 'reserved'],
  pending: ['Pending', 'Waiting', 'Suspended', 'SchedulingDisabled', 'SuccessCriteriaMet', 'Progressing', 'pending'],
  failed: ['Failed', 'FailureTarget', 'Error', 'NotReady', 'Lost', 'Denied', 'Unhealthy', 'Degraded'],
  terminating: ['Terminating', 'deleted'],
  unknown: ['Unknown'],
  completed: ['Succeeded', 'Complete', 'Completed', 'Released', 'Issued'],
}

const marks = new Map(
  Object.entries(wordsByMark).flatMap(([mark, words]) => words.map((word) => [word, mark as HealthMark] as const)),
)

/** Returns undefined for a word that says nothing known, such as a custom resource's own. */
export const statusMark = (kind: string, word: string): HealthMark | undefined =>
  kind === 'Pod' ? podStatusMark(word) : marks.get(word)

/** The status of a Helm release. */
export function releaseMark(status: string): HealthMark {
  if (status === 'deployed') return 'running'
  if (status === 'failed' || status === 'unknown') return status
  return status === 'uninstalling' ? 'terminating' : status.startsWith('pending') ? 'pending' : 'completed'
}
