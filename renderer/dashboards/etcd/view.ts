import { Database } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = {
  icon: Database,
  component: lazyView(() => import('./Etcd.vue')),
  tabs: componentTabs({ raft: 'Raft', keys: 'Keys', metrics: 'Metrics' }),
}
