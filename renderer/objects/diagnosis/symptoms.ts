import { editStep, nameOf } from './wording.ts'
import { evidence, type Context, type Diagnosis } from './diagnosis.ts'
import { mismatchesOf } from './mismatches.ts'
import { missingUses } from './rules/references.ts'
import type { Stored } from './snapshot.ts'
import { workloadOf } from './suspects.ts'

/** Looks for a cause in the pods that take part in a symptom. Without one, lists what was checked. */
export function explainSymptom(symptom: Diagnosis, pods: readonly Stored<'Pod'>[], { snapshot }: Context): Diagnosis {
  const seen = evidence('Symptom', symptom.cause.replaceAll('`', ''))
  const facts = { ...symptom, isSymptom: false, warning: false, evidence: [...seen, ...symptom.evidence] }
  const mismatches = pods.flatMap((pod) => mismatchesOf(pod, snapshot).map((each) => ({ ...each, pod })))
  const slip = mismatches.find(({ isSlip }) => isSlip)
  if (!slip && symptom.suspects?.length) return symptom
  const [missing] = pods
    .flatMap((pod) => missingUses(workloadOf(pod, snapshot), snapshot))
    .filter(({ mayBeMissing }) => !mayBeMissing)
  if (!slip && missing) return { ...facts, ...missing.finding, evidence: facts.evidence }
  const found = slip ?? mismatches[0]
  if (found) {
    const { reason, cause, suspects, fix, pod } = found
    return { ...facts, reason, cause, suspects, next: editStep(suspects[0], pod, snapshot, fix) }
  }
  const names = pods.map((pod) => nameOf(pod, snapshot)).join(' and ')
  return {
    ...symptom,
    checked: [
      ...(symptom.checked ?? []),
      `the objects, variables and mounted paths that ${names} ${pods.length > 1 ? 'refer' : 'refers'} to exist`,
      snapshot.sources.evidence()
        ? 'no failing connection, lookup or API request fits the symptom'
        : 'connections and lookups were not checked, because only a running lab records them',
    ],
  }
}
