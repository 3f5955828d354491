import { Stethoscope } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Stethoscope, component: lazyView(() => import('./Problems.vue')) }
