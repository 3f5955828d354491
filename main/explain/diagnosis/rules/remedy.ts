import { prose } from '../../../text/marked-text.ts'
import type { ApiObject } from '../../objects/object.ts'
import { causedBy, kubectl, type Context, type RuleResult } from '../diagnosis.ts'
import { remedyOf } from '../remedies/table.ts'
import { isKind } from '../snapshot.ts'
import { startSeconds } from './status.ts'
import { valueAt } from '../../objects/field-path.ts'
import { typeOf } from '../../objects/relations/object-reader.ts'
import { titleOf } from '../wording.ts'

/** Adds what Orrery offers to an object's finding, or makes one for an object that only waits. */
export function withRemedy(object: ApiObject, own: RuleResult, context: Context): RuleResult {
  const { snapshot } = context
  const awaited = own && operatorsPods(object, context)
  if (awaited) return awaited
  const remedy = remedyOf(object, snapshot)
  const isInherited = own !== undefined && 'origin' in own
  // Another object's warning, such as a backend's, must not hide what this one lacks.
  if (!remedy || (isInherited && (!own.warning || own.remedy?.offer === remedy.offer))) return own
  const { reason, lack, addon, offer, key } = remedy
  // The rule's finding may be about something else, such as a selector, so the remedy says what it is for.
  if (own && !isInherited) return { ...own, addon, remedy: { lack, offer } }
  // A claim's rule knows when it is right to wait.
  if (isKind(object, 'PersistentVolumeClaim')) return own
  if (snapshot.secondsSince(object.metadata.creationTimestamp) < startSeconds) return own
  const next = kubectl('describe', object, `Read the ${object.kind}'s status and events`)
  return { code: remedy.code, reason, warning: true, cause: lack, addon, remedy: { offer, key }, evidence: [], next }
}

const selectorPaths: Readonly<Record<string, string | undefined>> = {
  Service: 'spec.selector',
  'PodDisruptionBudget.policy': 'spec.selector.matchLabels',
}

/** Blames a custom resource whose operator would have started the pods that a Service or budget selects. */
function operatorsPods(object: ApiObject, context: Context): RuleResult {
  const { snapshot } = context
  const { namespace } = object.metadata
  const path = selectorPaths[typeOf(object)]
  const labels = ((path && valueAt(object, path)) ?? {}) as Record<string, string>
  const names = Object.values(labels)
  if (
    names.length === 0 ||
    snapshot.withLabels('Pod', namespace, labels).length > 0 ||
    !snapshot.sources.lab()?.placeholders.length
  )
    return undefined
  const resources = [...snapshot.sources.otherKinds().values()].flatMap((list) =>
    list.filter(
      (each) =>
        each.metadata.namespace === namespace &&
        names.includes(each.metadata.name) &&
        remedyOf(each, snapshot)?.key !== undefined,
    ),
  )
  // A resource that only describes a workload, such as a monitor, often has its name.
  const hasWorkload = (['Deployment', 'StatefulSet', 'DaemonSet'] as const).some((kind) =>
    names.some((name) => snapshot.get(kind, name, namespace)),
  )
  // Its monitor and its rules may have that name too, so prefer the kind that the selector names.
  const named = resources.filter(({ kind }) => names.includes(kind.toLowerCase()))
  return hasWorkload ? undefined : causedBy(context, [...named, ...resources], prose`${titleOf(object)} has no pods.`)
}
