/** A pod that fails because of what admission set in it, or no longer sets. */
import type { PodMutation } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, type Context, type Diagnosis, type Finding, type RuleResult } from '../diagnosis.ts'
import { fieldAt, leavesOf, parsePath, pathText, type FieldPath } from '../../objects/field-path.ts'
import { referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'
import { containersOf } from '../pod-settings.ts'
import { present } from '../present.ts'
import { podOf, templatePathOf } from '../../objects/relations/pod-template.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { workloadOf } from '../suspects.ts'
import { editStep, titleOf } from '../wording.ts'
import { reportsOf, valuesOf } from '../failure-terms.ts'
import { admittersOf, mismatchOf, partsOfAdmitter, settingOf, suspectOf, type Admitter } from './admitters.ts'
import { controllerOf } from './recovery.ts'
import { diagnoseWebhook, type Configuration } from './webhook.ts'

type Pod = Stored<'Pod'>

function mutationOf({ object, webhook }: Admitter, pod: Pod, snapshot: Snapshot): PodMutation | undefined {
  const key = workloadKey(pod.metadata)
  return snapshot.sources
    .evidence()
    ?.mutations.find(
      (each) =>
        each.workload === key && each.webhook === webhook?.name && sameReference(each.source, referenceTo(object)),
    )
}

/** Finds the path in the pod that a finding blames: its suspect's field, or else the container that failed. */
function blamedField(pod: Pod, { suspects: [suspect] = [], log }: Finding, snapshot: Snapshot): FieldPath | undefined {
  const workload = workloadOf(pod, snapshot)
  const path = parsePath(suspect?.field ?? '')
  if (suspect && sameTarget(suspect.target, pod)) return path
  if (suspect && sameTarget(suspect.target, workload) && suspect.value === undefined)
    return path.slice(parsePath(templatePathOf(workload) ?? '').length)
  return suspect ? undefined : containersOf(pod).find(({ container }) => container.name === log?.container)?.path
}

const sameTarget = (target: Suspect['target'], object: ApiObject): boolean =>
  'kind' in target && sameReference(target, referenceTo(object))

/**
 * Blames the mutator that set the failing field. Without the lab's record, the value must be in the mutator's settings
 * and not in the template.
 */
function setByAdmission(
  pod: Pod,
  own: Finding,
  mutators: readonly Admitter[],
  snapshot: Snapshot,
): Finding | undefined {
  const path = blamedField(pod, own, snapshot)
  const blamed = path?.length ? fieldAt(pod, path) : undefined
  // A list that lacks something is not at fault for what it has.
  if (!path || blamed === undefined || (Array.isArray(blamed) && own.suspects?.[0]?.value === undefined))
    return undefined
  const owner = controllerOf(pod, snapshot)
  const template = owner && podOf(owner)
  const given = new Set(leavesOf(template?.spec).map(({ value }) => String(value)))
  // A container that exits is admission's doing only if admission added it.
  const leaves = own.suspects?.length ? leavesOf(blamed, path) : leavesOf(fieldAt(blamed, ['name']), [...path, 'name'])
  const { namespace = '' } = pod.metadata
  for (const mutator of mutators) {
    const fields = mutationOf(mutator, pod, snapshot)?.fields
    const found = leaves.find((leaf) =>
      fields
        ? fields.some((each) => each.value === String(leaf.value) && each.path.at(-1) === leaf.path.at(-1))
        : template &&
          !given.has(String(leaf.value)) &&
          !mismatchOf(mutator, pod, snapshot) &&
          settingOf(mutator, String(leaf.value), namespace, snapshot),
    )
    if (!found) continue
    const setting = own.suspects?.length ? settingOf(mutator, String(found.value), namespace, snapshot) : undefined
    const suspects = present(setting, suspectOf(mutator))
    const mutation = own.suspects?.length ? prose`set ${code(pathText(found.path))}` : 'added this container'
    return {
      ...own,
      cause: prose`${own.cause} ${capitalized(mutator.title)} ${mutation} when the pod was created.`,
      suspects,
      path: partsOfAdmitter(mutator, namespace, snapshot),
      next: editStep(
        suspects[0],
        pod,
        snapshot,
        prose`Correct what ${mutator.title} adds to new pods, then replace the pods`,
      ),
    }
  }
  return undefined
}

/**
 * Blames a mutator that did not run, if the pod's error names a variable, path or other value that the mutator would
 * have set.
 */
function lackedFromAdmission(pod: Pod, own: Finding, mutators: readonly Admitter[], context: Context): RuleResult {
  const { snapshot } = context
  const { namespace = '' } = pod.metadata
  const has = new Set(leavesOf(pod.spec).map(({ value }) => String(value)))
  const words = new Set([...valuesOf(own), ...reportsOf(own, snapshot)].join(' ').match(/[\w/][\w./-]{2,}\w/g))
  const missed = [...words].filter((word) => !has.has(word))
  for (const mutator of mutators) {
    const fields = mutationOf(mutator, pod, snapshot)?.fields
    const word = missed.find((each) =>
      fields
        ? fields.some(
            ({ value }) => value === each || (value.startsWith('/') && each.startsWith(`${value}/`) && !has.has(value)),
          )
        : /^[A-Z][A-Z\d]*_[A-Z\d_]+$/.test(each) && settingOf(mutator, each, namespace, snapshot),
    )
    if (word === undefined) continue
    const lack = prose`was created without ${code(word)}, which ${mutator.title} normally sets`
    const mismatch = mismatchOf(mutator, pod, snapshot)
    const failing =
      !mismatch && mutator.webhook && diagnoseWebhook(mutator.object as Configuration, mutator.webhook.index, context)
    const effect = prose`${titleOf(pod)} ${lack}.`
    if (failing) return { origin: mutator.object, ...failing, warning: false, effect } satisfies Diagnosis
    const suspects = mismatch?.suspects ?? [suspectOf(mutator)]
    return {
      ...own,
      isSymptom: false,
      checked: mismatch ? undefined : [prose`the rules and selectors of ${mutator.title} match the pod`],
      cause: mismatch
        ? prose`${own.cause} The pod ${lack}. ${mismatch.why}`
        : prose`${own.cause} ${capitalized(mutator.title)} has not set ${code(word)} in this pod.`,
      suspects,
      path: partsOfAdmitter(mutator, namespace, snapshot),
      next: editStep(suspects[0], pod, snapshot, prose`Make ${mutator.title} apply to the pod, then replace the pod`),
    }
  }
  return undefined
}

export function withAdmission(pod: Pod, own: RuleResult, context: Context): RuleResult {
  const { snapshot } = context
  if (!own || own.call || ('effect' in own && own.effect !== undefined)) return own
  const mutators = admittersOf('Mutating', snapshot)
  if (mutators.length === 0) return own
  const lacked = (): RuleResult => (own.log ? lackedFromAdmission(pod, own, mutators, context) : undefined)
  const found = setByAdmission(pod, own, mutators, snapshot) ?? lacked()
  return found ? { ...found, needsNewPod: true } : own
}
