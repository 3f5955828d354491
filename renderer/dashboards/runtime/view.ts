import { Container } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const tabs = componentTabs({ containers: 'Containers', calls: 'CRI calls', images: 'Images' })

export const view: ViewContent = { icon: Container, component: lazyView(() => import('./Runtime.vue')), tabs }
