import { lowerFirst } from '../../../../preload/contract/letter-case.ts'
import type { AdmissionRefusal } from '../../../../preload/contract/object-failure.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { code, didYouMean, listOf, only, plain } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'

/** Names the rule that refused an object, with its current figures. `field` is where a manifest would change. */
export function admissionText(
  cluster: ClusterState,
  namespace: string,
  refusal: AdmissionRefusal,
): { readonly text: string; readonly field?: string } | undefined {
  switch (refusal.reason) {
    case 'quota-exceeded': {
      const { used = {}, hard = {} } = cluster.snapshot.get('ResourceQuota', refusal.quota, namespace)?.status ?? {}
      const [resource = ''] = refusal.resources
      return {
        text: `the object does not fit ResourceQuota ${code(refusal.quota)} in namespace ${code(namespace)}. The quota limits ${code(resource)} to ${plain(hard[resource] ?? '')} in total, with ${plain(used[resource] ?? '0')} in use. Use less, or raise the quota`,
      }
    }
    case 'quota-unset': {
      const fields = refusal.resources.map((each) => `resources.${each.includes('.') ? each : `requests.${each}`}`)
      return {
        text: `ResourceQuota ${code(refusal.quota)} requires every container in namespace ${code(namespace)} to set ${listOf(fields)}. Add what is missing to each container`,
        field: 'spec.containers[0].resources',
      }
    }
    case 'limit-range': {
      const { scope, bound, resource, side } = refusal
      const ranges = cluster.snapshot
        .list('LimitRange', namespace)
        .flatMap(({ metadata, spec }) =>
          (spec?.limits ?? [])
            .filter((item) => item.type === scope && item[bound]?.[resource])
            .map((item) => ({ name: metadata.name, amount: item[bound]?.[resource] ?? '' })),
        )
      const range = only(ranges)
      const rule = {
        min: `${code(`${side}.${resource}`)} to be at least`,
        max: `${code(`${side}.${resource}`)} to be at most`,
        maxLimitRequestRatio: `the ${code(resource)} limit divided by the request to be at most`,
      }[bound]
      const field = `spec.containers[0].resources.${side}.${resource}`
      return (
        range && {
          text: `LimitRange ${code(range.name)} requires ${rule} ${code(range.amount)}. Change the container's ${code('resources')} to fit`,
          field,
        }
      )
    }
    case 'pod-security':
      return {
        text: `namespace ${code(namespace)} enforces the Pod Security level ${code(refusal.level)}, which this pod does not meet. To be admitted, a pod needs other settings for ${listOf(refusal.checks, 'and', 4)}`,
      }
    case 'missing-object': {
      const { kind, name } = refusal
      const near = only(nearestNames(name, cluster.snapshot.names(kind, kind === 'ServiceAccount' ? namespace : '')))
      const field = `spec.${lowerFirst(kind)}Name`
      const where = kind === 'ServiceAccount' ? ` in namespace ${code(namespace)}` : ''
      return {
        text: `there is no ${plain(kind)} ${code(name)}${where}. ${near ? didYouMean(near) : 'Create it first'}`,
        field,
      }
    }
    case 'policy': {
      const type = `${refusal.isMutating ? 'mutating' : 'validating'}admissionpolicy`
      return {
        text: `an admission policy refused the request. To see its rule, run ${code(`kubectl get ${type} ${refusal.policy} -o yaml`)}`,
      }
    }
    case 'webhook-denied':
      return {
        text: `the admission webhook ${code(refusal.webhook)} refused the request. The error above comes from the webhook, not from the API server itself`,
      }
    case 'webhook-failed':
      return {
        text: `the admission webhook ${code(refusal.webhook)} does not answer, so the API server refuses the requests that it should check. Check the webhook's Service and pods`,
      }
    default:
      return undefined
  }
}
