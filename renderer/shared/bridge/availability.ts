import { shallowRef } from 'vue'
import { hasCapability, isServedOnRealCluster, type RemoteState } from '../../../preload/contract/remote.ts'
import type { CallName, StreamName } from '../../../preload/contract/services.ts'
import { isPast } from './past.ts'

type Service = CallName | StreamName

/** Calls that act on the running cluster, which the user does not see while the window shows the past. */
export const changingCalls =
  /^(faults\.|debugger\.(hold|release|step|delayWatch)|traffic\.(start|change|stop|remove)|addons\.(?!list)|images\.setPlaceholder|forward\.start|packet\.trace)/

/** Services that describe the running cluster, and that the timeline does not record. Lists follow it by themselves. */
const presentOnly: ReadonlySet<Service> = new Set<Service>([
  'api.request',
  'api.stream',
  'debugger.tryPods',
  'etcd.history',
  'exercise.markStart',
  'fix.bisect',
  'fix.try',
  'observe.calls',
  'observe.callStory',
  'observe.countdowns',
  'observe.evidence',
  'observe.files',
  'observe.instance',
  'observe.journal',
  'observe.messages',
  'observe.nodeRules',
  'observe.path',
  'observe.pod',
  'observe.request',
  'observe.service',
  'observe.summary',
  'observe.topic',
  'observe.use',
  'observe.writes',
  'picture.keepLook',
  'routing.state',
  'routing.test',
])

const realCluster = shallowRef<RemoteState>()

/** Called by the lab store. */
export function setRealCluster(remote: RemoteState | undefined): void {
  realCluster.value = remote
}

/** Whether the shown cluster has the service at all. Ask it for a tab or a section, which stays in the past. */
export function isOffered(service: Service): boolean {
  return !realCluster.value || isServedOnRealCluster(service)
}

export function whyUnavailable(service: Service): 'real-cluster' | 'past' | undefined {
  if (!isOffered(service)) return 'real-cluster'
  return (presentOnly.has(service) || changingCalls.test(service)) && isPast.value ? 'past' : undefined
}

/** Whether the service answers for the shown cluster and moment. Ask it for a control that uses the service. */
export function isAvailable(service: Service): boolean {
  return whyUnavailable(service) === undefined
}

/** Whether the shown objects can be changed through the API. */
export function mayWrite(): boolean {
  return !isPast.value && hasCapability(realCluster.value, 'write')
}
