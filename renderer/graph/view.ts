import { Waypoints } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Waypoints, component: lazyView(() => import('./ResourceGraph.vue')) }
