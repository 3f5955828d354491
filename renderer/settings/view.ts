import { Settings2 } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Settings2, component: lazyView(() => import('./Settings.vue')) }
