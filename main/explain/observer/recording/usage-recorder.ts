import { throttledShareMax } from '../../../../preload/contract/topics/pod-interior.ts'
import type { MetricsRound } from '../../../../preload/contract/topics/usage.ts'
import type { APIService } from '../../../api/generated/types.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { objectKey } from '../../../api/machinery/object.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { knownRuntimeState } from '../../../node/runtime/state.ts'
import { metricsService, UsageLog, type Throttling } from '../../objects/usage-log.ts'
import { UsageMeter } from '../pod-interior/usage-meter.ts'

const apiServices = { group: 'apiregistration.k8s.io', kind: 'APIService' }

/** Keeps what metrics-server serves after each round of scrapes. It sends no request, so the run stays the same. */
export class UsageRecorder {
  readonly log = new UsageLog()
  readonly close: () => void
  readonly #meter = new UsageMeter()
  #followed = { source: '', time: 0 }

  constructor(kernel: Kernel, machines: ReadonlyMap<string, Machine>, objects: ObjectCache) {
    this.close = kernel.trace.on<MetricsRound>('metrics-round', (_, round) => {
      const time = kernel.now()
      // Replicas scrape at different moments, so one is followed until it misses a round.
      if (round.source !== this.#followed.source && time - this.#followed.time <= round.periodMs) return
      const service = objects.get<APIService>(apiServices, undefined, metricsService)
      if (conditionOf(service?.status?.conditions, 'Available')?.status !== 'True') return
      this.#followed = { source: round.source, time }
      this.log.record(time, round.periodMs, round.readings(), this.#readThrottling(machines, time))
    })
  }

  /** The metrics API does not report throttling, so this reads the runtimes' counters. */
  #readThrottling(machines: ReadonlyMap<string, Machine>, now: number): Throttling {
    const found = new Map<string, Map<string, number>>()
    for (const machine of machines.values()) {
      const state = knownRuntimeState(machine)
      for (const container of state?.containers.values() ?? []) {
        if (!container.processes?.limits.cpuLimitMillis) continue
        const share = this.#meter.read(container, now)?.throttledShare ?? 0
        const pod = share > throttledShareMax && state?.sandboxes.get(container.sandboxId)?.config
        if (!pod) continue
        const key = objectKey(pod.namespace, pod.name)
        found.set(key, (found.get(key) ?? new Map<string, number>()).set(container.config.name, share))
      }
    }
    return found
  }
}
