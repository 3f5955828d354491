import { countText } from '../../../main/text/number.ts'
import type { ComponentWork, WorkItem } from '../../../preload/contract/work.ts'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import type { MenuSection } from './menu-section.ts'

const remark = (title: string): MenuAction => ({ title, disabled: true, run: () => {} })

/** Lists every item of a component's work, bookkeeping included, with a section for each sort. */
export function workSections({ groups, partial }: ComponentWork, show: (item: WorkItem) => void): MenuSection[] {
  return groups.map(({ title, items, count }, index) => {
    const actions: MenuAction[] = items.map((item) => ({ title: item.label, note: item.note, run: () => show(item) }))
    if (count > items.length) actions.push(remark(`And ${countText(count - items.length)} more`))
    if (partial && index === groups.length - 1) actions.push(remark('The history has dropped the rest'))
    return { heading: title, actions }
  })
}
