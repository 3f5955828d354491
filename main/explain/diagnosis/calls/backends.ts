/** A call through a Service that fails on some of its pods, and works on others. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { prose, unmarked, type Prose } from '../../../text/marked-text.ts'
import { referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'
import {
  code,
  condition,
  evidence,
  kubectl,
  labelText,
  listStep,
  type Diagnosis,
  type RuleResult,
} from '../diagnosis.ts'
import { partsOf } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField, workloadOf } from '../suspects.ts'
import { editStep, titleOf } from '../wording.ts'
import { podNamed, type JudgedCall } from './call.ts'
import { sidesOf } from '../judges/difference.ts'

const isIn = ({ target }: Suspect, objects: readonly ApiObject[]): boolean =>
  'kind' in target && objects.some((each) => sameReference(target, referenceTo(each)))

/** What the pods that answer depend on cannot be the culprit, since changing it would break them. */
export function withWorkingBackends(call: JudgedCall, own: RuleResult): RuleResult {
  const { failure, share, snapshot, who } = call
  if (!own || !share || 'effect' in own || !('dialed' in failure)) return own
  // These depend on the caller or on its node.
  if (failure.type === 'connection' && !['no-listener', 'policy'].includes(failure.obstacle.type)) return own
  const service = snapshot.serviceAt(failure.dialed.address, failure.dialed.port)
  const target = podNamed(snapshot, failure.target)
  const selected = service ? snapshot.podsOf(service) : []
  const others = selected.filter((each) => each !== target && condition(each, 'Ready', 'True'))
  if (!service || !target || !selected.includes(target) || others.length === 0) return own
  const workload = workloadOf(target, snapshot)
  const strangers = others.filter((each) => workloadOf(each, snapshot) !== workload)
  const [stranger] = strangers
  const suspects = (own.suspects ?? []).filter((each) => !isIn(each, [service]))
  const sides = sidesOf(call, snapshot)
  const isSplit = sides?.end === 'server'
  // It is intermittent if the workload that fails also answers.
  if (!stranger || share.isIntermittent) {
    if (own.denial || !(share.isIntermittent || isSplit)) return own
    // The history compares the two sides.
    if (sides && own.checked && !own.suspects?.length) return own
    const cause = prose`${own.cause} The last failure was on pod ${code(target.metadata.name)}. Other calls to ${titleOf(service)} work.`
    if (suspects[0] === own.suspects?.[0]) return { ...own, cause }
    const compare = listStep('pods', service.metadata.namespace, 'Compare the failing pod with the other replicas', {
      '-l': labelText(service.spec?.selector).replaceAll(' ', ''),
      '-o': 'wide',
    })
    const checked = ['the Service works for the other pods']
    return { ...own, cause, suspects: [...suspects, { target: referenceTo(target) }], checked, next: compare }
  }
  // A second version of the same program has a fault of its own.
  const [culprit] = own.checked ? [] : suspects
  const isVersion = imageOf(target) === imageOf(stranger)
  if (culprit && isVersion && isIn(culprit, partsOf(target, snapshot))) return { ...own, suspects }
  const effect = prose`Calls from ${who} fail when they reach ${code(workload.metadata.name)}, and work on the other pods.`
  return {
    ...sharedLabel(service, target, stranger, effect, snapshot),
    path: [service, ...(own.path ?? [])],
    evidence: [...evidence(`On ${target.metadata.name}`, unmarked(own.cause)), ...own.evidence],
  }
}

/** The Service selects `target`, which fails, along with another workload's pod that works. */
export function sharedLabel(
  service: Stored<'Service'>,
  target: ApiObject,
  stranger: ApiObject,
  effect: Prose,
  snapshot: Snapshot,
): Diagnosis {
  const workload = workloadOf(target, snapshot)
  const selector = service.spec?.selector ?? {}
  // A workload's own selector cannot change, and neither can the labels that it needs.
  const fixed = (workload as Stored<'Deployment'>).spec?.selector?.matchLabels ?? {}
  const keys = Object.keys(selector).filter((key) => !Object.hasOwn(fixed, key))
  const labels = keys.map((key) => podField(target, ['metadata', 'labels', key], snapshot))
  const working = workloadOf(stranger, snapshot)
  return {
    origin: service,
    code: 'conflict',
    reason: 'Shared label',
    isConflict: true,
    cause: prose`${titleOf(service)} selects the pods of both ${titleOf(working)} and ${titleOf(workload)}, because they all have ${code(labelText(selector))}. ${effect}`,
    suspects: [...labels, fieldOf(service, 'spec.selector')],
    path: [service],
    evidence: [],
    next: labels[0]
      ? editStep(
          labels[0],
          target,
          snapshot,
          prose`If the pods of ${code(workload.metadata.name)} do not belong behind the Service, change their label`,
        )
      : kubectl('edit', service, narrowingAdvice(target, stranger, working)),
  }
}

function narrowingAdvice(target: ApiObject, stranger: ApiObject, working: ApiObject): Prose {
  const template = (working as Stored<'Deployment'>).spec?.template ?? stranger
  const own = Object.entries(template.metadata?.labels ?? {})
  const label = own.find(([key, value]) => target.metadata.labels?.[key] !== value)
  if (label) return prose`Add ${code(label.join('='))} to the Service's selector`
  return prose`Give the pods of ${code(working.metadata.name)} a label of their own, and add that label to the Service's selector`
}

export function imageOf({ spec }: ApiObject): string | undefined {
  return (spec as { containers?: { image?: string }[] } | undefined)?.containers?.[0]?.image?.replace(/[:@][^/]*$/, '')
}
