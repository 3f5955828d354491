import { inject, provide, shallowReactive, watchEffect, type InjectionKey } from 'vue'
import type { MenuAction } from '../../shared/design/menu-action.ts'

/** Actions by their heading. */
type MenuSections = Map<string, readonly MenuAction[]>

const menuSectionsKey: InjectionKey<MenuSections> = Symbol('menu sections')

/** Collects what the parts of a dashboard put in its one menu. */
export function provideMenuSections(): ReadonlyMap<string, readonly MenuAction[]> {
  const sections = shallowReactive<MenuSections>(new Map())
  provide(menuSectionsKey, sections)
  return sections
}

/** Puts actions in the dashboard's menu, for as long as the calling component is mounted. */
export function useMenuSection(heading: string, actions: () => readonly MenuAction[]): void {
  const sections = inject(menuSectionsKey, undefined)
  watchEffect((onCleanup) => {
    const own = actions()
    sections?.set(heading, own)
    // The next picture may have registered already.
    onCleanup(() => sections?.get(heading) === own && sections.delete(heading))
  })
}
