/** Keeps what a placeholder does out of the findings, since it says nothing about the application. */
import type { FailingCall } from '../../preload/contract/evidence.ts'
import type { PlaceholderContainer } from '../../preload/contract/images.ts'
import { groupBy } from '../objects/group-by.ts'
import { perObject } from '../objects/memo.ts'
import type { Snapshot, Stored } from './snapshot.ts'

const byPod = perObject((all: readonly PlaceholderContainer[]) =>
  groupBy(all, ({ namespace, pod }) => [`${namespace}/${pod}`]),
)

/** Whether one of a pod's containers is a placeholder. Init containers do not count. */
export function runsPlaceholder(
  { metadata, spec }: Stored<'Pod'>,
  snapshot: Snapshot,
  containers = spec?.containers ?? [],
): boolean {
  const all = snapshot.sources.lab()?.placeholders
  const own = all?.length ? byPod(all).get(`${metadata.namespace}/${metadata.name}`) : undefined
  return own?.some(({ container }) => containers.some(({ name }) => name === container)) ?? false
}

/** A port that no container declares is taken to be the first one's. */
export function isPlaceholderPort(pod: Stored<'Pod'>, port: number, snapshot: Snapshot): boolean {
  const containers = pod.spec?.containers ?? []
  const declaring = containers.filter(({ ports }) => ports?.some(({ containerPort }) => containerPort === port))
  return runsPlaceholder(pod, snapshot, declaring.length > 0 ? declaring : containers.slice(0, 1))
}

/** Undefined if a placeholder failed the call. One that stopped on its way to a placeholder had the right port. */
export function withoutPlaceholder(call: FailingCall, snapshot: Snapshot): FailingCall | undefined {
  const { failure, caller } = call
  if (caller.type === 'client' || !('destination' in failure) || !failure.target) return call
  const { target, destination, protocol } = failure
  const behind = failure.type === 'http' && failure.proxied?.outcome === 'forwarded' && failure.proxied.backend
  const backend = behind && snapshot.get('Pod', behind.name, behind.namespace)
  if (backend && runsPlaceholder(backend, snapshot) && 'outcome' in failure && failure.outcome !== 'no-answer')
    return undefined
  const pod = snapshot.get('Pod', target.name, target.namespace)
  if (!pod || !isPlaceholderPort(pod, destination.port, snapshot)) return call
  if (failure.type === 'http' || failure.obstacle.type === 'no-listener') return undefined
  return { ...call, failure: { ...failure, listening: [{ ...destination, protocol }] } }
}
