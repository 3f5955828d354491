import { Workflow } from '@lucide/vue'
import { lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const view: ViewContent = {
  icon: Workflow,
  component: lazyView(() => import('./Network.vue')),
  sections: [
    { title: 'Services', path: [] },
    { title: 'Trace a packet', path: ['trace'], needs: 'simulation' },
    { title: 'Test a route', path: ['routes'], needs: 'simulation' },
    { title: 'Reachability', path: ['reachability'] },
  ],
}
