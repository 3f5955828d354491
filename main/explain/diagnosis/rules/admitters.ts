/** The webhooks and policies that admit a pod, and the objects from which they take their settings. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { MatchResources, MutatingAdmissionPolicyBinding, ParamKind } from '../../../api/generated/types.ts'
import { matchesSelector, selectorOf } from '../../../api/machinery/labels.ts'
import { isNear } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code } from '../diagnosis.ts'
import { fieldAt, leavesOf, type FieldPath } from '../../objects/field-path.ts'
import { groupOf, referenceTo, type ApiObject } from '../../objects/object.ts'
import { settingWith } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { withoutValue } from './advice.ts'
import { backendParts, serviceAt } from './backend.ts'

const group = 'admissionregistration.k8s.io'

/** One webhook of a configuration, or a policy. */
export interface Admitter {
  readonly object: ApiObject
  readonly title: Prose
  /** Set for a webhook. */
  readonly webhook?: { readonly name: string; readonly index: number }
}

export function admittersOf(type: 'Mutating' | 'Validating', snapshot: Snapshot): Admitter[] {
  const configurations: readonly Stored<`${typeof type}WebhookConfiguration`>[] = snapshot.list(
    `${type}WebhookConfiguration`,
  )
  return [
    ...(snapshot.listOther(group, `${type}AdmissionPolicy`) ?? []).map((object) => ({
      object,
      title: titleOf(object),
    })),
    ...configurations.flatMap((object) =>
      (object.webhooks ?? []).map(({ name }, index) => ({
        object,
        title: prose`webhook ${code(name)}`,
        webhook: { name, index },
      })),
    ),
  ]
}

const specOf = (binding: ApiObject): NonNullable<MutatingAdmissionPolicyBinding['spec']> => binding.spec ?? {}
const allBindings = ({ kind }: ApiObject, snapshot: Snapshot): readonly ApiObject[] =>
  snapshot.listOther(group, `${kind}Binding`) ?? []

function bindingsOf({ object }: Admitter, snapshot: Snapshot): ApiObject[] {
  return allBindings(object, snapshot).filter((binding) => specOf(binding).policyName === object.metadata.name)
}

/** Lists each binding with its parameter object, which is `null` if it does not exist. */
export function paramsOf(
  admitter: Admitter,
  namespace: string,
  snapshot: Snapshot,
): { binding: ApiObject; param: ApiObject | null | undefined }[] {
  const { apiVersion = '', kind = '' } = (fieldAt(admitter.object, ['spec', 'paramKind']) ?? {}) as ParamKind
  return bindingsOf(admitter, snapshot).map((binding) => {
    const { name, namespace: from = namespace } = specOf(binding).paramRef ?? {}
    if (name === undefined) return { binding, param: undefined }
    const reference = { group: groupOf(apiVersion), kind, name }
    return {
      binding,
      param: snapshot.find({ ...reference, namespace: '' }) ?? snapshot.find({ ...reference, namespace: from }),
    }
  })
}

function serviceOf({ object, webhook }: Admitter, snapshot: Snapshot): Stored<'Service'> | undefined {
  return webhook && serviceAt(object, ['webhooks', webhook.index, 'clientConfig', 'service'], snapshot)
}

export function serverOf(admitter: Admitter, snapshot: Snapshot): Stored<'Pod'> | undefined {
  const service = serviceOf(admitter, snapshot)
  return service && snapshot.podsOf(service).findLast(({ metadata }) => !metadata.deletionTimestamp)
}

/** Lists every object that affects what the webhook or policy does. */
export function partsOfAdmitter(admitter: Admitter, namespace: string, snapshot: Snapshot): ApiObject[] {
  const ofPolicy = paramsOf(admitter, namespace, snapshot).flatMap(({ binding, param }) =>
    param ? [binding, param] : [binding],
  )
  return [admitter.object, ...ofPolicy, ...backendParts(serviceOf(admitter, snapshot), snapshot)]
}

export function suspectOf({ object, webhook }: Admitter): Suspect {
  return webhook ? withoutValue(fieldOf(object, ['webhooks', webhook.index])) : { target: referenceTo(object) }
}

/** Finds where the webhook or policy gets `value`: in its server's settings, its parameters or its own expressions. */
export function settingOf(
  admitter: Admitter,
  value: string,
  namespace: string,
  snapshot: Snapshot,
): Suspect | undefined {
  const server = serverOf(admitter, snapshot)
  if (admitter.webhook) return server && settingWith(server, [value], snapshot)
  const params = paramsOf(admitter, namespace, snapshot).flatMap(({ param }) => param ?? [])
  for (const object of [...params, admitter.object]) {
    const leaf = leavesOf({ ...object, metadata: null, status: null }).find((each) =>
      String(each.value).split(/["']/).includes(value),
    )
    if (leaf) return fieldOf(object, leaf.path, value)
  }
  return undefined
}

export interface AdmissionMismatch {
  /** A whole sentence. */
  readonly why: Prose
  readonly suspects: readonly Suspect[]
}

function unmatched(
  object: ApiObject,
  path: FieldPath,
  pod: ApiObject,
  snapshot: Snapshot,
): AdmissionMismatch | undefined {
  const match = (fieldAt(object, path) ?? {}) as MatchResources & { rules?: MatchResources['resourceRules'] }
  const namespace = snapshot.get('Namespace', pod.metadata.namespace ?? '')
  for (const [field, labelled] of [
    ['namespaceSelector', namespace],
    ['objectSelector', pod],
  ] as const) {
    const selector = match[field]
    if (!selector || !labelled || matchesSelector(selectorOf(selector), labelled.metadata.labels)) continue
    const keys = [
      ...Object.keys(selector.matchLabels ?? {}),
      ...(selector.matchExpressions ?? []).map(({ key }) => key),
    ]
    return {
      why: prose`The ${code(field)} of ${titleOf(object)} does not match ${labelled === pod ? 'the pod' : "the pod's namespace"}.`,
      suspects: [
        fieldOf(object, [...path, field]),
        ...keys.map((key) => podField(labelled, ['metadata', 'labels', key], snapshot)),
      ],
    }
  }
  const isBinding = path.at(-1) === 'matchResources'
  const field = path[0] === 'webhooks' ? 'rules' : 'resourceRules'
  const has = (list: readonly string[] = [], word: string): boolean =>
    list.some((each) => [word, '*', '*/*'].includes(each))
  const covers = (match[field] ?? []).some(
    (rule) =>
      has(rule.apiGroups, '') &&
      has(rule.apiVersions, 'v1') &&
      has(rule.resources, 'pods') &&
      has(rule.operations, 'CREATE'),
  )
  if (covers || (isBinding && !match[field]?.length)) return undefined
  return {
    why: prose`No rule of ${titleOf(object)} matches the creation of a pod.`,
    suspects: [fieldOf(object, [...path, field])],
  }
}

/** Explains why the webhook or policy does not apply to a new pod. Match conditions are not evaluated. */
export function mismatchOf(admitter: Admitter, pod: ApiObject, snapshot: Snapshot): AdmissionMismatch | undefined {
  const { object, webhook } = admitter
  if (webhook) return unmatched(object, ['webhooks', webhook.index], pod, snapshot)
  const own = unmatched(object, ['spec', 'matchConstraints'], pod, snapshot)
  const misses = bindingsOf(admitter, snapshot).map((each) =>
    unmatched(each, ['spec', 'matchResources'], pod, snapshot),
  )
  if (own || misses.length > 0) return own ?? (misses.every(Boolean) ? misses[0] : undefined)
  const near = allBindings(object, snapshot).find((each) => isNear(specOf(each).policyName ?? '', object.metadata.name))
  return {
    why: 'A policy applies only through a binding, and no binding refers to this policy.',
    suspects: [near ? fieldOf(near, 'spec.policyName') : suspectOf(admitter)],
  }
}
