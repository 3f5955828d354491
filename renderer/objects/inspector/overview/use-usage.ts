import { shallowRef, watch } from 'vue'
import type { ShallowRef } from 'vue'
import type { NodeMetrics, PodMetrics } from '../../../../main/api/generated/types.ts'
import { readJson } from '../../../shared/api/client.ts'
import { resourcePath, useDiscovery } from '../../../shared/api/discovery.ts'
import type { ApiObject } from '../../../shared/api/object.ts'
import { isPast } from '../../../shared/bridge/past.ts'
import { typeOf } from '../../parts/object-reader.ts'
import type { OverviewContext } from './overview.ts'
import { amountOf } from './sections/amounts.ts'

const pollMs = 15_000

/** A pod's or node's usage, while the cluster serves the metrics API. That API has no watch and no past. */
export function useUsage(object: ApiObject): Readonly<ShallowRef<OverviewContext['usage']>> {
  const discovery = useDiscovery()
  const usage = shallowRef<OverviewContext['usage']>()
  const path = (): string | undefined => {
    const resource = discovery.resources.find(
      ({ group, kind }) => group === 'metrics.k8s.io' && kind === `${typeOf(object)}Metrics`,
    )
    return resource && !isPast.value
      ? resourcePath(resource, object.metadata.namespace, object.metadata.name)
      : undefined
  }
  async function poll(from: string): Promise<void> {
    // A new pod has no metrics yet.
    const metrics = await readJson<Partial<NodeMetrics & PodMetrics>>(from).catch(() => undefined)
    if (from !== path()) return
    const parts = metrics && (metrics.containers ?? [metrics])
    const total = (name: string): number =>
      parts!.map((part) => amountOf(part.usage?.[name])).reduce((a, b) => a + b, 0)
    usage.value = parts && { cpu: total('cpu'), memory: total('memory') }
  }
  watch(
    path,
    (from, _, onCleanup) => {
      usage.value = undefined
      if (!from) return
      void poll(from)
      const timer = setInterval(() => document.hidden || void poll(from), pollMs)
      onCleanup(() => clearInterval(timer))
    },
    { immediate: true },
  )
  return usage
}
