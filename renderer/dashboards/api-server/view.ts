import { Cable } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = {
  icon: Cable,
  component: lazyView(() => import('./ApiServer.vue')),
  tabs: componentTabs({ requests: 'Requests', metrics: 'Metrics' }),
}
