import { computed, type ComputedRef } from 'vue'
import { coreResources, usePath } from '../../../shared/api/collection.ts'
import { resourcePath } from '../../../shared/api/discovery.ts'
import { identityOf, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { selectedBy } from '../facts.ts'

export interface LogSource {
  /** Changes when the container restarts. */
  readonly key: string
  readonly pod: string
  readonly container: string
  readonly path: string
  /** More lines are expected. */
  readonly live: boolean
}

interface ContainerStatus {
  readonly name: string
  readonly restartCount?: number
  readonly state?: { readonly running?: object; readonly terminated?: object }
  readonly lastState?: { readonly terminated?: object }
}

export function hasLogs(object: ApiObject): boolean {
  if (object.kind === 'Pod' || object.kind === 'CronJob') return true
  return selectedBy(object) !== undefined && (object.kind === 'Service' || 'template' in (object.spec as object))
}

/** The pod itself, or the pods of a workload or Service. */
export function usePodsOf(object: () => ApiObject): ComputedRef<readonly ApiObject[]> {
  const cluster = useCluster()
  const jobs = usePath(() =>
    object().kind === 'CronJob' ? `/apis/batch/v1/namespaces/${object().metadata.namespace}/jobs` : undefined,
  )
  const ownedBy =
    (owners: readonly ApiObject[]) =>
    (child: ApiObject): boolean =>
      owners.some((owner) => child.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
  return computed(() => {
    if (object().kind === 'Pod') return [object()]
    return cluster.pods.filter(selectedBy(object()) ?? ownedBy(jobs.items.value.filter(ownedBy([object()]))))
  })
}

/** The pod's containers that have a log to read. */
export function logSources(pod: ApiObject, previous: boolean): LogSource[] {
  const status = pod.status as Record<string, readonly ContainerStatus[] | undefined> | undefined
  const path = resourcePath(coreResources.pods, pod.metadata.namespace, pod.metadata.name, 'log')
  const query = `timestamps=true${previous ? '&previous=true' : ''}`
  return ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses']
    .flatMap((field) => status?.[field] ?? [])
    .filter(({ state, lastState }) => lastState?.terminated ?? (!previous && (state?.running ?? state?.terminated)))
    .map(({ name, restartCount, state }) => ({
      key: `${identityOf(pod)}/${name}/${restartCount}`,
      pod: pod.metadata.name,
      container: name,
      path: `${path}?container=${encodeURIComponent(name)}&${query}`,
      live: !previous && state?.running !== undefined,
    }))
}
