import { computed, type ComputedRef } from 'vue'
import { usePath } from '../../shared/api/collection.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

export interface PodRevision {
  readonly age: 'old' | 'new'
  readonly number: number
}

/** The workload of a pod, and the ReplicaSet or ControllerRevision that holds its template. */
function sourceOf({ metadata }: ApiObject): { workload: string; revision: string } | undefined {
  const owner = metadata.ownerReferences?.[0]
  const hash = metadata.labels?.[owner?.kind === 'ReplicaSet' ? 'pod-template-hash' : 'controller-revision-hash']
  if (!owner || !hash) return undefined
  const name = owner.kind === 'ReplicaSet' ? owner.name.slice(0, -hash.length - 1) : owner.name
  return {
    workload: `${owner.kind} ${metadata.namespace}/${name}`,
    revision: `${metadata.namespace}/${owner.kind === 'StatefulSet' ? hash : `${name}-${hash}`}`,
  }
}

/** The revisions of each workload whose pods come from more than one. */
function mixedRevisions(pods: readonly ApiObject[]): string[][] {
  const byWorkload = new Map<string, Set<string>>()
  for (const pod of pods) {
    const source = sourceOf(pod)
    if (source)
      byWorkload.set(source.workload, (byWorkload.get(source.workload) ?? new Set<string>()).add(source.revision))
  }
  return [...byWorkload.values()].filter(({ size }) => size > 1).map((revisions) => [...revisions])
}

export type RevisionOf = (pod: ApiObject) => PodRevision | undefined

/** Tells old pods from new ones during a rollout, by the controllers' revision numbers, which a rollback also raises. */
export function useRevisions(pods: () => readonly ApiObject[]): RevisionOf {
  const mixed = computed(() => mixedRevisions(pods()))
  const sources = ['replicasets', 'controllerrevisions'].map((plural) =>
    usePath(() => (mixed.value.length > 0 ? `/apis/apps/v1/${plural}` : undefined)),
  )
  const known: ComputedRef<Record<string, PodRevision>> = computed((previous) => {
    const numbers = new Map(
      sources
        .flatMap(({ items }) => items.value)
        .map((each) => [
          `${each.metadata.namespace}/${each.metadata.name}`,
          Number(
            each.metadata.annotations?.['deployment.kubernetes.io/revision'] ??
              (each as { revision?: number }).revision,
          ),
        ]),
    )
    const next: Record<string, PodRevision> = {}
    for (const revisions of mixed.value) {
      const newest = Math.max(...revisions.map((name) => numbers.get(name) ?? NaN))
      if (Number.isNaN(newest)) continue
      for (const name of revisions)
        next[name] = { number: numbers.get(name)!, age: numbers.get(name) === newest ? 'new' : 'old' }
    }
    // An equal value would draw every node again.
    return previous && JSON.stringify(previous) === JSON.stringify(next) ? previous : next
  })
  return (pod) => known.value[sourceOf(pod)?.revision ?? '']
}
