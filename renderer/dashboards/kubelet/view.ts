import { Server } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const tabs = componentTabs({ pods: 'Pods', lifecycle: 'Pod lifecycle', nodes: 'Nodes', metrics: 'Metrics' })

export const view: ViewContent = { icon: Server, component: lazyView(() => import('./Kubelet.vue')), tabs }
