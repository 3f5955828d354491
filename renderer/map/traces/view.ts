import { Activity } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Activity, component: lazyView(() => import('./Traces.vue')) }
