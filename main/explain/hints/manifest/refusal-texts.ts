/** The sentences for a refused write, which the terminal and the editor share. Each can follow a line number. */
import type { AdmissionRefusal, LimitViolation } from '../../../../preload/contract/object-failure.ts'
import type { Service, StatusCause } from '../../../api/generated/types.ts'
import type { AccessRequest } from '../../../api/kinds/rbac/rule-match.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { fieldAt, parsePath } from '../../objects/field-path.ts'
import { code, didYouMean, listOf, only, plain } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'

export interface RefusedField {
  /** The manifest need not have it. */
  readonly field: string
  readonly text: Prose
}

/** Returns the path in a container for a quota's resource, such as `resources.requests.cpu` for `cpu`. */
export const quotaField = (resource: string): string =>
  `resources.${/^(?:requests|limits)\./.test(resource) ? resource : `requests.${resource}`}`

export function limitText(range: string, amount: string, { scope, bound, resource, side }: LimitViolation): Prose {
  const rule = {
    min: prose`${code(`${side}.${resource}`)} to be at least`,
    max: prose`${code(`${side}.${resource}`)} to be at most`,
    maxLimitRequestRatio: prose`the ${code(resource)} limit divided by the request to be at most`,
  }[bound]
  const owner = { Pod: "containers'", PersistentVolumeClaim: "claim's" }[scope] ?? "container's"
  return prose`LimitRange ${code(range)} requires ${rule} ${code(amount)}${scope === 'Pod' ? ' for the whole pod' : ''}. Change the ${owner} ${code('resources')} to fit`
}

/** Names the rule that refused an object, with its current figures. */
export function admissionText(cluster: ClusterState, namespace: string, refusal: AdmissionRefusal): Prose | undefined {
  switch (refusal.reason) {
    case 'quota-exceeded': {
      const { used = {}, hard = {} } = cluster.snapshot.get('ResourceQuota', refusal.quota, namespace)?.status ?? {}
      const [resource = ''] = refusal.resources
      // The user of a real cluster may not be allowed to read the quota.
      const figures = hard[resource]
        ? ` to ${plain(hard[resource])} in total, with ${plain(used[resource] ?? '0')} in use`
        : ''
      return prose`the object does not fit ResourceQuota ${code(refusal.quota)} in namespace ${code(namespace)}. The quota limits ${code(resource)}${figures}. Use less, or raise the quota`
    }
    case 'quota-unset':
      return prose`ResourceQuota ${code(refusal.quota)} requires every container in namespace ${code(namespace)} to set ${listOf(refusal.resources.map(quotaField))}. Add what is missing to each container`
    case 'limit-range': {
      const { scope, bound, resource } = refusal
      const texts = cluster.snapshot.list('LimitRange', namespace).flatMap(({ metadata, spec }) =>
        (spec?.limits ?? []).flatMap((item) => {
          const amount = item.type === scope ? item[bound]?.[resource] : undefined
          return amount ? limitText(metadata.name, amount, refusal) : []
        }),
      )
      return only(texts)
    }
    case 'pod-security':
      return prose`namespace ${code(namespace)} enforces the Pod Security level ${code(refusal.level)}, which this pod does not meet. To be admitted, a pod needs other settings for ${listOf(refusal.checks, 'and', 4)}`
    case 'missing-object': {
      const { kind, name } = refusal
      const near = only(nearestNames(name, cluster.snapshot.names(kind, kind === 'ServiceAccount' ? namespace : '')))
      const where = kind === 'ServiceAccount' ? prose` in namespace ${code(namespace)}` : ''
      return prose`there is no ${plain(kind)} ${code(name)}${where}. ${near ? didYouMean(near) : 'Create it first'}`
    }
    case 'policy':
      return prose`an admission policy refused the request. ${policyPointer(refusal)}`
    case 'webhook-denied':
      return prose`the admission webhook ${code(refusal.webhook)} refused the request. The error above comes from the webhook, not from the API server itself`
    case 'webhook-failed':
      return prose`the admission webhook ${code(refusal.webhook)} does not answer, so the API server refuses the requests that it should check. Check the webhook's Service and pods`
    default:
      return undefined
  }
}

export function policyPointer({ isMutating, policy }: Extract<AdmissionRefusal, { reason: 'policy' }>): Prose {
  const type = `${isMutating ? 'mutating' : 'validating'}admissionpolicy`
  return prose`To see its rule, run ${code(`kubectl get ${type} ${policy} -o yaml`)}`
}

export const terminatingText = (namespace: string): Prose =>
  prose`namespace ${code(namespace)} is being deleted, so nothing new can be created in it. Use another namespace`

export const createNamespaceText = (namespace: string): Prose =>
  prose`Create it first with ${code(`kubectl create namespace ${namespace}`)}`

/** Says what a user may not do, in one sentence. */
export function notAllowedText(user: string, request: Omit<AccessRequest, 'group' | 'name'>): Prose {
  const { verb, resource, subresource, namespace, isResource, path } = request
  const refused = prose`${code(user)} is not allowed to ${plain(verb)}`
  if (!isResource) return prose`${refused} ${code(path)}`
  const what = [resource, subresource].filter(Boolean).join('/')
  return prose`${refused} ${code(what)} ${namespace ? prose`in namespace ${code(namespace)}` : 'across the cluster'}`
}

/** Explains a Service's field whose node port or cluster IP another Service has. Allocators have no typed error. */
export function allocatedField(
  cluster: ClusterState,
  cause: StatusCause,
  service: JsonObject,
): RefusedField | undefined {
  if (!cause.field || !isAllocatedIn(cause.message)) return undefined
  const isPort = !cause.field.startsWith('spec.clusterIP')
  const valueIn = (field: string): unknown => fieldAt(service, parsePath(field))
  // The server names `clusterIPs`, although most manifests have only `clusterIP`.
  const addressFields = ['spec.clusterIP', 'spec.clusterIPs[0]', 'spec.clusterIPs[1]']
  const isNamed = (field: string): boolean => Boolean(cause.message?.includes(`IP ${String(valueIn(field))}: `))
  const field = (isPort ? undefined : addressFields.find(isNamed)) ?? cause.field
  const value = valueIn(field)
  if (typeof value !== 'string' && typeof value !== 'number') return undefined
  const holds = ({ spec }: Service): boolean =>
    [
      spec?.healthCheckNodePort,
      ...(spec?.ports ?? []).map(({ nodePort }) => nodePort),
      ...(spec?.clusterIPs ?? []),
    ].includes(value)
  const holder = cluster.snapshot.list('Service').find(holds)?.metadata
  const who = holder
    ? prose`Service ${code(holder.name)} in namespace ${code(holder.namespace ?? '')}`
    : 'another Service'
  const text = prose`${who} already has the ${isPort ? 'node port' : 'cluster IP'} ${code(value)}. Choose another, or remove this field to get a free one`
  return { field, text }
}

/** Reads whether a Service was refused because another has its node port or cluster IP. */
export const isAllocatedIn = (message = ''): boolean => /provided (?:port|IP) is already allocated/.test(message)
