import { Boxes } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Boxes, component: lazyView(() => import('./Objects.vue')) }
