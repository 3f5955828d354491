import { Workflow } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Workflow, component: lazyView(() => import('./Network.vue')) }
