import { Map as MapIcon } from '@lucide/vue'
import type { ViewContent } from '../../shared/design/view-content.ts'
import ClusterMap from './ClusterMap.vue'

/** Not lazy, because the window opens with it. */
export const view: ViewContent = { icon: MapIcon, component: ClusterMap }
