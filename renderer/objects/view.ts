import { Boxes } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Boxes, component: lazyView(() => import('./Objects.vue')) }
