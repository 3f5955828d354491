import { Drama } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Drama, component: lazyView(() => import('./Rehearsal.vue')) }
