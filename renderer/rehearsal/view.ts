import { Drama } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: Drama, component: lazyView(() => import('./Rehearsal.vue')) }
