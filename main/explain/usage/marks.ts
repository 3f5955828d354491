/** What happened to pods and workloads, as their versions state it. */
import type { UsageMark } from '../../../preload/contract/topics/usage.ts'
import type { Deployment, Pod } from '../../api/generated/types.ts'
import { podCondition } from '../../api/machinery/pod.ts'
import { timeOr0 } from '../../api/machinery/time.ts'
import { counted } from '../../text/number.ts'
import type { SeenVersion } from '../story/storyboard/life/source.ts'

/** By the reason of the DisruptionTarget condition. */
const evictors: Readonly<Record<string, string>> = {
  EvictionByEvictionAPI: 'through the Eviction API',
  DeletionByTaintManager: 'because of a taint on its node',
  PreemptionByScheduler: 'to make room for a pod of higher priority',
}

/** Finds a pod's evictions, and the runs of its containers that failed or were followed by another. */
export function findPodMarks(versions: readonly SeenVersion[], only: string | undefined): UsageMark[] {
  const marks = new Map<string, UsageMark>()
  for (const [index, { time, object }] of versions.entries()) {
    if (!object) continue
    const pod = object as Pod
    const { uid, name: podName, deletionTimestamp } = object.metadata
    const disruption = podCondition(pod, 'DisruptionTarget')
    const isDisrupted = disruption?.status === 'True'
    const how = pod.status?.reason === 'Evicted' ? 'by its kubelet' : isDisrupted && evictors[disruption.reason ?? '']
    // Without the condition, the first version that was seen does not say when the eviction happened.
    const evictedAt = timeOr0(disruption?.lastTransitionTime) || (index > 0 && time)
    if (how && evictedAt && !marks.has(`${uid}`))
      marks.set(`${uid}`, {
        time: evictedAt,
        kind: 'evicted',
        label: 'evicted',
        text: `Pod ${podName} was evicted ${how}.`,
      })

    const isStopping = Boolean(how || isDisrupted || deletionTimestamp)
    const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {}
    for (const { name, state, lastState } of [...containerStatuses, ...initContainerStatuses])
      for (const exit of [lastState?.terminated, state?.terminated]) {
        if (!exit?.finishedAt || (only !== undefined && name !== only)) continue
        const isKilled = exit.reason === 'OOMKilled'
        if (!isKilled && (isStopping || (exit.exitCode === 0 && exit === state?.terminated))) continue
        const kind = isKilled ? 'killed' : 'ended'
        const what = isKilled ? 'was killed for lack of memory (OOMKilled)' : `ended with exit code ${exit.exitCode}`
        const text = `Container ${name} of ${podName} ${what}.`
        marks.set(`${uid} ${name} ${exit.finishedAt}`, { time: timeOr0(exit.finishedAt), kind, label: kind, text })
      }
  }
  return [...marks.values()]
}

/** Finds the changes of a workload's `spec.replicas`. */
export function findScalings(versions: readonly SeenVersion[]): UsageMark[] {
  const replicas = versions.map(({ object }) => (object as Deployment | undefined)?.spec?.replicas)
  return versions.flatMap(({ time }, index): UsageMark[] => {
    const [before, after] = [replicas[index - 1], replicas[index]]
    if (before === undefined || after === undefined || before === after) return []
    const text = `It was scaled from ${before} to ${counted(after, 'replica')}.`
    return [{ time, kind: 'scaled', label: `scaled to ${after}`, text }]
  })
}
