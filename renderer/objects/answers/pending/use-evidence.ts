import { computed, type ComputedRef } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useLeader } from '../../../shared/stores/leader.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import { useTrials } from '../../candidates/use-trials.ts'
import { useLists } from '../../parts/use-lists.ts'
import { outdated } from '../frame/sources.ts'
import { type Evidence, preemptionOf } from './placement.ts'

export function useEvidence(pod: () => ApiObject): {
  readonly evidence: ComputedRef<Evidence>
  readonly loading: ComputedRef<boolean>
  readonly gaps: ComputedRef<readonly string[]>
} {
  const lab = useLab()
  const leader = useLeader('kube-scheduler')
  const { value: decisions, state } = useTopic(() => leader.value ?? lab.named('kube-scheduler')[0]?.id, 'decisions')
  const decision = computed(() => decisions.value?.find(({ uid }) => uid === pod().metadata.uid))
  const preemption = computed(() => preemptionOf(decisions.value ?? [], pod().metadata.uid))
  const { trials, loading } = useTrials(
    () => ({ pods: [`${pod().metadata.namespace}/${pod().metadata.name}`] }),
    useLists().reader,
    () => [decision.value?.id, state.value],
  )
  return {
    evidence: computed(() => ({ decision: decision.value, trial: trials.value[0], preemption: preemption.value })),
    loading: computed(() => state.value === 'loading' || loading.value),
    gaps: computed(() => outdated('scheduler', state.value)),
  }
}
