import {
  trafficKinds,
  type TrafficRequest,
  type TrafficRun,
  type TrafficTarget,
} from '../../../preload/contract/traffic.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useTraffic } from './store.ts'

export const targetGroups = { Service: '', Ingress: 'networking.k8s.io', HTTPRoute: 'gateway.networking.k8s.io' }

/** Undefined for an object that cannot be sent traffic. */
export function targetOf({ group, kind, namespace, name }: ObjectReference): TrafficTarget | undefined {
  const known = trafficKinds.find((each) => each === kind && targetGroups[each] === group)
  return known && { kind: known, namespace, name }
}

export function referenceOf(target: TrafficTarget): ObjectReference {
  return { group: targetGroups[target.kind], ...target }
}

export function openTrafficDialog(draft: Partial<TrafficRequest>): void {
  useTraffic().draft = draft
  overlay.value = 'traffic'
}

/** Starts a run, and shows its results. */
export async function startTraffic(request: TrafficRequest): Promise<void> {
  const traffic = useTraffic()
  const { id } = await call('traffic.start', request)
  traffic.requests.set(id, request)
  traffic.chosenId = id
  traffic.show()
}

export const defaultRate = 10

export function sendTraffic(target: TrafficTarget): void {
  startTraffic({ target, rate: defaultRate }).catch((error: unknown) =>
    useToasts().failure('No traffic was sent', error),
  )
}

export function stopTraffic({ id }: TrafficRun): void {
  call('traffic.stop', { id }).catch((error: unknown) => useToasts().failure('The traffic did not stop', error))
}
