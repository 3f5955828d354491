import type { ApiObject } from '../../../main/explain/objects/object.ts'

/** One device from a ResourceSlice, or all devices of one device plugin resource on a node. */
export interface DeviceRow {
  readonly name: string
  /** The driver, or the plugin's resource. */
  readonly offeredBy: string
  /** '' if the device is available to all nodes. */
  readonly node: string
  readonly count: number
  readonly taken: number
  /** The pods that it is allocated to, as `namespace/name`. */
  readonly pods: readonly string[]
}

interface SliceSpec {
  readonly driver: string
  readonly nodeName?: string
  readonly pool: { readonly name: string; readonly generation: number }
  readonly devices?: readonly { readonly name: string }[] | null
}
interface ClaimStatus {
  readonly allocation?: {
    readonly devices?: {
      readonly results?: readonly { readonly driver: string; readonly pool: string; readonly device: string }[]
    }
  }
  readonly reservedFor?: readonly { readonly resource: string; readonly name: string }[]
}
interface PodSpec {
  readonly nodeName?: string
  readonly containers?: readonly {
    readonly resources?: { readonly limits?: Readonly<Record<string, string | number>> }
  }[]
}

/**
 * DRA devices with their pods, then device plugin resources. The latter are only counted, because only the kubelet
 * knows the individual devices.
 */
export function deviceRows(
  slices: readonly ApiObject[],
  claims: readonly ApiObject[],
  nodes: readonly ApiObject[],
  pods: readonly ApiObject[],
): DeviceRow[] {
  const holders = new Map<string, string[]>()
  for (const claim of claims) {
    const { allocation, reservedFor = [] } = (claim.status ?? {}) as ClaimStatus
    const users = reservedFor
      .filter(({ resource }) => resource === 'pods')
      .map(({ name }) => `${claim.metadata.namespace ?? ''}/${name}`)
    for (const { driver, pool, device } of allocation?.devices?.results ?? [])
      holders.set(`${driver}/${pool}/${device}`, [...(holders.get(`${driver}/${pool}/${device}`) ?? []), ...users])
  }
  const specs = slices.map((slice) => slice.spec as SliceSpec)
  const generations = new Map<string, number>()
  for (const { driver, pool } of specs)
    generations.set(`${driver}/${pool.name}`, Math.max(pool.generation, generations.get(`${driver}/${pool.name}`) ?? 0))
  const ofDrivers = specs
    // Slices from an older generation of the pool are obsolete.
    .filter(({ driver, pool }) => pool.generation === generations.get(`${driver}/${pool.name}`))
    .flatMap(({ driver, nodeName = '', pool, devices }) =>
      (devices ?? []).map(({ name }): DeviceRow => {
        const allocation = holders.get(`${driver}/${pool.name}/${name}`)
        return { name, offeredBy: driver, node: nodeName, count: 1, taken: allocation ? 1 : 0, pods: allocation ?? [] }
      }),
    )
  return [...ofDrivers, ...pluginDevices(nodes, pods)]
}

function pluginDevices(nodes: readonly ApiObject[], pods: readonly ApiObject[]): DeviceRow[] {
  const taken = new Map<string, { count: number; readonly pods: string[] }>()
  for (const pod of pods) {
    const spec = (pod.spec ?? {}) as PodSpec
    const { phase } = (pod.status ?? {}) as { phase?: string }
    if (!spec.nodeName || phase === 'Succeeded' || phase === 'Failed') continue
    for (const { resources } of spec.containers ?? [])
      for (const [resource, amount] of Object.entries(resources?.limits ?? {})) {
        if (!isExtended(resource)) continue
        const key = `${spec.nodeName} ${resource}`
        const allocation = taken.get(key) ?? { count: 0, pods: [] }
        allocation.count += Number(amount)
        allocation.pods.push(`${pod.metadata.namespace ?? ''}/${pod.metadata.name}`)
        taken.set(key, allocation)
      }
  }
  return nodes.flatMap((node) => {
    const { allocatable = {} } = (node.status ?? {}) as { allocatable?: Readonly<Record<string, string>> }
    return Object.entries(allocatable)
      .filter(([resource]) => isExtended(resource))
      .map(([resource, amount]): DeviceRow => {
        const allocation = taken.get(`${node.metadata.name} ${resource}`)
        return {
          name: resource.slice(resource.indexOf('/') + 1),
          offeredBy: resource,
          node: node.metadata.name,
          count: Number(amount),
          taken: allocation?.count ?? 0,
          pods: [...new Set(allocation?.pods)],
        }
      })
  })
}

/** Extended resources are those outside the kubernetes.io domain (pkg/apis/core/v1/helper). */
function isExtended(resource: string): boolean {
  return resource.includes('/') && !/(^|\.)kubernetes\.io\//.test(resource) && !resource.startsWith('requests.')
}
