import type { Pod, Volume } from '../../../api/generated/types.ts'
import { variableSources, volumeSources } from '../events/failure-decisions.ts'
import type { PodDecision } from '../events/events.ts'
import { newestContainer } from '../pleg/pod-runtime.ts'
import { code, prose } from '../../../text/marked-text.ts'
import type { PodDependencies } from './pod-dependencies.ts'

/**
 * Records what a pod gets of the ConfigMaps and Secrets that changed after `since`. The kubelet acts at its next
 * sync, so each decision goes into the span of the change.
 */
export function recordDataChanges(
  pod: Pod,
  rewritten: readonly Volume[],
  since: number,
  { configMaps, secrets, events, cache }: PodDependencies,
): void {
  const { namespace = '', name: podName, uid = '' } = pod.metadata
  const { containers } = pod.spec!
  for (const [kind, objects] of [
    ['ConfigMap', configMaps],
    ['Secret', secrets],
  ] as const) {
    const record = (name: string, after: number, decision: PodDecision): void => {
      const change = objects.changeOf(namespace, name)
      if (change && change.at > after)
        events.decided(pod, { ...decision, others: [`${kind}/${namespace}/${name}`] }, change.spanId)
    }
    for (const volume of rewritten) {
      const mounts = containers.flatMap(({ volumeMounts = [] }) =>
        volumeMounts.filter(({ name }) => name === volume.name),
      )
      const isPinned = mounts.some(({ subPath, subPathExpr }) => subPath || subPathExpr)
      for (const name of volumeSources(volume, kind))
        record(name, since, {
          type: 'acts',
          saw: prose`${kind} ${code(name)} has changed`,
          label: isPinned ? 'keeps its old file' : 'has the new files',
          action: prose`rewrites the files of volume ${code(volume.name)} in Pod ${code(podName)}, ${isPinned ? 'but a `subPath` mount keeps the old file' : 'without a restart'}`,
        })
    }
    for (const container of containers) {
      const status = newestContainer(cache.known(uid), container.name)
      if (status?.state !== 'running') continue
      for (const name of variableSources(container, kind))
        record(name, Math.max(since, status.createdAt), {
          type: 'keeps',
          saw: prose`${kind} ${code(name)} has changed, but environment variables are set only when a container starts`,
          label: 'keeps its old variables',
          action: prose`leaves container ${code(container.name)} of Pod ${code(podName)} running with the old values`,
        })
    }
  }
}
