import { Cog } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Cog, component: lazyView(() => import('./Controllers.vue')) }
