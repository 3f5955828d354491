import type { Failures, Stage } from '../../../../../preload/contract/object-failure.ts'
import type { WorkerView } from '../../../../../preload/contract/topics/node.ts'
import type { ObservedCluster } from './cluster.ts'
import { podKey, type PlacedInstance } from './instances.ts'

export function workerOf(instance: PlacedInstance): WorkerView | undefined {
  const workers = instance.node.machine.process('kubelet')?.view('workers')
  return (
    workers?.find(({ pod, state }) => pod === podKey(instance) && state === 'sync') ??
    workers?.findLast(({ pod, lackingResource }) => pod === podKey(instance) && lackingResource)
  )
}

/** Why the kubelet last failed the pod at a stage. */
export function podFailure<S extends Stage>(
  { cluster }: { readonly cluster: ObservedCluster },
  instance: PlacedInstance,
  stage: S,
): Failures[S] | undefined {
  const uid = workerOf(instance)?.uid
  const found = cluster.evidence().failures.findLast((each) => each.subject === uid && each.stage === stage)
  return found?.failure as Failures[S] | undefined
}
