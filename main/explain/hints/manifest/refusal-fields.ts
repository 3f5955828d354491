/** Finds the fields for which admission refused an object. It asks admission's own rules, and only words their answers. */
import type { AdmissionRefusal } from '../../../../preload/contract/object-failure.ts'
import type { Container, LimitRangeItem, PersistentVolumeClaim, Pod } from '../../../api/generated/types.ts'
import { policyOfDefaults } from '../../../api/kinds/core/cluster/pod-security-labels.ts'
import {
  applyLimitDefaults,
  claimProblems,
  podProblems,
  type Problem,
} from '../../../api/kinds/core/resources/limit-range-rules.ts'
import { podEvaluator } from '../../../api/kinds/quota/pod-evaluator.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { mustParseQuantity } from '../../../api/machinery/quantity.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import { violationsOf } from '../../../control-plane/apiserver/admission/pod-security/evaluate.ts'
import { checkedOf, containerPath } from '../../../control-plane/apiserver/admission/pod-security/pod-check.ts'
import { prose } from '../../../text/marked-text.ts'
import { code } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { admissionText, limitText, quotaField, type RefusedField } from './refusal-texts.ts'

/** An object as it was written, and as admission sees it. */
interface Subject<T> {
  readonly written: T
  readonly admitted: T
}

function subjectOf<T extends KubeObject>(kind: string, value: JsonObject): Subject<T> | undefined {
  const declared = value['kind'] === kind ? kindFor('', kind) : undefined
  if (!declared) return undefined
  try {
    const written = decodeTyped<T>({ metadata: {}, ...value }, mustSchemaOf(declared.schema)).object
    const admitted = structuredClone(written)
    declared.strategy.defaults?.(admitted)
    return { written, admitted }
  } catch (error) {
    if (error instanceof DecodeError) return undefined
    throw error
  }
}

function podOf(cluster: ClusterState, namespace: string, value: JsonObject): Subject<Pod> | undefined {
  const pod = subjectOf<Pod>('Pod', value)
  if (pod) for (const range of cluster.snapshot.list('LimitRange', namespace)) applyLimitDefaults(pod.admitted, range)
  return pod
}

/** One container of a pod, in a pod of its own. */
interface Part {
  readonly path: string
  readonly alone: Pod
  readonly written: Container['resources']
}

function partsOf({ written, admitted }: Subject<Pod>): Part[] {
  const { spec = { containers: [] } } = admitted
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, index) => ({
      path: containerPath(spec, container),
      alone: { ...admitted, spec: { containers: [container] } },
      written: written.spec?.[list]?.[index]?.resources,
    })),
  )
}

/** Finds the field that gave a container an amount. A request that is not written is copied from the limit. */
function amountField({ path, written }: Pick<Part, 'path' | 'written'>, field: string): string {
  const name = /^resources\.requests\.(.*)/.exec(field)?.[1]
  const isCopied =
    name !== undefined && written?.requests?.[name] === undefined && written?.limits?.[name] !== undefined
  return `${path}.${isCopied ? `resources.limits.${name}` : field}`
}

/** Finds the field that uses the most of a quota's resource. */
function largestUse(pod: Subject<Pod>, resource: string): string | undefined {
  if (/^(?:count\/)?pods$/.test(resource)) return undefined
  const { resources } = pod.written.spec ?? {}
  const useOf = (alone: Pod): bigint => mustParseQuantity(podEvaluator.usage(alone, 0)[resource] ?? '0').nano
  if (useOf({ ...pod.admitted, spec: { containers: [{ name: '', resources }] } }) > 0n)
    return amountField({ path: 'spec', written: resources }, quotaField(resource))
  const [largest] = partsOf(pod).sort((a, b) => Number(useOf(b.alone) - useOf(a.alone)))
  return largest && amountField(largest, quotaField(resource))
}

/** What a quota counts in other objects than pods. */
const countedFields: readonly (readonly [resource: RegExp, field: string])[] = [
  [/requests\.storage$/, 'spec.resources.requests.storage'],
  [/\.storageclass\.storage\.k8s\.io\/persistentvolumeclaims$/, 'spec.storageClassName'],
  [/^services\.(?:nodeports|loadbalancers)$/, 'spec.type'],
]

function limitFields(cluster: ClusterState, namespace: string, value: JsonObject): RefusedField[] {
  const pod = podOf(cluster, namespace, value)
  const claim = subjectOf<PersistentVolumeClaim>('PersistentVolumeClaim', value)
  const placed = (item: LimitRangeItem): (readonly [Problem, string | undefined])[] => {
    const fieldOf = ({ violation }: Problem): string => `resources.${violation.side}.${violation.resource}`
    if (claim) return claimProblems(claim.admitted, [item]).map((each) => [each, `spec.${fieldOf(each)}`])
    if (!pod) return []
    if (item.type === 'Pod')
      return podProblems(pod.admitted, [item]).map((each) => [
        each,
        largestUse(pod, `${each.violation.side}.${each.violation.resource}`),
      ])
    return partsOf(pod).flatMap((part) =>
      podProblems(part.alone, [item]).map((each) => [each, amountField(part, fieldOf(each))] as const),
    )
  }
  return cluster.snapshot.list('LimitRange', namespace).flatMap(({ metadata, spec }) =>
    (spec?.limits ?? []).flatMap((item) =>
      placed(item).map(([{ violation }, field = '']) => ({
        field,
        text: limitText(metadata.name, item[violation.bound]?.[violation.resource] ?? '', violation),
      })),
    ),
  )
}

function securityFields(
  cluster: ClusterState,
  namespace: string,
  { level, checks }: Extract<AdmissionRefusal, { reason: 'pod-security' }>,
  pod: Pod,
): RefusedField[] {
  const [enforce = '', version = ''] = level.split(':')
  const { policy } = policyOfDefaults({ enforce, 'enforce-version': version })
  const rule = prose`namespace ${code(namespace)} enforces the Pod Security level ${code(level)}`
  return violationsOf(checkedOf(pod), policy.enforce, cluster.release)
    .filter(({ reason }) => checks.includes(reason))
    .flatMap(({ fields }) => fields)
    .map(({ path, needs }) => {
      const name = code(path.replace(/^spec\.(?:\w+\[\d+\]\.)?/, ''))
      const text = needs
        ? prose`${rule}. Set ${name} to ${code(needs)}`
        : prose`${rule}, which does not allow this value of ${name}. Remove it`
      return { field: path, text }
    })
}

const namingFields = {
  ServiceAccount: 'spec.serviceAccountName',
  PriorityClass: 'spec.priorityClassName',
  RuntimeClass: 'spec.runtimeClassName',
}

/** The list is empty if the refusal is about the whole object, such as one pod too many. */
export function admissionFields(
  cluster: ClusterState,
  namespace: string,
  refusal: AdmissionRefusal,
  value: JsonObject,
): RefusedField[] {
  const at = (field: string | undefined, part: AdmissionRefusal): RefusedField[] =>
    field ? [{ field, text: admissionText(cluster, namespace, part) ?? '' }] : []
  const pod = podOf(cluster, namespace, value)
  switch (refusal.reason) {
    case 'quota-exceeded':
      return refusal.resources.flatMap((resource) => {
        const field = pod ? largestUse(pod, resource) : countedFields.find(([name]) => name.test(resource))?.[1]
        return at(field, { ...refusal, resources: [resource] })
      })
    case 'quota-unset':
      return (pod ? partsOf(pod) : []).flatMap(({ path, alone }) => {
        const resources = refusal.resources.filter((resource) => podEvaluator.constraint?.([resource], alone))
        return at(resources[0] && `${path}.${quotaField(resources[0])}`, { ...refusal, resources })
      })
    case 'limit-range': {
      const fields = limitFields(cluster, namespace, value)
      if (fields.length > 0 || cluster.snapshot.knows('LimitRange')) return fields
      // The user of a real cluster may not be allowed to read the LimitRange, and then only one container is certain.
      const parts = pod ? partsOf(pod) : [{ path: 'spec', written: undefined }]
      const name = `${refusal.side}.${refusal.resource}`
      const field = parts.length === 1 ? amountField(parts[0]!, `resources.${name}`) : 'spec.containers'
      return [
        {
          field,
          text: prose`${code(name)} does not fit a LimitRange of namespace ${code(namespace)}. Change it to fit`,
        },
      ]
    }
    case 'pod-security':
      return pod ? securityFields(cluster, namespace, refusal, pod.written) : []
    case 'missing-object': {
      const hasOldName =
        refusal.kind === 'ServiceAccount' && pod?.written.spec?.serviceAccount && !pod.written.spec.serviceAccountName
      return at(hasOldName ? 'spec.serviceAccount' : namingFields[refusal.kind], refusal)
    }
    default:
      return []
  }
}
