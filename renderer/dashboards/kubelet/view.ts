import { Server } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Server, component: lazyView(() => import('./Nodes.vue')) }
