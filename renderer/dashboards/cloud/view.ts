import { Cloud } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Cloud, component: lazyView(() => import('./Cloud.vue')) }
