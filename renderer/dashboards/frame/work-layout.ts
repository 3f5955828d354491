import type { WorkGroup } from '../../../preload/contract/work.ts'

export interface WorkLayout {
  /** `named` is how many of its items stand in the line. The others are in its menu. */
  readonly shown: readonly { readonly group: WorkGroup; readonly named: number }[]
  /** They share one menu. */
  readonly folded: readonly WorkGroup[]
}

const namedMax = 3
/** In characters: a group's border and gap, and a menu's button. */
const [groupGap, menuWidth] = [6, 10]

/** Fits groups into `room` characters: first their titles, in order, and then their items. */
export function layOutWork(groups: readonly WorkGroup[], room: number): WorkLayout {
  let left = room - menuWidth
  const cut = groups.findIndex(({ title }, index) => (left -= title.length + groupGap) < 0 && index > 0)
  const kept = cut < 0 ? groups : groups.slice(0, cut)
  left = kept.reduce((rest, { title }) => rest - title.length - groupGap, room - (cut < 0 ? 0 : menuWidth))
  const shown = kept.map((group) => {
    const { items, count, isRoutine } = group
    const widthOf = (named: number): number =>
      items.slice(0, named).reduce((sum, { label, note = '' }) => sum + label.length + note.length + 4, 0) +
      (named < count ? menuWidth : 0)
    let named = isRoutine ? 0 : Math.min(namedMax, items.length)
    while (named > 0 && widthOf(named) > left) named--
    if (named > 0) left -= widthOf(named)
    return { group, named }
  })
  return { shown, folded: groups.slice(kept.length) }
}
