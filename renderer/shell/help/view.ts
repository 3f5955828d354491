import { BookOpen } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: BookOpen, component: lazyView(() => import('./Manual.vue')) }
