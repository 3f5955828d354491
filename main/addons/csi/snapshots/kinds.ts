import { defineKind } from '../../../api/kinds/kind.ts'
import { statusSubresource } from '../../../api/kinds/spec-and-status.ts'
import { isDns1123Subdomain } from '../../../api/machinery/names.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'

/** Client-side types of the snapshot custom resources. The API server knows them from their CRDs. */

const group = 'snapshot.storage.k8s.io'

interface SnapshotError {
  readonly message: string
  readonly time: string
}

export interface VolumeSnapshotClass extends KubeObject {
  readonly driver: string
  readonly parameters?: Readonly<Record<string, string>>
  readonly deletionPolicy: 'Delete' | 'Retain'
}

export interface VolumeSnapshot extends KubeObject {
  readonly spec: {
    readonly source: { readonly persistentVolumeClaimName?: string; readonly volumeSnapshotContentName?: string }
    readonly volumeSnapshotClassName?: string
  }
  readonly status?: {
    readonly boundVolumeSnapshotContentName?: string
    readonly creationTime?: string
    readonly readyToUse?: boolean
    readonly restoreSize?: string
    readonly error?: SnapshotError
  }
}

export interface VolumeSnapshotContent extends KubeObject {
  readonly spec: {
    readonly driver: string
    readonly deletionPolicy: 'Delete' | 'Retain'
    readonly source: { readonly volumeHandle?: string; readonly snapshotHandle?: string }
    readonly sourceVolumeMode?: string
    readonly volumeSnapshotClassName?: string
    readonly volumeSnapshotRef: {
      readonly apiVersion?: string
      readonly kind?: string
      readonly name: string
      readonly namespace: string
      readonly uid?: string
      readonly resourceVersion?: string
    }
  }
  readonly status?: {
    readonly snapshotHandle?: string
    /** Nanoseconds since the epoch. */
    readonly creationTime?: number
    readonly readyToUse?: boolean
    readonly restoreSize?: number
    readonly error?: SnapshotError
  }
}

export const volumeSnapshotClassKind = defineKind<VolumeSnapshotClass>({
  group,
  version: 'v1',
  kind: 'VolumeSnapshotClass',
  plural: 'volumesnapshotclasses',
  namespaced: false,
  schema: '',
  strategy: { validateName: isDns1123Subdomain },
})
export const volumeSnapshotKind = defineKind<VolumeSnapshot>({
  group,
  version: 'v1',
  kind: 'VolumeSnapshot',
  plural: 'volumesnapshots',
  namespaced: true,
  schema: '',
  strategy: { validateName: isDns1123Subdomain },
  subresources: [statusSubresource()],
})
export const volumeSnapshotContentKind = defineKind<VolumeSnapshotContent>({
  group,
  version: 'v1',
  kind: 'VolumeSnapshotContent',
  plural: 'volumesnapshotcontents',
  namespaced: false,
  schema: '',
  strategy: { validateName: isDns1123Subdomain },
  subresources: [statusSubresource()],
})

export const defaultSnapshotClassAnnotation = 'snapshot.storage.kubernetes.io/is-default-class'
/** Set on a VolumeSnapshotContent whose VolumeSnapshot is being deleted, which lets the driver delete it. */
export const beingDeletedAnnotation = 'snapshot.storage.kubernetes.io/volumesnapshot-being-deleted'
export const contentFinalizer = 'snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection'
