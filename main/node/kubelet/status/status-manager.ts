import type { ContainerHistory } from '../../../../preload/contract/topics/restarts.ts'
import type { Pod, PodStatus } from '../../../api/generated/types.ts'
import type { ApiClient } from '../../../api/client/contract.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import type { Process } from '../../../kernel/machine.ts'
import { RestartHistory } from './restart-history.ts'
import { podStatusPatch } from './status-patch.ts'
import type { KubeletMetrics } from '../metrics/kubelet-metrics.ts'

/** The retry delay after a failed write: the sync period of upstream's status manager. */
const retryMs = 10_000

interface Entry {
  /** For a static pod, its own UID and not the mirror pod's. */
  readonly uid: string
  pod: Pod
  status: PodStatus
  version: number
  writtenVersion: number
  /** The pod that the last write returned. */
  written: Pod | undefined
  /** The pod has terminated, so it can be deleted from the API once its status is written. */
  finished: boolean
  writing: boolean
  /** The API object changed during a write, as when an earlier write that had timed out was stored after all. */
  needsReconcile: boolean
  retry: { cancel(): void } | undefined
}

export interface StatusManagerOptions {
  readonly metrics: KubeletMetrics
  readonly process: Process
  readonly client: ApiClient
  readonly podKind: Kind<Pod>
  /** The API object to write this pod's status to: the pod itself, or a static pod's mirror pod. */
  readonly apiPodOf: (uid: string) => Pod | undefined
  readonly isStatic: (pod: Pod) => boolean
  /** Called when the pod no longer exists in the API. */
  readonly onGone?: (uid: string) => void
}

/**
 * Caches each pod's latest status and writes it to the API. There is one write at a time per pod, the newest status
 * wins, and failures are retried. Follows upstream's status manager, but compares with the informer's copy instead of a
 * GET.
 */
export class StatusManager {
  readonly #options: StatusManagerOptions
  readonly #entries = new Map<string, Entry>()
  readonly #history: RestartHistory

  constructor(options: StatusManagerOptions) {
    this.#options = options
    this.#history = new RestartHistory(options.process)
  }

  get(uid: string): PodStatus | undefined {
    return this.#entries.get(uid)?.status
  }

  set(pod: Pod, status: PodStatus): void {
    const entry = this.#entry(pod, status)
    entry.pod = pod
    if (entry.version > 0 && jsonEqual(entry.status, status)) {
      if (entry.version > entry.writtenVersion) this.#write(entry)
      return
    }
    this.#countTerminations(entry.version > 0 ? entry.status : {}, status)
    this.#history.recordStatus(pod.metadata.uid!, status)
    entry.status = status
    entry.version++
    this.#options.process.changed('status')
    this.#write(entry)
  }

  /**
   * Marks the pod as terminated, with its resources released. A pending deletion completes after the final status is
   * written.
   */
  finish(pod: Pod): void {
    const entry = this.#entries.get(pod.metadata.uid!)
    if (!entry) return
    entry.pod = pod
    entry.finished = true
    this.#write(entry)
  }

  /**
   * Rewrites the status if the API object differs, as when a mirror pod appears or another client overwrites the
   * status.
   */
  reconcile(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry) return
    entry.needsReconcile = entry.writing
    if (entry.writing) return
    const api = this.#apiPod(entry)
    if (api && podStatusPatch(api, entry.status) !== undefined) {
      entry.version++
      this.#write(entry)
    } else if (entry.finished) this.#write(entry)
  }

  /** Adds an event to a pod's restart history, which lasts as long as its status. */
  recordEvent(uid: string, container: string, reason: string, message: string): void {
    if (this.#entries.has(uid)) this.#history.recordEvent(uid, container, reason, message)
  }

  historyOf(uid: string): readonly ContainerHistory[] {
    return this.#history.of(uid)
  }

  forget(uid: string): void {
    this.#history.forget(uid)
    this.#entries.get(uid)?.retry?.cancel()
    this.#entries.delete(uid)
  }

  snapshot(): { readonly pod: string; readonly phase: string; readonly version: number; readonly written: number }[] {
    return [...this.#entries.values()].map((entry) => ({
      pod: `${entry.pod.metadata.namespace}/${entry.pod.metadata.name}`,
      phase: entry.status.phase ?? '',
      version: entry.version,
      written: entry.writtenVersion,
    }))
  }

  #countTerminations(before: PodStatus, now: PodStatus): void {
    for (const [type, list] of [
      ['init_container', 'initContainerStatuses'],
      ['container', 'containerStatuses'],
      ['ephemeral_container', 'ephemeralContainerStatuses'],
    ] as const) {
      for (const { name, state } of now[list] ?? []) {
        if (!state?.terminated || before[list]?.find((each) => each.name === name)?.state?.terminated) continue
        this.#options.metrics.containerEnded(type, state.terminated.exitCode, state.terminated.reason ?? '')
      }
    }
  }

  #entry(pod: Pod, status: PodStatus): Entry {
    const uid = pod.metadata.uid!
    let entry = this.#entries.get(uid)
    if (!entry)
      this.#entries.set(
        uid,
        (entry = {
          uid,
          pod,
          status,
          version: 0,
          writtenVersion: 0,
          written: undefined,
          finished: false,
          writing: false,
          needsReconcile: false,
          retry: undefined,
        }),
      )
    return entry
  }

  /** The newer of the informer's copy and the result of the last write. */
  #apiPod(entry: Entry): Pod | undefined {
    const cached = this.#options.apiPodOf(entry.uid)
    const { written } = entry
    if (!cached || !written || cached.metadata.uid !== written.metadata.uid) return cached
    return Number(written.metadata.resourceVersion) > Number(cached.metadata.resourceVersion) ? written : cached
  }

  #write(entry: Entry): void {
    if (entry.writing) return
    entry.retry?.cancel()
    entry.retry = undefined
    entry.writing = true
    void this.#writeAll(entry).then(
      () => {
        entry.writing = false
        if (entry.needsReconcile) this.reconcile(entry.uid)
      },
      (error: unknown) => {
        entry.writing = false
        if (this.#entries.get(entry.uid) !== entry) return
        const { process, isStatic } = this.#options
        if (isNotFound(error)) {
          // A static pod outlives its mirror pod. `reconcile` is called for the next mirror pod.
          if (!isStatic(entry.pod)) this.#gone(entry)
          return
        }
        process.journal.warning('Failed to update status for pod', {
          pod: `${entry.pod.metadata.namespace}/${entry.pod.metadata.name}`,
          err: error,
        })
        entry.retry = process.clock.after(retryMs, () => this.#write(entry))
      },
    )
  }

  async #writeAll(entry: Entry): Promise<void> {
    const { client, podKind, isStatic } = this.#options
    while (this.#entries.get(entry.uid) === entry) {
      const api = this.#apiPod(entry)
      if (!api) return
      const { version, status } = entry
      if (version > entry.writtenVersion) {
        const patch = podStatusPatch(api, status)
        if (patch) {
          entry.written = await client.patch(podKind, api.metadata.name, api.metadata.namespace, 'strategic', patch, {
            subresource: 'status',
          })
        }
        entry.writtenVersion = version
        continue
      }
      if (entry.finished && !isStatic(entry.pod) && api.metadata.deletionTimestamp !== undefined) {
        try {
          await client.delete(podKind, api.metadata.name, api.metadata.namespace, {
            gracePeriodSeconds: 0,
            preconditions: { uid: entry.uid },
          })
        } catch (error) {
          if (!isNotFound(error)) throw error
        }
        this.#gone(entry)
      }
      return
    }
  }

  #gone(entry: Entry): void {
    this.forget(entry.uid)
    this.#options.onGone?.(entry.uid)
  }
}
