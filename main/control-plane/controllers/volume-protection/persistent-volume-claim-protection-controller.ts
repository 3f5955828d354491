import { defineController } from '../../../api/client/controller.ts'
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/types.ts'
import { protectsClaim } from '../../../api/kinds/core/volume/claim-protection.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { hasFinalizer, keyOf, splitKey, withFinalizer, withoutFinalizer } from '../../../api/machinery/object.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { claimKeysOf, indexByClaim, mounts, podsOfClaim } from '../framework/claims-of-pods.ts'
import { isEnabled } from '../../../api/machinery/feature-gates/gates.ts'
import { runningRelease } from '../../../api/machinery/kubernetes-version.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { withUnusedCondition } from './unused-condition.ts'
import { counted, namesOf } from '../../../api/client/loop/wording.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'

const finalizer = 'kubernetes.io/pvc-protection'

/** Keeps deleted claims while pods use them, and marks unused ones. Follows pkg/controller/volume/pvcprotection. */
export const persistentVolumeClaimProtectionController = defineController({
  name: 'persistentvolumeclaim-protection-controller',
  noun: 'persistentvolumeclaim',
  queueName: 'pvcprotection',
  workers: 1,
  setUp({ because, decided, process, client, informers }, queue) {
    const tracksUse = isEnabled('PersistentVolumeClaimUnusedSinceTime', runningRelease(process))
    const claims = informers.of(persistentVolumeClaimKind)
    const pods = informers.of(podKind)
    indexByClaim(pods)
    const concern = (claim: PersistentVolumeClaim): void => {
      if (
        claim.metadata.deletionTimestamp ? hasFinalizer(claim, finalizer) : tracksUse || !hasFinalizer(claim, finalizer)
      )
        queue.add(keyOf(claim))
    }
    const freed = (pod: Pod): void => {
      for (const key of claimKeysOf(pod)) queue.add(key)
    }
    // A scheduled pod that has not terminated cannot have released a claim.
    const mayHaveFreed = (pod: Pod): void => {
      if (tracksUse || !pod.spec?.nodeName || isPodTerminal(pod)) freed(pod)
    }
    claims.onChange({ added: concern, updated: concern })
    pods.onChange({ added: mayHaveFreed, updated: mayHaveFreed, deleted: freed })
    const uses = (pod: Pod, claim: PersistentVolumeClaim): boolean => mounts(pod, claim) && protectsClaim(pod, claim)
    return async (key) => {
      const { namespace, name } = splitKey(key)
      const claim = claims.get(namespace, name)
      if (!claim) return undefined
      if (!claim.metadata.deletionTimestamp) {
        if (!hasFinalizer(claim, finalizer)) {
          because(key, 'PersistentVolumeClaim', () => 'a claim must not be removed while pods use it')
          await client.update(persistentVolumeClaimKind, withFinalizer(claim, finalizer))
        } else if (tracksUse) {
          because(
            key,
            'PersistentVolumeClaim',
            () =>
              prose`claim ${code(name)} is used by ${counted(podsOfClaim(pods, key).filter((pod) => !isPodTerminal(pod)).length, 'unfinished pod')}`,
          )
          const marked = withUnusedCondition(claim, podsOfClaim(pods, key), process.clock.now())
          if (marked) await client.update(persistentVolumeClaimKind, marked, { subresource: 'status' })
        }
        return undefined
      }
      if (!hasFinalizer(claim, finalizer)) return undefined
      const users = podsOfClaim(pods, key).filter((pod) => uses(pod, claim))
      if (users.length > 0)
        return void decided(key, {
          type: 'waits',
          object: objectKeyOf('PersistentVolumeClaim', claim),
          saw: prose`the deleted claim ${code(name)} is still used by Pod ${namesOf(users)}`,
          action: 'keeps the claim Terminating until no pod uses it',
          awaits: users.map((pod) => objectKeyOf('Pod', pod)),
        })
      // Check with the API server, because the cache may be stale and removing the finalizer is irreversible.
      const live = await client.list(podKind, { namespace })
      if (live.items.some((pod) => uses(pod, claim))) return undefined
      because(key, 'PersistentVolumeClaim', () => 'no pod uses the deleted claim')
      try {
        await client.update(persistentVolumeClaimKind, withoutFinalizer(claim, finalizer))
      } catch (error) {
        if (!isNotFound(error)) throw error
      }
      return undefined
    }
  },
})
