/** Decides which objects a story's outcome does not depend on. Their events stand under Also. */
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { namespaceOfKey } from '../../../api/machinery/component-record.ts'
import type { Command } from '../../observer/history/command.ts'
import { isSystemPod } from '../../observer/history/selection.ts'
import { isEviction, isOf, type StoryEvent } from '../acts/event.ts'
import { isNode, isSystemObject, isWorkload, type Entry } from './entries.ts'
import type { Finding } from './findings.ts'
import { isBystander, type Outage } from './outage.ts'
import { openRefusal, type StoryVerdict } from './verdict.ts'

export interface UnrelatedInput {
  readonly verdict: StoryVerdict
  readonly command: Command | undefined
  readonly events: readonly StoryEvent[]
  /** The events of the user's writes. */
  readonly writes: readonly StoryEvent[]
  readonly results: readonly Entry[]
  readonly targets: readonly Entry[]
  readonly finding: Finding | undefined
  readonly outage: Outage
  readonly familyOf: (object: ObjectKey) => ObjectKey
}

export type StuckInput = Pick<UnrelatedInput, 'verdict' | 'events' | 'familyOf'>

/** Returns the object that the story waits for, or that has failed. */
export const stuckObject = (verdict: StoryVerdict): ObjectKey | undefined =>
  verdict.type === 'waiting' || verdict.type === 'lost' ? verdict.entry.object : undefined

/** Returns the top owners of the objects that are stuck, or that a refused request was about. */
export function stuckFamilies({ verdict, events, familyOf }: StuckInput): Set<ObjectKey> {
  const refusal = verdict.type === 'blocked' || verdict.type === 'refused' ? openRefusal(events) : undefined
  const objects = [stuckObject(verdict), ...(refusal?.about ?? [])]
  return new Set(objects.flatMap((object) => (object ? familyOf(object) : [])))
}

/** Returns the top owners of the story's targets. A drain does not target the pods that it evicts. */
function targetedFamilies({ events, targets, familyOf }: UnrelatedInput, evicted: Set<ObjectKey>): Set<ObjectKey> {
  const resumed = new Set(events.filter(isOf('resumed')).map(({ about }) => about[0]))
  const isIncidental = (object: ObjectKey): boolean =>
    evicted.has(object) || (resumed.has(object) && isSystemObject(object) && familyOf(object) !== object)
  return new Set(targets.filter(({ object }) => !isIncidental(object)).map(({ object }) => familyOf(object)))
}

/** Returns the settled workloads beside one that is stuck. There are none beside a stuck node, which affects them all. */
function healthyNeighbours({ results }: UnrelatedInput, stuck: Set<ObjectKey>): Set<ObjectKey> {
  if (stuck.size === 0 || [...stuck].some(isNode)) return new Set()
  return new Set(results.filter((entry) => isWorkload(entry) && entry.standing.isSettled).map(({ object }) => object))
}

export function unrelatedTest(input: UnrelatedInput): (object: ObjectKey) => boolean {
  const { verdict, command, writes, finding, outage, familyOf } = input
  const evicted = new Set(writes.filter(({ record }) => isEviction(record)).map(({ write }) => write!.object))
  const written = writes.map(({ write }) => write!.object).filter((object) => !evicted.has(object))
  const writtenNamespaces = new Set(written.map(namespaceOfKey))
  const stuck = stuckFamilies(input)
  const targeted = targetedFamilies(input, evicted)
  const healthy = healthyNeighbours(input, stuck)
  const isTargetStuck = [...stuck].some((family) => targeted.has(family))
  const subject = stuckObject(verdict)
  const isNodeFault = !!subject && isNode(subject) && writes.length === 0 && command?.start?.argv[0] !== 'kubeadm'
  const isReplacedLeader = !!outage.election && outage.election.order < (outage.restart?.order ?? Infinity)

  return (object) => {
    const family = familyOf(object)
    if (object === outage.struck) return isReplacedLeader
    if (stuck.has(family) || family === finding?.object) return false
    if (isBystander(object, outage) || (isNodeFault && isSystemPod(object))) return true
    if (targeted.has(family)) return isTargetStuck && healthy.has(family)
    return healthy.has(family) || (isSystemObject(family) && !writtenNamespaces.has(namespaceOfKey(family)))
  }
}
