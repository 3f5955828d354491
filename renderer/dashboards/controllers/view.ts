import { Cog } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = {
  icon: Cog,
  component: lazyView(() => import('./Controllers.vue')),
  tabs: componentTabs({ controllers: 'All controllers', metrics: 'Metrics' }),
}
