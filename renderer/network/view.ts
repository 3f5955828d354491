import { Workflow } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Workflow, component: lazyView(() => import('./Network.vue')) }
