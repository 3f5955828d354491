import { defineController } from '../../../api/client/controller.ts'
import type { ObjectMeta, PersistentVolumeClaim, Pod, Volume } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { controllerReference, isControlledBy, keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isAlreadyExists } from '../../../api/machinery/status-error.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { claimNameOf, indexByClaim, podsOfClaim } from '../framework/claims-of-pods.ts'
import { code, prose } from '../../../text/marked-text.ts'

/**
 * Creates the claims of generic ephemeral volumes, each owned by its pod so that it is deleted with it. Follows
 * pkg/controller/volume/ephemeral.
 */
export const ephemeralVolumeController = defineController({
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  noun: 'pod',
  queueName: 'ephemeral_volume',
  workers: 10,
  setUp({ because, client, informers, events, metrics }, queue) {
    const help = 'Number of PersistentVolumeClaim creation requests'
    const creations = metrics.counter('ephemeral_volume_controller_create_total', 'ALPHA', help, false)
    const failures = metrics.counter('ephemeral_volume_controller_create_failures_total', 'ALPHA', help, false)
    const pods = informers.of(podKind)
    const claims = informers.of(persistentVolumeClaimKind)
    indexByClaim(pods)
    const add = (pod: Pod): void => {
      if (!pod.metadata.deletionTimestamp && pod.spec?.volumes?.some(({ ephemeral }) => ephemeral))
        queue.add(keyOf(pod))
    }
    pods.onChange({ added: add })
    claims.onChange({ deleted: (claim) => podsOfClaim(pods, keyOf(claim)).forEach(add) })
    const create = async (claim: PersistentVolumeClaim): Promise<void> => {
      creations.add()
      try {
        await client.create(persistentVolumeClaimKind, claim)
      } catch (error) {
        failures.add()
        throw error
      }
    }
    return async (key) => {
      const { namespace, name } = splitKey(key)
      const pod = pods.get(namespace, name)
      if (!pod || pod.metadata.deletionTimestamp) return undefined
      for (const volume of pod.spec?.volumes ?? []) {
        if (!volume.ephemeral) continue
        try {
          const claim = claimOf(pod, volume)
          const present = claims.get(namespace, claim.metadata.name)
          if (!present)
            because(
              key,
              'PersistentVolumeClaim',
              () => prose`Pod ${code(name)} has the ephemeral volume ${code(volume.name)}`,
            )
          if (!present) await create(claim)
          else if (!isControlledBy(present, pod))
            throw new Error(`PVC ${keyOf(present)} was not created for pod ${key} (pod is not owner)`)
        } catch (error) {
          // The claim was just created; its owner is checked once it reaches the cache.
          if (!isAlreadyExists(error))
            events.event(pod, 'Warning', 'FailedBinding', `ephemeral volume ${volume.name}: ${errorMessage(error)}`)
          throw error
        }
      }
      return undefined
    }
  },
})

function claimOf(pod: Pod, volume: Volume): PersistentVolumeClaim {
  const { metadata, spec } = volume.ephemeral!.volumeClaimTemplate!
  const { labels, annotations } = (metadata ?? {}) as Partial<ObjectMeta>
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      name: claimNameOf(pod, volume)!,
      namespace: pod.metadata.namespace!,
      ownerReferences: [controllerReference(pod)],
      ...(labels ? { labels } : {}),
      ...(annotations ? { annotations } : {}),
    },
    spec,
  }
}
