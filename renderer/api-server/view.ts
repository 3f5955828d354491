import { Cable } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Cable, component: lazyView(() => import('./ApiServer.vue')) }
