import type { PersistentVolumeClaim, StorageClass } from '../../../api/generated/types.ts'
import { newestDefault } from '../../../api/kinds/newest-default.ts'
import { isDefaultClass } from '../../../api/kinds/storage/storage-class.ts'
import { targetsResource } from './admission.ts'
import type { AdmissionPlugin } from './admission.ts'

const oldClassAnnotation = 'volume.beta.kubernetes.io/storage-class'

/**
 * Sets the default StorageClass on claims without one. If there are several defaults, the newest wins. Follows
 * upstream's DefaultStorageClass.
 */
export function defaultStorageClass(classes: () => readonly StorageClass[]): AdmissionPlugin {
  return {
    name: 'DefaultStorageClass',
    handles: (attributes) =>
      targetsResource(attributes, '', 'persistentvolumeclaims') && attributes.operation === 'CREATE',
    admit({ object }) {
      const claim = object as PersistentVolumeClaim
      if (claim.metadata.annotations?.[oldClassAnnotation] !== undefined || claim.spec?.storageClassName !== undefined)
        return
      const name = newestDefault(classes().filter(isDefaultClass))
      if (name !== undefined) claim.spec = { ...claim.spec, storageClassName: name }
    },
  }
}
