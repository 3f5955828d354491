import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { MapLayout } from './layout.ts'
import { namedPodsMax } from './pod-layout.ts'

/** From the most generous to the tightest: the control plane as a strip, and then also without enlarged text. */
export const arrangements = ['orbit', 'strip', 'dense'] as const
export type Arrangement = (typeof arrangements)[number]

export interface Demand {
  /** The user's pods by machine. */
  readonly pods: ReadonlyMap<string, readonly ApiObject[]>
  readonly layoutOf: (arrangement: Arrangement) => MapLayout
}

/** Whether every Service and every pod has its name, also if each node had `times` as many pods. */
export function namesAll(layout: MapLayout, pods: Demand['pods'], times = 1): boolean {
  return (
    layout.otherServices === undefined &&
    layout.machines.every(({ name, members = [name], podArea }) =>
      members.every((member) => {
        const own = pods.get(member) ?? []
        return own.length === 0 || (podArea !== undefined && own.length * times <= namedPodsMax(own, podArea))
      }),
    )
  )
}

/**
 * The first arrangement that names everything. A rollout can double a node's pods, so the map returns from `previous`
 * to a more generous arrangement only if that has room for twice as many.
 */
export function chooseArrangement({ pods, layoutOf }: Demand, previous: Arrangement = 'orbit'): Arrangement {
  const kept = arrangements.indexOf(previous)
  return arrangements.find((each, index) => namesAll(layoutOf(each), pods, index < kept ? 2 : 1)) ?? 'dense'
}

/** From the least to the most. Services that share a row lose their addresses. */
const squeezes = ['orbits', 'orbits and services'] as const
export type Squeeze = (typeof squeezes)[number]

/** For a map that must keep its orbits: the least that gives every pod its name. Undefined if they have room. */
export function chooseSqueeze(pods: Demand['pods'], layoutOf: (squeeze?: Squeeze) => MapLayout): Squeeze | undefined {
  const fits = (squeeze?: Squeeze): boolean => namesAll({ ...layoutOf(squeeze), otherServices: undefined }, pods)
  return fits() ? undefined : (squeezes.find(fits) ?? 'orbits')
}
