import { counted, namesOf } from '../../../api/client/loop/wording.ts'
import type { Pod } from '../../../api/generated/types.ts'

/** Ends a sentence that starts with the owner. */
export function podCountReason(wanted: number, active: number, create: number, remove: readonly Pod[]): string {
  const action =
    remove.length > 0 ? `deletes ${namesOf(remove)}` : create > 0 ? `creates ${create}` : 'creates and deletes none'
  return `wants ${counted(wanted, 'active pod')} and has ${active}, so it ${action}.`
}
