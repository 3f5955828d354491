import { GraduationCap } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: GraduationCap, component: lazyView(() => import('./Lessons.vue')) }
