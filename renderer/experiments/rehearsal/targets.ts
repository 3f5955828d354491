import { computed, type ComputedRef } from 'vue'
import type { RehearsalTarget } from '../../../preload/contract/rehearsal-window.ts'
import { usePath } from '../../shared/api/collection.ts'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import { canRehearse, rehearsalTargetOf } from '../../shared/stores/rehearsal.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

export const targetKey = (target: RehearsalTarget): string =>
  [target.type, 'kind' in target ? target.kind : '', target.namespace, 'name' in target ? target.name : ''].join('/')

/** The lab's workloads, Helm releases, and namespaces with workloads. None on a real cluster. */
export function useRehearsalTargets(): ComputedRef<readonly RehearsalTarget[]> {
  const collections = ['deployments', 'statefulsets', 'daemonsets'].map((plural) =>
    usePath(() => (isOffered('rehearsal.start') ? `/apis/apps/v1/${plural}` : undefined)),
  )
  return computed(() => {
    const objects = collections.flatMap(({ items }) => items.value)
    const releases = objects.flatMap(({ metadata: { annotations = {} } }): RehearsalTarget[] => {
      const [name, namespace] = [
        annotations['meta.helm.sh/release-name'],
        annotations['meta.helm.sh/release-namespace'],
      ]
      return name && namespace ? [{ type: 'release', namespace, name }] : []
    })
    const targets: RehearsalTarget[] = [
      ...objects.flatMap((object) => rehearsalTargetOf(referenceTo(object)) ?? []),
      ...releases,
      ...objects.map(({ metadata: { namespace = '' } }) => ({ type: 'namespace' as const, namespace })),
    ]
    return [...new Map(targets.filter(canRehearse).map((target) => [targetKey(target), target])).values()]
  })
}
