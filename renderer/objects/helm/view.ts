import { ShipWheel } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = { icon: ShipWheel, component: lazyView(() => import('./Helm.vue')) }
