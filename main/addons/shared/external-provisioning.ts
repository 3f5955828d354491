import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../api/generated/types.ts'

/** Conventions of the external provisioner library (sig-storage-lib-external-provisioner). */

export const provisionedByAnnotation = 'pv.kubernetes.io/provisioned-by'
export const selectedNodeAnnotation = 'volume.kubernetes.io/selected-node'
const storageProvisionerAnnotations = [
  'volume.kubernetes.io/storage-provisioner',
  'volume.beta.kubernetes.io/storage-provisioner',
]

export function volumeNameOf(claim: PersistentVolumeClaim): string {
  return `pvc-${claim.metadata.uid}`
}

/**
 * Whether the provisioner should provision the claim now: the binder has named it and, with WaitForFirstConsumer, the
 * scheduler has selected a node.
 */
export function shouldProvision(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass | undefined,
  provisioner: string,
): boolean {
  if (claim.spec?.volumeName || claim.metadata.deletionTimestamp || storageClass?.provisioner !== provisioner)
    return false
  const { annotations = {} } = claim.metadata
  if (!storageProvisionerAnnotations.some((key) => annotations[key] === provisioner)) return false
  return storageClass.volumeBindingMode !== 'WaitForFirstConsumer' || Boolean(annotations[selectedNodeAnnotation])
}

/** Whether the provisioner is responsible for the volume: it provisioned it, or it is a static volume of its driver. */
export function isProvisionerOf({ metadata, spec }: PersistentVolume, provisioner: string): boolean {
  return (metadata.annotations?.[provisionedByAnnotation] ?? spec?.csi?.driver) === provisioner
}

/** Whether the volume is Released and this provisioner must delete it. */
export function isToBeDeleted(volume: PersistentVolume, provisioner: string): boolean {
  return (
    volume.status?.phase === 'Released' &&
    volume.spec?.persistentVolumeReclaimPolicy === 'Delete' &&
    isProvisionerOf(volume, provisioner)
  )
}
