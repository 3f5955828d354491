import { Settings2 } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Settings2, component: lazyView(() => import('./Settings.vue')) }
