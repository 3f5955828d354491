import { Waypoints } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Waypoints, component: lazyView(() => import('./ResourceGraph.vue')) }
