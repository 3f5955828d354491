/** Access modes of PersistentVolumes and PersistentVolumeClaims. */
import { fieldForbidden, fieldNotSupported } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'

const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod']
const shortForms = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
] as const

/** `RWO,RWX`: deduplicated and in a fixed order. */
export function accessModesText(modes: readonly string[] | undefined): string {
  return shortForms
    .filter(([mode]) => modes?.includes(mode))
    .map(([, short]) => short)
    .join(',')
}

/** Modes must be known, and ReadWriteOncePod cannot be combined with others. */
export function accessModeErrors(modes: readonly string[] | undefined, at: FieldPath): FieldError[] {
  const errors = (modes ?? [])
    .filter((mode) => !accessModes.includes(mode))
    .map((mode) => fieldNotSupported(at, mode, accessModes))
  const others = (modes ?? []).some((mode) => mode !== 'ReadWriteOncePod' && accessModes.includes(mode))
  if (others && modes?.includes('ReadWriteOncePod'))
    errors.push(fieldForbidden(at, 'may not use ReadWriteOncePod with other access modes'))
  return errors
}

export const volumeModes = ['Block', 'Filesystem']

/** The deprecated annotation that predates storageClassName. */
export const betaStorageClassAnnotation = 'volume.beta.kubernetes.io/storage-class'

/** The storage class name. The beta annotation takes precedence over `storageClassName`. */
export function storageClassOf(object: {
  readonly metadata: { readonly annotations?: Readonly<Record<string, string>> }
  readonly spec?: { readonly storageClassName?: string }
}): string {
  return object.metadata.annotations?.[betaStorageClassAnnotation] ?? object.spec?.storageClassName ?? ''
}

export function storageClassAnnotationWarnings(annotations: Readonly<Record<string, string>> | undefined): string[] {
  if (annotations?.[betaStorageClassAnnotation] === undefined) return []
  return [
    `metadata.annotations[${betaStorageClassAnnotation}]: deprecated since v1.8; use "storageClassName" attribute instead`,
  ]
}
