import { Activity } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Activity, component: lazyView(() => import('./Traces.vue')) }
