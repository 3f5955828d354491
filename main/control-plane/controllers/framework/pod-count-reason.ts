import { counted, namesOf } from '../../../api/client/loop/wording.ts'
import type { Pod } from '../../../api/generated/types.ts'
import type { DeletionOrder } from '../../../../preload/contract/topics/decision-values.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'

export const deletionOrders: Readonly<Record<DeletionOrder, string>> = {
  unscheduled: 'pods without a node go first',
  'not-running': 'pods not yet running go first',
  'not-ready': 'pods not yet Ready go first',
  'deletion-cost': 'a lower pod-deletion-cost goes first',
  'shared-node': 'pods sharing a node go first',
  restarts: 'pods with more restarts go first',
  newer: 'newer pods go first',
  ordinal: 'the highest number goes first',
  random: 'equal pods go at random',
}

/** `owner` is a kind and a marked name. */
export const podCountReason = (owner: Prose, wanted: number, active: number): Prose =>
  prose`${owner} wants ${counted(wanted, 'pod')} and has ${active}`

export const readyCountReason = (owner: Prose, wanted: number, ready = 0): Prose =>
  prose`${owner} wants ${counted(wanted, 'pod')} and has ${ready} ready`

export function podCountAction(create: number, remove: readonly Pod[]): Prose {
  if (remove.length > 0) return prose`deletes ${namesOf(remove)}`
  return create > 0 ? `creates ${create}` : 'creates and deletes none'
}
