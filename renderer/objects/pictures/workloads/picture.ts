import { lazyView } from '../../../shared/design/view-content.ts'
import type { Picture } from '../picture.ts'

export const picture: readonly Picture[] = [
  {
    types: ['Deployment.apps'],
    title: 'How it rolls out its pods',
    component: lazyView(() => import('./DeploymentPicture.vue')),
  },
  {
    types: ['ReplicaSet.apps', 'ReplicationController'],
    title: 'How it counts its pods',
    component: lazyView(() => import('./ReplicaSetPicture.vue')),
  },
  {
    types: ['StatefulSet.apps'],
    title: 'Its pods, with their names and claims',
    component: lazyView(() => import('./StatefulSetPicture.vue')),
  },
  {
    types: ['DaemonSet.apps'],
    title: 'Which nodes get a pod',
    component: lazyView(() => import('./DaemonSetPicture.vue')),
  },
  {
    types: ['Job.batch'],
    title: 'How it runs and retries its pods',
    component: lazyView(() => import('./JobPicture.vue')),
  },
  {
    types: ['CronJob.batch'],
    title: 'Its past and next runs',
    component: lazyView(() => import('./CronJobPicture.vue')),
  },
]
