import type {
  CSIDriver,
  IngressClass,
  LimitRange,
  Namespace,
  Node,
  Pod,
  RuntimeClass,
  ServiceAccount,
  StorageClass,
} from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { escalationCheck } from '../authz/escalation.ts'
import { claimStatusCheck } from '../authz/claim-status.ts'
import { authorizingPlugin } from '../authz/evaluate.ts'
import { adminAccessCheck, policyReferenceCheck } from '../authz/references.ts'
import type { PluginSettings } from '../configuration/admission-file.ts'
import type { Parts } from '../dependencies.ts'
import type { Store } from '../registry/store.ts'
import type { AdmissionPlugin } from './admission.ts'
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  clusterTrustBundleAttest,
} from './certificates.ts'
import { defaultIngressClass } from './default-ingress-class.ts'
import { defaultStorageClass } from './default-storage-class.ts'
import { defaultTolerationSeconds } from './default-toleration-seconds.ts'
import { limitRanger } from './limit-ranger.ts'
import { namespaceLifecycle } from './namespace-lifecycle.ts'
import { nodeRestriction } from './node-restriction.ts'
import {
  alwaysAdmit,
  alwaysDeny,
  denyServiceExternalIPs,
  limitPodHardAntiAffinityTopology,
} from './optional/denials.ts'
import { eventRateLimit } from './optional/event-rate-limit.ts'
import { imagePolicyWebhook } from './optional/image-policy-webhook.ts'
import { namespaceAutoProvision, namespaceExists } from './optional/namespaces.ts'
import { ownerReferencesPermissionEnforcement } from './optional/owner-references.ts'
import { podTolerationRestriction } from './optional/pod-toleration-restriction.ts'
import { alwaysPullImages, extendedResourceToleration, podNodeSelector } from './optional/pods.ts'
import { persistentVolumeClaimResize } from './persistent-volume-claim-resize.ts'
import { podResizeValidator } from './pod-resize.ts'
import { podSecurity } from './pod-security/pod-security.ts'
import { podTopologyLabels } from './pod-topology-labels.ts'
import { priorityAdmission } from './priority.ts'
import { resourceQuotaAdmission } from './resource-quota.ts'
import { runtimeClassAdmission } from './runtime-class.ts'
import { serviceAccountAdmission } from './service-account.ts'
import { storageObjectInUseProtection } from './storage-object-in-use-protection.ts'
import { taintNodesByCondition } from './taint-nodes-by-condition.ts'
import { isEnabled } from '../../../api/machinery/feature-gates/gates.ts'
import { runningRelease } from '../../../api/machinery/kubernetes-version.ts'

/** The built-in admission plugins. Flags determine which are enabled, and `order.ts` determines their order. */
export function admissionPlugins(
  {
    resources,
    process,
    authorization,
    own,
    caller,
  }: Pick<Parts, 'resources' | 'process' | 'authorization' | 'own' | 'caller'>,
  {
    eventLimits,
    imagePolicy,
    limitedResources: limited,
    nodeSelectors,
    tolerations,
    podSecurity: security,
  }: PluginSettings,
): readonly AdmissionPlugin[] {
  const { authorizer, rbac } = authorization
  const namespaces = resources.storeOf('', 'namespaces').store
  const accounts = resources.storeOf('', 'serviceaccounts').store
  // A server may not serve every kind.
  const storeOf = (group: string, plural: string): Store | undefined => resources.ofGroup(group, plural)?.stored?.store
  const named = <T>(group: string, plural: string, name: string, namespace = ''): T | undefined =>
    storeOf(group, plural)?.cached(namespace, name) as T | undefined
  const all = <T>(group: string, plural: string, namespace?: string): T[] => {
    const objects: T[] = []
    storeOf(group, plural)?.cache.scan(namespace, (object) => objects.push(object as T) > 0)
    return objects
  }
  return [
    namespaceLifecycle({ cached: (name) => namespaces.cached('', name), read: (name) => found(namespaces, '', name) }),
    limitRanger((namespace) => all<LimitRange>('', 'limitranges', namespace)),
    serviceAccountAdmission({
      cached: (namespace, name) => accounts.cached(namespace, name) as ServiceAccount | undefined,
      read: (namespace, name) => accounts.get(namespace, name) as Promise<ServiceAccount>,
      suffix: (length) => process.random.suffix(length),
      pause: () => process.clock.sleep(100 + process.random.float() * 100),
    }),
    authorizingPlugin(authorizer, (syncAuthorizer) =>
      nodeRestriction({
        pod: (namespace, name) => named<Pod>('', 'pods', name, namespace),
        node: (name) => named<Node>('', 'nodes', name),
        account: (namespace, name) => named<ServiceAccount>('', 'serviceaccounts', name, namespace),
        driver: (name) => named<CSIDriver>('storage.k8s.io', 'csidrivers', name),
        authorizer: syncAuthorizer,
      }),
    ),
    taintNodesByCondition,
    alwaysAdmit,
    namespaceAutoProvision(own),
    namespaceExists({ cached: (name) => namespaces.cached('', name), read: (name) => found(namespaces, '', name) }),
    limitPodHardAntiAffinityTopology,
    alwaysPullImages,
    podNodeSelector((name) => namespaces.cached('', name), nodeSelectors),
    extendedResourceToleration,
    denyServiceExternalIPs,
    alwaysDeny,
    eventRateLimit(eventLimits),
    ...(imagePolicy ? [imagePolicyWebhook(imagePolicy, process, caller)] : []),
    authorizingPlugin(authorizer, (syncAuthorizer) => ownerReferencesPermissionEnforcement(resources, syncAuthorizer)),
    podTolerationRestriction((name) => namespaces.cached('', name) ?? found(namespaces, '', name), tolerations),
    podSecurity({
      namespace: (name) => namespaces.cached('', name) ?? found(namespaces, '', name),
      podsOf: (namespace) => all<Pod>('', 'pods', namespace),
      release: runningRelease(process),
      ...security,
    }),
    priorityAdmission(resources.storeOf('scheduling.k8s.io', 'priorityclasses').cache),
    defaultTolerationSeconds,
    defaultStorageClass(() => all<StorageClass>('storage.k8s.io', 'storageclasses')),
    storageObjectInUseProtection,
    persistentVolumeClaimResize((name) => named<StorageClass>('storage.k8s.io', 'storageclasses', name)),
    runtimeClassAdmission({
      cached: (name) => named<RuntimeClass>('node.k8s.io', 'runtimeclasses', name),
      read: async (name) => {
        const store = storeOf('node.k8s.io', 'runtimeclasses')
        return store && ((await found(store, '', name)) as RuntimeClass | undefined)
      },
    }),
    authorizingPlugin(authorizer, certificateApproval),
    authorizingPlugin(authorizer, certificateSigning),
    authorizingPlugin(authorizer, clusterTrustBundleAttest),
    certificateSubjectRestriction,
    defaultIngressClass(() => all<IngressClass>('networking.k8s.io', 'ingressclasses')),
    podTopologyLabels((name) => named<Node>('', 'nodes', name)),
    podResizeValidator((name) => named<Node>('', 'nodes', name)),
    resourceQuotaAdmission({
      quotas: () => storeOf('', 'resourcequotas'),
      context: () => own.context(),
      now: () => process.clock.now(),
      limited,
    }),
    authorizingPlugin(authorizer, (syncAuthorizer) => escalationCheck(rbac, syncAuthorizer)),
    authorizingPlugin(authorizer, (syncAuthorizer) => policyReferenceCheck(resources, syncAuthorizer)),
    adminAccessCheck((name) => namespaces.cached('', name) as Namespace | undefined),
    ...(isEnabled('DRAResourceClaimGranularStatusAuthorization', runningRelease(process))
      ? [authorizingPlugin(authorizer, claimStatusCheck)]
      : []),
  ]
}

/** Reads the object from etcd. Returns undefined if it does not exist. */
function found(store: Store, namespace: string, name: string): Promise<KubeObject | undefined> {
  return store.get(namespace, name).catch((error: unknown) => {
    if (isNotFound(error)) return undefined
    throw error
  })
}
