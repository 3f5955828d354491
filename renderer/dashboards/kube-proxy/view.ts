import { Shuffle } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const tabs = componentTabs({ rules: 'Rules', connections: 'Connections' })

export const view: ViewContent = { icon: Shuffle, component: lazyView(() => import('./KubeProxy.vue')), tabs }
