import { GraduationCap } from '@lucide/vue'
import { lazyView, type ViewContent } from '../design/view-content.ts'

export const view: ViewContent = { icon: GraduationCap, component: lazyView(() => import('./Lessons.vue')) }
