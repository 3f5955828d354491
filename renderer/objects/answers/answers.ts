import { type Component } from 'vue'
import { evictionMessage } from '../../../main/api/machinery/pod.ts'
import { lazyView } from '../../shared/design/view-content.ts'
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod } from '../../../main/api/generated/types.ts'
import { valueAt } from '../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf } from '../../../main/explain/objects/relations/object-reader.ts'
import { workloadTypes } from '../../../main/explain/objects/relations/pod-template.ts'
import { hasCertificates } from './certificate/sources.ts'
import { outlookAnswers } from './outlook/outlook-answers.ts'
import { hasRevisions, isRollingOut } from './rollout/revisions.ts'

/** A question about an object, and the picture that answers it. */
export interface Answer {
  readonly id: string
  readonly question: string
  readonly appliesTo: (object: ApiObject) => boolean
  /** Whether the object's state raises the question now. */
  readonly pressing?: (object: ApiObject) => boolean
  /** It fills the view as an object's picture does, and stays when the object is deleted. */
  readonly isPicture?: true
  /** It stands in the History tab, so the Overview does not list it. */
  readonly isInHistory?: true
  /** Loaded on first use. Takes the prop `object`, and starts its watches when mounted. */
  readonly component: Component
}

const is =
  (...types: readonly string[]) =>
  (object: ApiObject): boolean =>
    types.includes(typeOf(object))
const isPodThat =
  (test: (pod: Pod) => boolean) =>
  (object: ApiObject): boolean =>
    typeOf(object) === 'Pod' && test(object as Pod)

const isPending = isPodThat(({ status }) => status?.phase === 'Pending')
const hasRestarted = isPodThat(({ status }) =>
  [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].some(
    ({ restartCount }) => restartCount > 0,
  ),
)
const isDeleting = ({ metadata }: ApiObject): boolean => Boolean(metadata.deletionTimestamp)
const isNode = is('Node')
const isAutoscaler = is('HorizontalPodAutoscaler.autoscaling')
const isScalable = is('Deployment.apps', 'StatefulSet.apps', 'ReplicaSet.apps', 'ReplicationController')
const isScheduled = isPodThat(({ spec }) => Boolean(spec?.nodeName))

export const hasUsage = is('Pod', 'Node', ...workloadTypes.filter((type) => type !== 'CronJob.batch'))

const selection = lazyView(() => import('./selection/WhatItSelects.vue'))
const reachability = lazyView(() => import('./reachability/WhoCanReach.vue'))
const permissions = lazyView(() => import('./access/Permissions.vue'))

/** The most pressing questions first. */
export const answers: readonly Answer[] = [
  {
    id: 'finalizers',
    question: 'Why is it still there?',
    appliesTo: isDeleting,
    pressing: isDeleting,
    component: lazyView(() => import('./deletion/StillThere.vue')),
  },
  {
    id: 'daemon-nodes',
    question: 'Why not on this node?',
    appliesTo: is('DaemonSet.apps'),
    component: lazyView(() => import('./rollout/DaemonNodes.vue')),
  },
  {
    id: 'rollout',
    question: 'What changed in this rollout?',
    appliesTo: hasRevisions,
    pressing: isRollingOut,
    isInHistory: true,
    component: lazyView(() => import('./rollout/RolloutChanges.vue')),
  },
  {
    id: 'certificate',
    question: 'When does this certificate expire?',
    appliesTo: hasCertificates,
    component: lazyView(() => import('./certificate/CertificateExpiry.vue')),
  },
  {
    id: 'pending',
    question: 'Why is it Pending?',
    appliesTo: isPending,
    pressing: isPending,
    component: lazyView(() => import('./pending/WhyPending.vue')),
  },
  {
    id: 'restarts',
    question: 'Why did it restart?',
    appliesTo: hasRestarted,
    pressing: hasRestarted,
    component: lazyView(() => import('./restarts/WhyRestarted.vue')),
  },
  {
    id: 'scaling',
    question: 'Why did it scale, or not?',
    appliesTo: (object) =>
      isAutoscaler(object) || (isScalable(object) && object.metadata.ownerReferences?.[0]?.kind !== 'Deployment'),
    pressing: isAutoscaler,
    component: lazyView(() => import('./scaling/WhyScaled.vue')),
  },
  {
    id: 'pods',
    question: 'Which pods does it select?',
    appliesTo: is(
      'Deployment.apps',
      'ReplicaSet.apps',
      'StatefulSet.apps',
      'DaemonSet.apps',
      'Job.batch',
      'ReplicationController',
      'NetworkPolicy.networking.k8s.io',
      'PodDisruptionBudget.policy',
    ),
    pressing: (object) => valueAt(object, 'status.disruptionsAllowed') === 0,
    component: selection,
  },
  {
    id: 'volumes',
    question: 'Which volume does it get?',
    appliesTo: is('PersistentVolumeClaim'),
    pressing: (claim) => (claim as PersistentVolumeClaim).status?.phase !== 'Bound',
    component: selection,
  },
  {
    id: 'claims',
    question: 'Which claim gets it?',
    appliesTo: is('PersistentVolume'),
    pressing: (volume) => (volume as PersistentVolume).status?.phase === 'Released',
    component: selection,
  },
  {
    id: 'aggregated-roles',
    question: 'Which roles does it aggregate?',
    appliesTo: (object) => is('ClusterRole.rbac.authorization.k8s.io')(object) && 'aggregationRule' in object,
    component: selection,
  },
  { id: 'reachability', question: 'Who can reach this pod?', appliesTo: is('Pod'), component: reachability },
  {
    id: 'policy-reachability',
    question: 'What does it allow and block?',
    appliesTo: is('NetworkPolicy.networking.k8s.io'),
    component: reachability,
  },
  {
    id: 'service-reachability',
    question: 'Who can reach its pods?',
    appliesTo: is('Service'),
    component: lazyView(() => import('./reachability/ServiceReach.vue')),
  },
  {
    id: 'service-pods',
    question: 'Why not this pod?',
    appliesTo: is('Service'),
    component: lazyView(() => import('./reachability/ServicePods.vue')),
  },
  {
    id: 'placement',
    question: 'Why this node?',
    appliesTo: isScheduled,
    component: lazyView(() => import('./pending/WhyThisNode.vue')),
  },
  {
    id: 'drain',
    question: 'What would a drain do?',
    appliesTo: isNode,
    pressing: (node) => Boolean((node as Node).spec?.unschedulable),
    component: lazyView(() => import('./drain/DrainPreview.vue')),
  },
  {
    id: 'capacity',
    question: 'How full are the nodes?',
    appliesTo: (object) => isNode(object) || (isPending(object) && !isScheduled(object)),
    component: lazyView(() => import('./nodes/NodeCapacity.vue')),
  },
  {
    id: 'eviction',
    question: 'Who is evicted first?',
    appliesTo: (object) => isNode(object) || isScheduled(object),
    pressing: isPodThat((pod) => evictionMessage(pod) !== undefined),
    component: lazyView(() => import('./nodes/EvictionOrder.vue')),
  },
  {
    id: 'usage',
    question: 'How much has it used over time?',
    appliesTo: hasUsage,
    isPicture: true,
    component: lazyView(() => import('./usage/UsageOverTime.vue')),
  },
  {
    id: 'quota',
    question: 'Who uses this quota?',
    appliesTo: is('ResourceQuota'),
    component: lazyView(() => import('./quota/WhoUsesQuota.vue')),
  },
  {
    id: 'limit-range',
    question: 'What does it do to a new container?',
    appliesTo: is('LimitRange'),
    component: lazyView(() => import('./defaults/LimitRangeEffect.vue')),
  },
  {
    id: 'defaults',
    question: 'Where did its defaults come from?',
    appliesTo: is('Pod'),
    component: lazyView(() => import('./defaults/PodDefaults.vue')),
  },
  { id: 'permissions', question: 'What can this account do?', appliesTo: is('ServiceAccount'), component: permissions },
  {
    id: 'pod-permissions',
    question: 'What can its account do?',
    appliesTo: isPodThat(({ spec }) => Boolean(spec?.serviceAccountName)),
    component: permissions,
  },
  {
    id: 'subject-permissions',
    question: 'What can its subjects do?',
    appliesTo: is('RoleBinding.rbac.authorization.k8s.io', 'ClusterRoleBinding.rbac.authorization.k8s.io'),
    component: permissions,
  },
  ...outlookAnswers,
  {
    id: 'access',
    question: 'Who can read or change this?',
    appliesTo: () => true,
    component: lazyView(() => import('./access/WhoCanAccess.vue')),
  },
  {
    id: 'managers',
    question: 'Who set this field?',
    appliesTo: () => true,
    component: lazyView(() => import('./managers/WhoSet.vue')),
  },
  {
    id: 'deletion',
    question: 'What would deleting it do?',
    appliesTo: (object) => !isDeleting(object),
    component: lazyView(() => import('./deletion/DeletionPreview.vue')),
  },
]

/** The questions about an object, pressing ones first. */
export function questionsFor(object: ApiObject): Answer[] {
  const rank = ({ pressing }: Answer): number => (pressing?.(object) ? 0 : 1)
  return answers.filter(({ appliesTo }) => appliesTo(object)).sort((a, b) => rank(a) - rank(b))
}
