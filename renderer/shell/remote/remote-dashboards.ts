import type { Component } from 'vue'
import type { ViewName } from '../../../preload/contract/views.ts'
import { lazyView } from '../../shared/design/view-content.ts'

const serverDashboard = lazyView(() => import('./dashboards/ServerDashboard.vue'))
const leaderDashboard = lazyView(() => import('./dashboards/LeaderDashboard.vue'))
const nodesDashboard = lazyView(() => import('./dashboards/NodesDashboard.vue'))

/** The dashboards that replace a view's own component on a real cluster. */
export const remoteDashboards: Readonly<Partial<Record<ViewName, Component>>> = {
  'api-server': serverDashboard,
  etcd: serverDashboard,
  scheduler: leaderDashboard,
  controllers: leaderDashboard,
  nodes: nodesDashboard,
}
