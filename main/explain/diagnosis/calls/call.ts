import type { Caller, CallFailure, FailingCall, PodName } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { Context } from '../diagnosis.ts'
import { settingWith } from '../pod-settings.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { trafficClientName } from '../../../../preload/contract/traffic.ts'
import type { Prose } from '../../../text/marked-text.ts'

/** A failing call, with what each explanation of it needs. */
export interface JudgedCall<F extends CallFailure = CallFailure> extends FailingCall<F> {
  readonly context: Context
  readonly snapshot: Snapshot
  /** Undefined if the caller is a component or a person. */
  readonly pod: Stored<'Pod'> | undefined
  /** The caller, as a sentence names it. */
  readonly who: Prose
}

export interface PodCall<F extends CallFailure = CallFailure> extends JudgedCall<F> {
  readonly pod: Stored<'Pod'>
}

export const podNamed = (snapshot: Snapshot, pod: PodName | undefined): Stored<'Pod'> | undefined =>
  pod && snapshot.get('Pod', pod.name, pod.namespace)

/** A user's command makes the call, and not an application. */
export const isCommand = (caller: Caller): boolean =>
  caller.type === 'machine' || (caller.type === 'pod' && caller.isSession)

/** A client of live traffic or on a machine has no Pod object, so it gets a stand-in without containers. */
export function callingPod(caller: Caller, snapshot: Snapshot): Stored<'Pod'> | undefined {
  if (caller.type === 'pod') return podNamed(snapshot, caller.pod)
  if (caller.type === 'client') return undefined
  const client = caller.type === 'traffic' ? caller.client : undefined
  const namespace = caller.type === 'traffic' ? (client ?? caller.target).namespace : 'default'
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: trafficClientName, namespace, labels: { ...client?.labels } },
    // To a NetworkPolicy, a client outside the cluster is only an address, as is a pod on the host's network.
    spec: { containers: [], nodeName: caller.node, hostNetwork: !client },
    status: { podIP: caller.address },
  }
}

/** Where the caller has one of these values from. */
export function callerSetting(
  { pod, caller, snapshot }: JudgedCall,
  ...words: (string | number)[]
): Suspect | undefined {
  return pod && settingWith(pod, words, snapshot, caller.type === 'pod' ? caller.container : undefined)
}
