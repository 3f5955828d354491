/** States that look broken, and that a cloud or an operator brings about on purpose. */
import { selectorFromSet } from '../../../api/machinery/labels.ts'
import { selectsPodsOf } from '../../objects/relations/future-pods.ts'
import { groupOf, type ApiObject } from '../../objects/object.ts'
import { nearestMiss } from '../../objects/relations/selector-search.ts'
import { condition } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'

/** Operators move these labels between pods, so at times no pod has a value. */
const roleLabels = [
  'spilo-role',
  'cnpg.io/instanceRole',
  'postgres-operator.crunchydata.com/role',
  'rollouts-pod-template-hash',
]
const issuerAnnotations = ['cert-manager.io/issuer', 'cert-manager.io/cluster-issuer', 'kubernetes.io/tls-acme']
const removalTaints = ['ToBeDeletedByClusterAutoscaler', 'karpenter.sh/disrupted']
const joinSeconds = 180
const scaleUpSeconds = 600

function isFromOperator({ metadata: { ownerReferences = [], labels } }: ApiObject): boolean {
  const isCustom = (group: string): boolean => group.includes('.') && !group.endsWith('.k8s.io')
  return (
    ownerReferences.some(({ apiVersion }) => isCustom(groupOf(apiVersion))) ||
    /operator/i.test(labels?.['app.kubernetes.io/managed-by'] ?? '')
  )
}

/** Decides whether a Service that selects no pod is `intended` to, or is `likely` to be. */
export function emptyByDesign(service: Stored<'Service'>, snapshot: Snapshot): 'intended' | 'likely' | undefined {
  const { namespace } = service.metadata
  const { selector = {}, clusterIP } = service.spec ?? {}
  const isHeadless = clusterIP === 'None'
  // Monitoring charts select the control plane's pods, which a managed cluster hides.
  if (namespace === 'kube-system' && isHeadless) return 'intended'
  const jobs = [...snapshot.list('Job', namespace), ...snapshot.list('CronJob', namespace)]
  if (jobs.some(({ kind, metadata: { name }, spec }) => selectsPodsOf(selector, { kind, name, spec }, undefined)))
    return isHeadless ? 'intended' : 'likely'
  if (!isFromOperator(service) && !roleLabels.some((key) => key in selector)) return undefined
  const [difference, another] =
    nearestMiss(selectorFromSet(selector), snapshot.list('Pod', namespace))?.differences ?? []
  if (difference?.typo && !another) return undefined
  // As with the read-only Service of a database that has only its primary.
  return difference && !another && Object.keys(selector).length > 1 ? 'intended' : 'likely'
}

/** Checks whether cert-manager creates the Secrets of an Ingress. */
export const hasIssuer = ({ metadata }: ApiObject): boolean =>
  issuerAnnotations.some((key) => metadata.annotations?.[key] !== undefined)

/** Checks for the AWS Load Balancer Controller, which takes certificates from the cloud and reads no Secret. */
export function hasCloudCertificate({ metadata, spec }: Stored<'Ingress'>, snapshot: Snapshot): boolean {
  const name = spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'] ?? ''
  const { controller } = (snapshot.get('IngressClass', name)?.spec ?? {}) as { controller?: string }
  return controller === undefined ? name === 'alb' : controller.endsWith('/alb')
}

/** Checks for a cloud node that has not yet become ready for the first time, or that an autoscaler is removing. */
export function isComingOrGoing(node: Stored<'Node'>, snapshot: Snapshot): boolean {
  if (node.spec?.taints?.some(({ key }) => removalTaints.includes(key))) return true
  const since = condition(node, 'Ready', 'False')?.lastTransitionTime
  if (!node.spec?.providerID || !since) return false
  const ageSeconds = snapshot.secondsSince(node.metadata.creationTimestamp)
  return ageSeconds < joinSeconds && ageSeconds - snapshot.secondsSince(since) < 5
}

/** Checks whether the cluster autoscaler or Karpenter has ordered a node for the pod. */
export function awaitsNewNode(pod: Stored<'Pod'>, snapshot: Snapshot): boolean {
  const [last] = snapshot.events(pod, /^(TriggeredScaleUp|NotTriggerScaleUp|FailedScaleUp|Nominated)$/)
  const isOrdered = last?.reason === 'TriggeredScaleUp' || last?.reason === 'Nominated'
  return isOrdered && snapshot.secondsSince(pod.metadata.creationTimestamp) < scaleUpSeconds
}
