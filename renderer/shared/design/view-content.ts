import { defineAsyncComponent, h, type Component } from 'vue'
import EmptyState from './EmptyState.vue'
import type { Capability } from '../../../preload/contract/remote.ts'

/** What a folder's `view.ts` exports as `view`. The file loads with the window, so it should import little. */
export interface ViewContent {
  readonly icon: Component
  readonly component: Component
  /** A dashboard's tabs after its picture. */
  readonly tabs?: readonly ViewTab[]
  /** Tabs and panels that have a path of their own, for the palette. */
  readonly sections?: readonly {
    readonly title: string
    readonly path: readonly string[]
    readonly needs?: Capability
  }[]
}

export interface ViewTab {
  /** Its name in routes, and the dashboard's slot for it. */
  readonly id: string
  readonly title: string
  /** It waits in the dashboard's menu. The others stand in the title line. */
  readonly isExpert?: boolean
}

/** A component's own tabs, given as titles by id, followed by those that every component has. */
export function componentTabs(own: Readonly<Record<string, string>>): readonly ViewTab[] {
  return [
    ...Object.entries({ ...own, log: 'Log' }).map(([id, title]) => ({ id, title })),
    { id: 'configuration', title: 'Configuration', isExpert: true },
    { id: 'identity', title: 'Identity', isExpert: true },
  ]
}

/** A component that loads when it is first shown, and says so meanwhile. */
export const lazyView = <T extends Component>(load: () => Promise<{ default: T }>): T =>
  defineAsyncComponent<T>({
    loader: load,
    delay: 0,
    loadingComponent: () => h(EmptyState, { title: 'Loading', busy: true }),
    errorComponent: () => h(EmptyState, { title: 'This could not be loaded' }, () => 'Reload the window to try again.'),
  })
