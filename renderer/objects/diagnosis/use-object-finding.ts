import { computed, toRaw, type ComputedRef } from 'vue'
import { effectOf } from '../../../main/explain/diagnosis/brief.ts'
import { createDiagnoser } from '../../../main/explain/diagnosis/diagnose.ts'
import type { Diagnosis } from '../../../main/explain/diagnosis/diagnosis.ts'
import { markOf } from '../../../main/explain/diagnosis/marks.ts'
import { referenceTo, sameReference, type ApiObject } from '../../../main/explain/objects/object.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { countedProblems } from './counted-problems.ts'
import { useFinding } from './use-finding.ts'
import { useSnapshot } from './use-snapshot.ts'

/** A finding, as it concerns one object. */
export interface ObjectFinding {
  readonly diagnosis: Diagnosis
  /** What the fault does to the object, or else what the object breaks. */
  readonly effect: Prose | undefined
  /** The culprit is outside the object's workload. */
  readonly isVictim: boolean
}

/** Finds what is wrong with an inspected object. There is no finding while a lesson hides diagnoses. */
export function useObjectFinding(object: () => ApiObject | undefined): ComputedRef<ObjectFinding | undefined> {
  const lab = useLab()
  const { snapshot } = useSnapshot()
  const listed = useFinding(object)
  return computed(() => {
    const own = object()
    if (!own || !lab.covers(own.metadata.namespace)) return undefined
    // Problems leaves out what the user has marked as expected, and kinds that it does not check.
    const diagnosis = listed.value ?? createDiagnoser(snapshot)(toRaw(own))
    if (!diagnosis) return undefined
    const caused = countedProblems.value.find(({ culprit }) =>
      sameReference(culprit && referenceTo(culprit), referenceTo(own)),
    )
    return {
      diagnosis,
      effect: diagnosis.effect ?? effectOf(diagnosis, caused),
      isVictim: markOf(own, diagnosis, snapshot).isVictim ?? false,
    }
  })
}
