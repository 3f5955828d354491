import type { ApiClient } from '../../api/client/contract.ts'
import type { Pod } from '../../api/generated/types.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { isNotFound } from '../../api/machinery/status-error.ts'
import type { Process } from '../../kernel/machine.ts'
import type { PodInfo } from './framework/pod-info.ts'
import type { SchedulerMetrics } from './metrics.ts'
import type { Preemption } from './plugins/default-preemption.ts'
import type { PodReports } from './pod-reports.ts'
import { patchStatus } from './pod-status.ts'

export interface PreemptionExecutorOptions {
  readonly process: Process
  readonly client: ApiClient
  readonly reports: PodReports
  /** The pod's latest version in the informer. */
  readonly podOf: (pod: PodInfo) => Pod | undefined
  /** Looks up an assumed pod that is waiting to bind. */
  readonly waitingPod: (uid: string) => { reject(plugin: string, reason: string): void } | undefined
  /** Called when a victim cannot be deleted, so that the preemptor is retried. */
  readonly onFailure: (pod: PodInfo) => void
  readonly metrics: SchedulerMetrics
}

/**
 * Preempts victims asynchronously: sets the DisruptionTarget condition on each, then deletes it. All but the last are
 * deleted in parallel. The preemptor may be retried once the last one is terminating.
 */
export class PreemptionExecutor implements Preemption {
  readonly #options: PreemptionExecutorOptions
  /** By preemptor UID: its last victim, once that victim's deletion has started. */
  readonly #running = new Map<string, PodInfo | undefined>()

  constructor(options: PreemptionExecutorOptions) {
    this.#options = options
  }

  isRunning(uid: string): boolean {
    if (!this.#running.has(uid)) return false
    const last = this.#running.get(uid)
    if (!last) return true
    const seen = this.#options.podOf(last)
    return seen !== undefined && seen.metadata.deletionTimestamp === undefined
  }

  attempted(): void {
    this.#options.metrics.preemptionAttempts++
  }

  begin(pod: PodInfo, victims: readonly PodInfo[], node: string): void {
    this.#options.metrics.preemptionVictims.add(victims.length)
    // Skip victims that are already terminating.
    const staying = victims.filter((victim) => victim.pod.metadata.deletionTimestamp === undefined)
    if (staying.length === 0) return
    this.#running.set(pod.uid, undefined)
    void this.#removeAll(pod, staying, node)
  }

  async #removeAll(pod: PodInfo, victims: readonly PodInfo[], node: string): Promise<void> {
    const { process, onFailure } = this.#options
    const last = victims.at(-1)!
    let succeeded = (await Promise.all(victims.slice(0, -1).map((victim) => this.#remove(pod, victim, node)))).every(
      Boolean,
    )
    if (process.scope.closed) return
    if (succeeded) {
      this.#running.set(pod.uid, last)
      succeeded = await this.#remove(pod, last, node)
    }
    this.#running.delete(pod.uid)
    if (!succeeded && !process.scope.closed) onFailure(pod)
  }

  /** Returns false on failure. */
  async #remove(pod: PodInfo, victim: PodInfo, node: string): Promise<boolean> {
    const { client, process, reports, waitingPod } = this.#options
    const event = `Preempted by pod ${pod.uid} on node ${node}`
    const waiting = waitingPod(victim.uid)
    if (waiting) {
      waiting.reject('DefaultPreemption', 'preempted')
      reports.event(victim.pod, 'Normal', 'Preempted', 'Preempting', `${event} (in kube-scheduler memory).`, pod.pod)
      return true
    }
    const message = `${pod.pod.spec?.schedulerName ?? ''}: preempting to accommodate a higher priority pod`
    try {
      await patchStatus(
        client,
        victim.pod,
        { condition: { type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler', message } },
        process.clock.now(),
      )
      await client.delete(podKind, victim.pod.metadata.name, victim.namespace)
      reports.event(victim.pod, 'Normal', 'Preempted', 'Preempting', event, pod.pod)
      return true
    } catch (error) {
      if (isNotFound(error)) return true
      if (!process.scope.closed)
        process.journal.error('Error occurred during async preemption', {
          preemptor: named(pod),
          victim: named(victim),
          node,
          err: error,
        })
      return false
    }
  }
}

function named(pod: PodInfo): string {
  return `${pod.namespace}/${pod.pod.metadata.name}`
}
