import { GitCompareArrows } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: GitCompareArrows, component: lazyView(() => import('./Compare.vue')) }
