import { GitCompareArrows } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: GitCompareArrows, component: lazyView(() => import('./Compare.vue')) }
