import type { Caller, CallFailure, FailingCall, PodName } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { Context } from '../diagnosis.ts'
import { settingWith } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { trafficClientName } from '../../../../preload/contract/traffic.ts'

/** A failing call, with what each explanation of it needs. */
export interface Call<F extends CallFailure = CallFailure> extends FailingCall<F> {
  readonly context: Context
  readonly snapshot: Snapshot
  /** Undefined if the caller is a component or a person. */
  readonly pod: Stored<'Pod'> | undefined
  /** The caller, as a sentence names it. */
  readonly who: string
}

export interface PodCall<F extends CallFailure = CallFailure> extends Call<F> {
  readonly pod: Stored<'Pod'>
}

export const podNamed = (snapshot: Snapshot, pod: PodName | undefined): Stored<'Pod'> | undefined =>
  pod && snapshot.get('Pod', pod.name, pod.namespace)

/** A client of live traffic has no Pod object, so it gets a stand-in without containers. */
export function callingPod(caller: Caller, snapshot: Snapshot): Stored<'Pod'> | undefined {
  if (caller.type !== 'traffic') return caller.type === 'pod' ? podNamed(snapshot, caller.pod) : undefined
  const { client, target, node, address } = caller
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: trafficClientName, namespace: (client ?? target).namespace, labels: { ...client?.labels } },
    // To a NetworkPolicy, a client outside the cluster is only an address, as is a pod on the host's network.
    spec: { containers: [], nodeName: node, hostNetwork: !client },
    status: { podIP: address },
  }
}

/** Where the caller has one of these values from. */
export function callerSetting({ pod, caller, snapshot }: Call, ...words: (string | number)[]): Suspect | undefined {
  return pod && settingWith(pod, words, snapshot, caller.type === 'pod' ? caller.container : undefined)
}
