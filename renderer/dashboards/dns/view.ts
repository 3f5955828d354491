import { Signpost } from '@lucide/vue'
import { componentTabs, lazyView, type ViewContent } from '../../shared/design/view-content.ts'

export const tabs = componentTabs({ lookups: 'Lookups', records: 'Records' })

export const view: ViewContent = { icon: Signpost, component: lazyView(() => import('./Dns.vue')), tabs }
