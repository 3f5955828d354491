import { Cable } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Cable, component: lazyView(() => import('./ApiServer.vue')) }
