import { defineStore } from 'pinia'
import { computed, effectScope, onScopeDispose, ref, shallowRef, watch, type ComputedRef } from 'vue'
import { findingsWithoutObjects } from '../../../main/explain/diagnosis/component-problems.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { checkedKinds } from '../../../main/explain/diagnosis/problems.ts'
import type { Report } from '../../../main/explain/problems/report.ts'
import { Feed } from '../../../main/explain/problems/worker/feed.ts'
import { usePageHidden } from '../../shared/bridge/page-hidden.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useFindings } from '../../shared/stores/findings.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useApiOutage } from './api-outage.ts'
import { countedProblems, isCounted } from './counted-problems.ts'
import { useExpectedDenials } from './expected-denials.ts'
import { startWorker } from './start-worker.ts'
import { useChecker } from './use-checker.ts'
import type { ListFailure } from '../../shared/api/watched-lists.ts'
import { useSnapshot } from './use-snapshot.ts'

/** Checking watches most kinds, which is too expensive to do in the background on a real cluster or in a larger lab. */
const backgroundPodsMax = 2_000
const backgroundPauseMs = 1_000
const shownPauseMs = 100

export interface Check extends Report {
  /** False until the objects have been checked. Only `others` is known before. */
  readonly isDone: boolean
  /** A story's chapter shows a passing state, such as a Service before its endpoints, which is not counted or marked. */
  readonly isOfChapter: boolean
  /** Why the objects could not be checked. */
  readonly error: Error | undefined
  readonly outage: Finding | undefined
  readonly failures: readonly ListFailure[]
  readonly count: (kind: 'Node' | 'Pod') => number
}

/** The one check of the whole cluster, for Problems, the sidebar's count and the status marks. */
export const useProblems = defineStore('problems', () => {
  const [lab, cluster, visibility, hidden] = [useLab(), useCluster(), useDiagnosisVisibility(), usePageHidden()]
  const viewers = ref(0)
  const running = shallowRef<ComputedRef<Check>>()
  const isAffordable = (): boolean =>
    lab.mayWatchAhead &&
    lab.state?.phase === 'ready' &&
    cluster.state !== 'loading' &&
    cluster.pods.length <= backgroundPodsMax

  watch(
    // A start that stalls ends as `degraded`, and is checked then.
    () =>
      visibility.visible && lab.state?.phase !== 'starting' && (viewers.value > 0 || (!hidden.value && isAffordable())),
    (isActive, _, onCleanup) => {
      running.value = undefined
      if (!isActive) return
      const scope = effectScope(true)
      running.value = scope.run(() => startChecking(() => viewers.value > 0))
      onCleanup(() => scope.stop())
    },
    { immediate: true },
  )
  return {
    /** Undefined while nothing is checked, and while a lesson or exam hides diagnoses. */
    check: computed(() => (visibility.visible ? running.value?.value : undefined)),
    /** Checks any cluster, and more often, until the calling scope is disposed. */
    show(): void {
      viewers.value++
      onScopeDispose(() => viewers.value--)
    },
  }
})

function startChecking(isShown: () => boolean): ComputedRef<Check> {
  // Without these two, the first causes that Problems shows would be vaguer than the next.
  const preload = isShown() ? [...checkedKinds, 'Event' as const, 'StorageClass' as const] : checkedKinds
  // The API server's own Lease is in kube-system too, so the nodes' heartbeats need no watch.
  const live = useSnapshot(preload, { Lease: 'kube-system' })
  const { snapshot } = live
  const findings = useFindings()
  const outage = useApiOutage(live)
  const expected = useExpectedDenials()
  const { result, error, isOfChapter } = useChecker({
    worker: startWorker(),
    feed: new Feed(),
    snapshot,
    values: { ...snapshot.sources, now: snapshot.now, outage: () => outage.value, expectedDenials: expected.list },
    isLoading: () => live.loading.value,
    pauseMs: () => (isShown() ? shownPauseMs : backgroundPauseMs),
  })
  const publish = (latest: typeof result.value): void => {
    findings.publish(latest && !isOfChapter.value ? latest.marks : [])
    countedProblems.value = latest?.problems ?? []
    isCounted.value = latest !== undefined
  }
  watch([result, isOfChapter], ([latest]) => publish(latest), { flush: 'sync' })
  onScopeDispose(() => publish(undefined))
  return computed(() => ({
    others: result.value?.others ?? findingsWithoutObjects(snapshot.sources.componentProblems(), [], outage.value),
    problems: result.value?.problems ?? [],
    expected: result.value?.expected ?? [],
    assumed: result.value?.assumed ?? [],
    isDone: result.value !== undefined,
    isOfChapter: isOfChapter.value,
    error: error.value,
    outage: outage.value,
    failures: [...live.failures.value, ...live.otherFailures.value],
    count: (kind) => snapshot.list(kind).length,
  }))
}
