import { Cloud } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const tabs = componentTabs({
  balancers: 'Load balancers',
  instances: 'Instances',
  routes: 'Routes',
  metrics: 'Metrics',
})

export const view: ViewContent = { icon: Cloud, tabs, component: lazyView(() => import('./Cloud.vue')) }
