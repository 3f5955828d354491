/** What mutating admission and allocation do to an object before the API server validates it. */
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  Pod,
  Service,
  ServiceAccount,
  ServiceCIDR,
} from '../../../api/generated/types.ts'
import {
  needsHealthCheckPort,
  needsNodePort,
  normalizeClusterIps,
  patchAllocatedValues,
} from '../../../api/kinds/core/service/service-defaults.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { fieldInvalid, type FieldError } from '../../../api/machinery/field-error.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { Reinvocation, type AdmissionAttributes } from '../../../control-plane/apiserver/admission/admission.ts'
import { defaultTolerationSeconds } from '../../../control-plane/apiserver/admission/default-toleration-seconds.ts'
import { limitRanger } from '../../../control-plane/apiserver/admission/limit-ranger.ts'
import { alwaysPullImages } from '../../../control-plane/apiserver/admission/optional/pods.ts'
import { keepPriority } from '../../../control-plane/apiserver/admission/priority.ts'
import { serviceAccountAdmission } from '../../../control-plane/apiserver/admission/service-account.ts'
import { NodePortSelection, portsOf } from '../../../control-plane/apiserver/allocation/node-port-selection.ts'
import { AllocationRange } from '../../../control-plane/apiserver/allocation/range.ts'
import { familyOf, initIpFamilies } from '../../../control-plane/apiserver/allocation/service-families.ts'
import {
  isExempt,
  matchedKind,
  namespaceSelectorMatches,
  objectSelectorMatches,
  subjectOf,
} from '../../../control-plane/apiserver/webhooks/matching.ts'
import { Random } from '../../../kernel/random.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { servedKind, type AdmissionCompletion } from '../base/validation.ts'
import { valueAt } from './invalid.ts'

/** It has no request context, which the plugins and matchers used here do not read. */
function attributesOf(kind: Kind, object: KubeObject, oldObject: KubeObject | undefined): AdmissionAttributes {
  const { name, namespace = '' } = object.metadata
  const operation = oldObject ? 'UPDATE' : 'CREATE'
  return { operation, kind, subresource: '', name, namespace, object, oldObject, dryRun: true } as AdmissionAttributes
}

/** Reads a flag from the API server's mirror pod. */
function serverFlag({ snapshot }: ClusterState, name: string): string | undefined {
  const server = snapshot
    .list('Pod', 'kube-system')
    .find(({ metadata }) => metadata.labels?.['component'] === 'kube-apiserver')
  const word = server?.spec?.containers[0]?.command?.findLast((each) => each.startsWith(`--${name}=`))
  return word?.slice(name.length + 3)
}

/** Runs the plugins whose changes can decide whether a pod is valid. */
function admitPod(cluster: ClusterState, attributes: AdmissionAttributes): void {
  const { snapshot } = cluster
  const account = (namespace: string, name: string): ServiceAccount =>
    snapshot.get('ServiceAccount', name, namespace) ?? { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } }
  let suffixes = 0
  const plugins = [
    limitRanger((namespace) => snapshot.list('LimitRange', namespace)),
    serviceAccountAdmission({
      cached: account,
      read: (namespace, name) => Promise.resolve(account(namespace, name)),
      suffix: () => String(suffixes++),
      pause: () => Promise.resolve(),
    }),
    ...(serverFlag(cluster, 'enable-admission-plugins')?.includes(alwaysPullImages.name) ? [alwaysPullImages] : []),
    defaultTolerationSeconds,
  ]
  for (const plugin of plugins) if (plugin.handles(attributes)) void plugin.admit?.(attributes, new Reinvocation())
  const { spec } = attributes.object as Pod
  if (spec) keepPriority(spec, (attributes.oldObject as Pod | undefined)?.spec)
}

/** Chooses node ports as a dry run does. With `isStrict`, it only checks those that are given, as a real write does. */
function selectPorts(
  cluster: ClusterState,
  service: Service,
  old: Service | undefined,
  isStrict: boolean,
): FieldError[] {
  const { spec } = service
  if (spec?.type !== 'NodePort' && spec?.type !== 'LoadBalancer') return []
  const [first = 0, last = 0] = (serverFlag(cluster, 'service-node-port-range') ?? '30000-32767').split('-').map(Number)
  const taken = cluster.snapshot.list('Service').flatMap((each) => portsOf(each).map((port) => port - first))
  // Neither use picks a free port, so nothing is drawn from this stream.
  const range = new AllocationRange(last - first + 1, 0, new Random(0), taken)
  const selection = new NodePortSelection(service, range, first, new Set(portsOf(old)), !isStrict)
  try {
    const ports = selection.ports(!isStrict && needsNodePort(service))
    if (isStrict) return []
    if (spec.ports) spec.ports = ports
    if (needsHealthCheckPort(service)) spec.healthCheckNodePort = selection.healthCheckPort()
    return []
  } catch (error) {
    if (!(error instanceof StatusError)) throw error
    return (error.status.details?.causes ?? []).map(({ field = '', message = '' }) =>
      fieldInvalid(field, valueAt(service, field), message.replace(/^Invalid value: -?\d+: /, '')),
    )
  }
}

function allocate(cluster: ClusterState, service: Service, old: Service | undefined): FieldError[] {
  if (old) patchAllocatedValues(service, old)
  normalizeClusterIps(service, old)
  if (service.spec?.type === 'ExternalName') return []
  const range = cluster.snapshot.objectAt({
    ...{ group: 'networking.k8s.io', kind: 'ServiceCIDR' },
    ...{ namespace: '', name: 'kubernetes' },
  }) as ServiceCIDR | null | undefined
  const errors = initIpFamilies(service, old, range?.spec?.cidrs?.map(familyOf) ?? ['IPv4'])
  return [...errors, ...selectPorts(cluster, service, old, false)]
}

export const completionIn =
  (cluster: ClusterState): AdmissionCompletion =>
  (kind, object, old) => {
    if (kind.group === '' && kind.kind === 'Pod') admitPod(cluster, attributesOf(kind, object, old))
    return kind.group === '' && kind.kind === 'Service' ? allocate(cluster, object as Service, old as Service) : []
  }

/** Finds a node port outside the cluster's range, which a write refuses and a dry run accepts. */
export function portRangeErrors(cluster: ClusterState, kind: Kind, value: KubeObject, old?: KubeObject): FieldError[] {
  return kind.group === '' && kind.kind === 'Service'
    ? selectPorts(cluster, value as Service, old as Service, true)
    : []
}

type Matcher = Pick<MutatingWebhook, 'rules' | 'matchPolicy' | 'namespaceSelector' | 'objectSelector'>

/** Names a mutating webhook or policy that would see the object. Match conditions are taken to hold. */
export function mutatorOf(cluster: ClusterState, kind: Kind, object: KubeObject, old?: KubeObject): Prose | undefined {
  const subject = subjectOf(attributesOf(kind, object, old))
  if (isExempt(subject)) return undefined
  const listed = <T>(name: string): readonly T[] =>
    (cluster.snapshot.listOf(`${name}.admissionregistration.k8s.io`) ?? []) as readonly unknown[] as readonly T[]
  const versions = (): Kind[] =>
    cluster.resources.filter(({ plural }) => plural === kind.plural).flatMap((each) => servedKind(each) ?? [])
  const namespaceOf = (name: string): KubeObject =>
    cluster.snapshot.get('Namespace', name) ?? { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
  const matches = ({ rules, matchPolicy, namespaceSelector, objectSelector }: Matcher): boolean =>
    matchedKind(rules, matchPolicy, subject, { of: versions }) !== undefined &&
    objectSelectorMatches(objectSelector, subject) &&
    namespaceSelectorMatches(namespaceSelector, subject, namespaceOf) === true

  const webhook = listed<MutatingWebhookConfiguration>('MutatingWebhookConfiguration')
    .flatMap(({ webhooks = [] }) => webhooks)
    .find(matches)
  if (webhook) return prose`the admission webhook ${code(webhook.name)}`
  const bound = listed<MutatingAdmissionPolicyBinding>('MutatingAdmissionPolicyBinding').map(
    ({ spec }) => spec?.policyName,
  )
  const policy = listed<MutatingAdmissionPolicy>('MutatingAdmissionPolicy').find(
    ({ metadata, spec }) =>
      bound.includes(metadata.name) &&
      matches({ ...spec?.matchConstraints, rules: spec?.matchConstraints?.resourceRules ?? [] }),
  )
  return policy && prose`MutatingAdmissionPolicy ${code(policy.metadata.name)}`
}
