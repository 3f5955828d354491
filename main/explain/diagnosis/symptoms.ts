/** Looks for the cause of a symptom in the pods that take part in it. */
import { buildCommand } from '../../text/build-command.ts'
import { joined, literal, prose, unmarked } from '../../text/marked-text.ts'
import { code, reportEvidence, type Context, type Diagnosis } from './diagnosis.ts'
import { reportsOf, valuesOf } from './failure-terms.ts'
import { mismatchesOf, type Mismatch } from './mismatches.ts'
import { errorsOf, isRefusedDownload, lastErrorText, lastLimitOf } from './rules/last-error.ts'
import { missingUses } from './rules/references.ts'
import { collidingLinks } from './service-links.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { workloadOf } from './suspects.ts'
import { unexpandedVariables, type Unexpanded } from './unexpanded.ts'
import { editStep, nameOf } from './wording.ts'

type Pod = Stored<'Pod'>
type Clue = Mismatch & Pick<Diagnosis, 'next'>
/** Where and how a symptom was seen, which stays true whatever its cause is. */
type Sighting = Pick<Diagnosis, 'origin' | 'path' | 'log' | 'callKey' | 'refusal' | 'values' | 'evidence'>

function sightingOf({ origin, path, log, callKey, refusal, values, evidence: facts }: Diagnosis): Sighting {
  return { origin, path, log, callKey, refusal, values, evidence: facts }
}

/** Whether the failure is about the text that was left: the error quotes it, or it stands for a refused credential. */
function showsIn(symptom: Diagnosis, { use, name }: Unexpanded, snapshot: Snapshot): boolean {
  if (symptom.code === 'unauthenticated' && /PASS|PWD|AUTH|USER/i.test(name)) return true
  return [...valuesOf(symptom), ...reportsOf(symptom, snapshot)].some((text) => text.includes(use))
}

function cluesIn(pod: Pod, symptom: Diagnosis, snapshot: Snapshot): Clue[] {
  const unexpanded = unexpandedVariables(pod, snapshot).map((each) => ({
    ...each,
    isTypo: showsIn(symptom, each, snapshot),
  }))
  const all = [...collidingLinks(pod, snapshot), ...mismatchesOf(pod, snapshot), ...unexpanded]
  return all.map((each) => ({ ...each, next: editStep(each.suspects[0], pod, snapshot, each.fix) }))
}

function causedByTypo(symptom: Diagnosis, { reason, cause, suspects, next, isConflict }: Clue): Diagnosis {
  return {
    ...sightingOf(symptom),
    code: isConflict ? 'conflict' : 'wrong-setting',
    reason,
    cause,
    suspects,
    next,
    isConflict,
    // Only a new container gets other variables.
    needsNewPod: isConflict ?? symptom.needsNewPod,
    evidence: [...reportEvidence('Symptom', unmarked(symptom.cause)), ...symptom.evidence],
  }
}

/** Explains a container that ended on something that Orrery does not simulate or allow. */
function causedByLimit(symptom: Diagnosis, snapshot: Snapshot): Diagnosis | undefined {
  const limit = lastLimitOf(symptom, snapshot)
  if (!limit || !symptom.log) return undefined
  const { namespace, pod, container } = symptom.log
  const event = isRefusedDownload(limit) ? 'after Orrery refused its download' : 'right after this note from Orrery'
  const command = buildCommand('kubectl logs', [pod], { '-n': namespace, '-c': container })
  return {
    ...sightingOf(symptom),
    code: 'not-simulated',
    reason: symptom.reason,
    isSymptom: symptom.isSymptom,
    warning: true,
    cause: prose`Container ${code(container)} exited ${event}: ${literal(limit)}.`,
    next: { purpose: "Read the container's last output", command },
  }
}

/** Keeps the symptom as the finding. It gains a likely cause if there is one, and a list of what was checked. */
function unproven(symptom: Diagnosis, pods: readonly Pod[], clue: Clue | undefined, snapshot: Snapshot): Diagnosis {
  const calls = snapshot.sources.evidence()
    ? 'no failed connection, DNS lookup or API request explains the symptom'
    : 'connections and DNS lookups were not checked, because only a running lab records them'
  const checked = [...(symptom.checked ?? []), calls]
  const uses = pods.flatMap((pod) => missingUses(workloadOf(pod, snapshot), snapshot))
  const likely = clue ?? uses.find(({ mayBeMissing }) => !mayBeMissing)?.finding
  if (likely) {
    const { cause, suspects, next } = likely
    return { ...symptom, cause: prose`${symptom.cause} ${cause}`, suspects, next, checked }
  }
  if (symptom.refusal) return symptom
  const names = pods.map((pod) => nameOf(pod, snapshot))
  const references = prose`every object, variable and mounted path that ${joined(names, ' and ')} ${pods.length > 1 ? 'use' : 'uses'} exists`
  const cause = prose`${symptom.cause}${lastErrorText(errorsOf(symptom, snapshot)[0])}`
  return { ...symptom, cause, checked: [references, ...checked] }
}

/** A near miss is the cause. Any other broken reference is only likely, since a pod can work with one. */
export function explainSymptom(symptom: Diagnosis, pods: readonly Pod[], { snapshot }: Context): Diagnosis {
  const clues = pods.flatMap((pod) => cluesIn(pod, symptom, snapshot))
  const typo = clues.find(({ isTypo }) => isTypo)
  const proven = typo ? causedByTypo(symptom, typo) : causedByLimit(symptom, snapshot)
  return proven ?? (symptom.suspects?.length ? symptom : unproven(symptom, pods, clues[0], snapshot))
}
