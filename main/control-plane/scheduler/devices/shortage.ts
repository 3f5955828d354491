/** Why the allocator found no devices. For display only. */
import type { DeviceHolder, DeviceShortage } from '../../../../preload/contract/object-failure.ts'
import { deviceMatches } from '../../../api/cel/devices.ts'
import type { DeviceSelector, Node, ResourceClaim } from '../../../api/generated/types.ts'
import { allocate, type AllocationContext } from './allocator.ts'
import type { DeviceLedger } from './device-ledger.ts'
import { optionsOf, toleratesAll, type RequestOption } from './device-requests.ts'
import type { DeviceSources } from './device-sources.ts'
import { poolsOf, type Pool, type PoolDevice } from './pools.ts'

/** The claims that could not be allocated on a node. */
export interface Refusal {
  readonly node: Node
  readonly claims: readonly ResourceClaim[]
}

type Mismatch = Exclude<DeviceShortage, { reason: 'held' }>

/** Further nodes are left out of the explanation. Nodes that have no devices do not count. */
const examinedNodesMax = 40
const steps: readonly Mismatch['reason'][] = ['class', 'selectors', 'count', 'taints']

const selected = (devices: readonly PoolDevice[], selectors: readonly DeviceSelector[] = []): PoolDevice[] =>
  devices.filter(({ pool, device }) =>
    selectors.every(({ cel }) => deviceMatches(cel?.expression ?? '', pool.driver, device) === true),
  )

const ofClass = (sources: DeviceSources, pools: readonly Pool[], { className }: RequestOption): PoolDevice[] =>
  selected(
    pools.flatMap(({ devices }) => devices),
    sources.classes.get(undefined, className)?.spec.selectors,
  )

const optionsIn = (claims: readonly ResourceClaim[]): RequestOption[] =>
  claims.flatMap(({ spec }) => spec.devices?.requests ?? []).flatMap(optionsOf)

/** Undefined if no single request is at fault, as with a constraint between several. */
export function shortageOf(
  sources: DeviceSources,
  ledger: DeviceLedger,
  refusals: readonly Refusal[],
): DeviceShortage | undefined {
  const holders = new Set<DeviceHolder>()
  const classes = new Set<string>()
  const mismatches: (Mismatch | undefined)[] = []
  let examined = 0
  for (const refusal of refusals) {
    const pools = poolsOf(sources, refusal.node)
    if (pools.length > 0 && ++examined > examinedNodesMax) break
    if (!fitsWhenFree(sources, pools, refusal)) {
      mismatches.push(mismatchOf(sources, pools, refusal.claims))
      continue
    }
    for (const option of optionsIn(refusal.claims)) {
      const matching = selected(ofClass(sources, pools, option), option.selectors)
      for (const holder of matching.flatMap(competingIds).flatMap((id) => ledger.holdersOf(id))) {
        holders.add(holder)
        classes.add(option.className)
      }
    }
  }
  if (holders.size > 0) return { reason: 'held', classes: [...classes], holders: [...holders] }
  // A mismatch is a statement about every node.
  const known = mismatches.filter((each) => each !== undefined)
  const isOneRequest = known.every(({ claim, request }) => claim === known[0]!.claim && request === known[0]!.request)
  if (known.length < refusals.length || !isOneRequest) return undefined
  return known.sort((a, b) => steps.indexOf(b.reason) - steps.indexOf(a.reason) || b.matching - a.matching)[0]
}

function fitsWhenFree(sources: DeviceSources, pools: readonly Pool[], { node, claims }: Refusal): boolean {
  const allFree: AllocationContext = {
    classOf: (name) => sources.classes.get(undefined, name),
    isTaken: () => false,
    consumedOf: () => undefined,
    newShareId: () => '',
  }
  try {
    return allocate(claims, pools, node, allFree) !== undefined
  } catch {
    // A selector can fail on a device that the real attempt skipped as taken.
    return false
  }
}

/** The device, and the partitions that draw on the same counters. */
function competingIds({ id, device, pool }: PoolDevice): string[] {
  const sets = device.consumesCounters?.map(({ counterSet }) => counterSet)
  if (!sets?.length) return [id]
  return pool.all
    .filter((other) => other.device.consumesCounters?.some(({ counterSet }) => sets.includes(counterSet)))
    .map((other) => other.id)
}

function mismatchOf(
  sources: DeviceSources,
  pools: readonly Pool[],
  claims: readonly ResourceClaim[],
): Mismatch | undefined {
  for (const { metadata, spec } of claims)
    for (const [request, each] of (spec.devices?.requests ?? []).entries()) {
      const [option] = optionsOf(each)
      if (!option || !each.exactly) continue
      const inClass = ofClass(sources, pools, option)
      const matching = selected(inClass, option.selectors)
      const wanted = option.all ? matching.length : option.count
      const facts = {
        claim: metadata.name ?? '',
        request,
        className: option.className,
        wanted,
        matching: matching.length,
      }
      if (inClass.length === 0) return { ...facts, reason: 'class' }
      if (matching.length === 0) return { ...facts, reason: 'selectors' }
      if (matching.length < wanted) return { ...facts, reason: 'count' }
      if (matching.filter(({ device }) => toleratesAll(option, device.taints)).length < wanted)
        return { ...facts, reason: 'taints' }
    }
  return undefined
}
