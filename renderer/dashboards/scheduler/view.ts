import { Split } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Split, component: lazyView(() => import('./Scheduler.vue')) }
