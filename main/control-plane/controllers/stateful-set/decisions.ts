import { namesOf } from '../../../api/client/loop/wording.ts'
import type { PersistentVolumeClaim, Pod, StatefulSet } from '../../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { statefulHoldOf, type StatefulHold } from '../../../api/workloads/stateful-set/hold.ts'
import { unavailabilityText } from '../framework/unavailability-text.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

const podKey = (pod: Pod): OwnDecision['object'] => objectKeyOf('Pod', pod)
const claimKey = (claim: PersistentVolumeClaim): OwnDecision['object'] => objectKeyOf('PersistentVolumeClaim', claim)
const claimsText = (claims: readonly PersistentVolumeClaim[]): Prose =>
  prose`${claims.length === 1 ? 'claim' : 'claims'} ${namesOf(claims)}`

/** Why a sync that creates and deletes no pod leaves work undone. `revision` is the name of the newest one. */
export function restingDecision(
  set: StatefulSet,
  pods: readonly Pod[],
  revision: string,
  now: number,
): OwnDecision | undefined {
  const hold = statefulHoldOf(set, pods, revision, now)
  if (!hold) return undefined
  if (hold.type === 'pod') return waitsForPod(set, hold)
  const object = objectKeyOf('StatefulSet', set)
  const others = hold.outdated.map(podKey)
  const action = prose`keeps ${namesOf(hold.outdated)} on the old pod template`
  return hold.type === 'on-delete'
    ? {
        type: 'waits',
        object,
        saw: 'the update strategy is OnDelete',
        action: prose`${action} until you delete the pod`,
        awaits: others,
      }
    : {
        type: 'keeps',
        object,
        saw: `the partition is ${hold.partition}, which limits the update to pods with that number or a higher one`,
        action,
        others,
      }
}

type PodHold = Extract<StatefulHold, { type: 'pod' }>

function waitsForPod(set: StatefulSet, hold: PodHold): OwnDecision {
  const { blocker, state, step, isOutdated } = hold
  const { minReadySeconds = 0 } = set.spec!
  return {
    type: 'waits',
    object: objectKeyOf('StatefulSet', set),
    saw: unavailabilityText(blocker, state, minReadySeconds),
    action: waitText(hold),
    awaits: [podKey(blocker)],
    values: { type: 'stateful-set-held', pod: blocker.metadata.name, state, minReadySeconds, step, isOutdated },
  }
}

function waitText({ blocker, state, isOutdated, step }: PodHold): Prose {
  if (isOutdated && state === 'not-ready')
    return prose`leaves ${code(blocker.metadata.name)} on its earlier template until the pod is Ready or you delete it`
  return prose`waits before it ${step.verb}s Pod ${code(step.pod)}`
}

export const reusesClaims = (set: StatefulSet, pod: Pod, claims: readonly PersistentVolumeClaim[]): OwnDecision => ({
  type: 'reuses',
  object: objectKeyOf('StatefulSet', set),
  saw: prose`${claimsText(claims)} already ${claims.length === 1 ? 'exists' : 'exist'}`,
  action: prose`gives the new Pod ${code(pod.metadata.name)} the same storage, with any data on it`,
  others: claims.map(claimKey),
})

export const keepsClaims = (
  set: StatefulSet,
  policy: 'whenScaled' | 'whenDeleted',
  claims: readonly PersistentVolumeClaim[],
): OwnDecision => ({
  type: 'keeps',
  object: objectKeyOf('StatefulSet', set),
  saw: prose`the claim retention policy of StatefulSet ${code(set.metadata.name)} is Retain (${code(policy)})`,
  action: prose`keeps ${claimsText(claims)} and the data, for a later pod of the same name`,
  others: claims.map(claimKey),
})
