import { defineAsyncComponent, type Component } from 'vue'

/** What a folder's `view.ts` exports as `view`. The file loads with the window, so it should import little. */
export interface ViewContent {
  readonly icon: Component
  readonly component: Component
}

/** A component that loads when it is first shown. */
export const lazyView = (load: () => Promise<{ default: Component }>): Component =>
  defineAsyncComponent({ loader: load, delay: 120 })
