import { code, evidence, type Context, type Diagnosis } from './diagnosis.ts'
import { mismatchesOf, type Mismatch } from './mismatches.ts'
import { missingUses } from './rules/references.ts'
import { collidingLinks } from './service-links.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { workloadOf } from './suspects.ts'
import { unexpandedVariables, type Unexpanded } from './unexpanded.ts'
import { editStep, nameOf } from './wording.ts'
import { errorsOf, isRefusedDownload, lastErrorText, lastLimitOf } from './rules/last-error.ts'
import { buildCommand } from '../../text/build-command.ts'
import { joined, prose } from '../../text/marked-text.ts'

/** Whether the failure is about the text that was left: the error quotes it, or it stands for a refused credential. */
function showsIn(symptom: Diagnosis, { use, name }: Unexpanded, snapshot: Snapshot): boolean {
  if (symptom.code === 'unauthenticated' && /PASS|PWD|AUTH|USER/i.test(name)) return true
  return [symptom.cause, ...errorsOf(symptom, snapshot)].some((text) => text.includes(use))
}

/**
 * Looks for a cause in the pods that take part in a symptom. A near miss is the cause. Any other broken reference is
 * only likely, since a pod can work with one. Without either, it lists what was checked.
 */
export function explainSymptom(symptom: Diagnosis, pods: readonly Stored<'Pod'>[], { snapshot }: Context): Diagnosis {
  const unexpanded = (pod: Stored<'Pod'>): Mismatch[] =>
    unexpandedVariables(pod, snapshot).map((each) => ({ ...each, isTypo: showsIn(symptom, each, snapshot) }))
  const mismatches = pods.flatMap((pod) =>
    [...collidingLinks(pod, snapshot), ...mismatchesOf(pod, snapshot), ...unexpanded(pod)].map((each) => ({
      ...each,
      next: editStep(each.suspects[0], pod, snapshot, each.fix),
    })),
  )
  const typo = mismatches.find(({ isTypo }) => isTypo)
  if (typo) {
    const { reason, cause, suspects, next, isConflict } = typo
    const facts = [...evidence('Symptom', symptom.cause.replaceAll('`', '')), ...symptom.evidence]
    return {
      ...symptom,
      isSymptom: false,
      checked: undefined,
      warning: false,
      code: isConflict ? 'conflict' : 'wrong-setting',
      isConflict,
      // Only a new container gets other variables.
      needsNewPod: isConflict ?? symptom.needsNewPod,
      reason,
      cause,
      suspects,
      next,
      evidence: facts,
    }
  }
  const limit = lastLimitOf(symptom, snapshot)
  if (limit && symptom.log) {
    const { namespace, pod, container } = symptom.log
    const event = isRefusedDownload(limit) ? 'after Orrery refused its download' : 'right after this note from Orrery'
    const cause = prose`Container ${code(container)} exited ${event}: ${limit}.`
    const next = {
      purpose: "Read the container's last output",
      command: buildCommand('kubectl logs', [pod], { '-n': namespace, '-c': container }),
    }
    return { ...symptom, code: 'not-simulated', warning: true, cause, next, suspects: undefined, checked: undefined }
  }
  if (symptom.suspects?.length) return symptom
  const calls = snapshot.sources.evidence()
    ? 'no failed connection, DNS lookup or API request explains the symptom'
    : 'connections and DNS lookups were not checked, because only a running lab records them'
  const checked = [...(symptom.checked ?? []), calls]
  const missing = pods
    .flatMap((pod) => missingUses(workloadOf(pod, snapshot), snapshot))
    .find(({ mayBeMissing }) => !mayBeMissing)
  const clue = mismatches[0] ?? missing?.finding
  if (clue)
    return {
      ...symptom,
      cause: prose`${symptom.cause} ${clue.cause}`,
      suspects: clue.suspects,
      next: clue.next,
      checked,
    }
  if (symptom.refusal) return symptom
  const names = joined(
    pods.map((pod) => nameOf(pod, snapshot)),
    ' and ',
  )
  const references = prose`every object, variable and mounted path that ${names} ${pods.length > 1 ? 'use' : 'uses'} exists`
  const cause = symptom.cause + lastErrorText(errorsOf(symptom, snapshot)[0])
  return { ...symptom, cause, checked: [references, ...checked] }
}
