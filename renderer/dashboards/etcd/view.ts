import { Database } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: Database, component: lazyView(() => import('./Etcd.vue')) }
