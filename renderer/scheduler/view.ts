import { Split } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Split, component: lazyView(() => import('./Scheduler.vue')) }
