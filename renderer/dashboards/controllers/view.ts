import { Cog } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Cog, component: lazyView(() => import('./Controllers.vue')) }
