import { defineController } from '../../../api/client/controller.ts'
import type { PersistentVolume } from '../../../api/generated/types.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { hasFinalizer, withFinalizer, withoutFinalizer } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'
import { code, prose } from '../../../text/marked-text.ts'

const finalizer = 'kubernetes.io/pv-protection'

/** Keeps deleted volumes while they are bound. Follows pkg/controller/volume/pvprotection. */
export const persistentVolumeProtectionController = defineController({
  name: 'persistentvolume-protection-controller',
  noun: 'persistentvolume',
  queueName: 'pvprotection',
  workers: 1,
  setUp({ because, decided, client, informers }, queue) {
    const volumes = informers.of(persistentVolumeKind)
    const concern = (volume: PersistentVolume): void => {
      if (volume.metadata.deletionTimestamp ? hasFinalizer(volume, finalizer) : !hasFinalizer(volume, finalizer))
        queue.add(volume.metadata.name)
    }
    volumes.onChange({ added: concern, updated: concern })
    return async (name) => {
      const volume = volumes.get(undefined, name)
      if (!volume) return undefined
      if (!volume.metadata.deletionTimestamp) {
        if (hasFinalizer(volume, finalizer)) return undefined
        because(name, 'PersistentVolume', () => 'a volume must not be removed before its claim')
        await client.update(persistentVolumeKind, withFinalizer(volume, finalizer))
        return undefined
      }
      if (!hasFinalizer(volume, finalizer)) return undefined
      const claim = volume.spec?.claimRef
      if (volume.status?.phase === 'Bound')
        return void decided(name, {
          type: 'waits',
          object: objectKeyOf('PersistentVolume', volume),
          saw: prose`the deleted volume ${code(name)} is still bound to claim ${code(claim?.name)}`,
          action: 'keeps the volume Terminating until the claim is gone',
          awaits: [`PersistentVolumeClaim/${claim?.namespace}/${claim?.name}`],
        })
      because(name, 'PersistentVolume', () => `the deleted volume is ${volume.status?.phase}, not Bound`)
      try {
        await client.update(persistentVolumeKind, withoutFinalizer(volume, finalizer))
      } catch (error) {
        if (!isNotFound(error)) throw error
      }
      return undefined
    }
  },
})
