import { Split } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = {
  icon: Split,
  component: lazyView(() => import('./Scheduler.vue')),
  tabs: componentTabs({ decisions: 'Decisions', metrics: 'Metrics' }),
}
