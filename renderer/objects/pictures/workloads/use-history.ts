import { computed, onScopeDispose, shallowRef, watch, type ComputedRef } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import type { WorkloadHistory } from '../../../../preload/contract/topics/pod-lives.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { coalesce } from '../../../shared/api/shared.ts'
import { isAvailable } from '../../../shared/bridge/availability.ts'
import { call } from '../../../shared/bridge/bridge.ts'
import { viewedAt } from '../../../shared/bridge/past.ts'
import { useEvidence } from '../../../shared/stores/evidence.ts'
import type { DeleterOf } from './lives.ts'

export interface PodHistory {
  /** Undefined while it is read, on a real cluster, and for a very large workload. */
  readonly history: ComputedRef<WorkloadHistory | undefined>
  readonly isLoading: ComputedRef<boolean>
  readonly isMissing: ComputedRef<boolean>
  readonly deleterOf: DeleterOf
}

export const historyGap = 'deleted pods are known only in a lab, and not for a very large workload.'

const readEveryMs = 400
const sameWriteMs = 1_000

/** The workload's past pods, read again when it or its pods change. */
export function useHistory(workload: () => ApiObject, pods: () => readonly Pod[]): PodHistory {
  const evidence = useEvidence()
  const answer = shallowRef<{ uid: string; history: WorkloadHistory | null }>()
  let reads = 0
  async function read(): Promise<void> {
    const number = ++reads
    const uid = workload().metadata.uid ?? ''
    const query = { ...referenceTo(workload()), uid, at: viewedAt.value }
    const history = isAvailable('time.workloadHistory')
      ? await call('time.workloadHistory', query).catch(() => null)
      : null
    if (number === reads) answer.value = { uid, history }
  }
  const reload = coalesce(readEveryMs, () => void read())
  const version = (): string => [workload(), ...pods()].map(({ metadata }) => metadata.resourceVersion).join()
  watch([version, viewedAt], () => reload.schedule(), { immediate: true })
  onScopeDispose(() => reload.cancel())
  const current = computed(() => (answer.value?.uid === workload().metadata.uid ? answer.value?.history : undefined))
  const deletions = computed(() =>
    evidence
      .writes()
      .filter(
        ({ verb, object }) =>
          verb === 'deleted' && object.kind === 'Pod' && object.namespace === workload().metadata.namespace,
      ),
  )
  return {
    history: computed(() => current.value ?? undefined),
    isLoading: computed(() => current.value === undefined),
    isMissing: computed(() => current.value === null),
    deleterOf: ({ name, end }) =>
      end &&
      deletions.value.find(({ object, time }) => object.name === name && Math.abs(time - end.time) < sameWriteMs)
        ?.program,
  }
}
