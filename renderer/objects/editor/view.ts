import { FilePen } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: FilePen, component: lazyView(() => import('./Editor.vue')) }
