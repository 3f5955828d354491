import { computed, toRaw, type ComputedRef } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { createDiagnoser } from '../../../../main/explain/diagnosis/diagnose.ts'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { useSnapshot } from '../../diagnosis/use-snapshot.ts'

/** The root cause of an object's problem, as Problems finds it. */
export function useCause(object: () => ApiObject | null | undefined): ComputedRef<Diagnosis | undefined> {
  const { snapshot } = useSnapshot()
  const suspect = computed(object)
  return computed(() => (suspect.value ? createDiagnoser(snapshot)(toRaw(suspect.value)) : undefined))
}
