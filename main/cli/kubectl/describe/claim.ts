import type { PersistentVolumeClaim } from '../../../api/generated/types.ts'
import { canonicalQuantity } from '../../../api/machinery/quantity.ts'
import { nested, type Description } from './description.ts'
import { describeAnnotations, describeLabels } from './labels.ts'

/**
 * Writes the fields that PersistentVolumeClaims and claim templates share. A template's lines are indented by `level`.
 */
export function describeClaim(
  out: Description,
  claim: Pick<PersistentVolumeClaim, 'spec' | 'status'> & {
    readonly metadata?: Partial<PersistentVolumeClaim['metadata']>
  },
  level = 0,
  head?: () => void,
): void {
  const { metadata = {}, spec, status } = claim
  out.write(level, `StorageClass:\t${storageClassOf(claim)}\n`)
  head?.()
  out.write(level, `Volume:\t${spec?.volumeName ?? ''}\n`)
  describeLabels(nested(out, level), 'Labels', metadata.labels)
  describeAnnotations(nested(out, level), 'Annotations', metadata.annotations)
  if (head) out.write(level, `Finalizers:\t[${(metadata.finalizers ?? []).join(' ')}]\n`)
  const bound = Boolean(spec?.volumeName)
  out.write(level, `Capacity:\t${bound ? canonicalQuantity(status?.capacity?.['storage'] ?? '0') : ''}\n`)
  out.write(level, `Access Modes:\t${bound ? accessModesText(status?.accessModes) : ''}\n`)
  if (spec?.volumeMode) out.write(level, `VolumeMode:\t${spec.volumeMode}\n`)
  if (!spec?.dataSource) return
  out.write(level, 'DataSource:\n')
  if (spec.dataSource.apiGroup) out.write(level + 1, `APIGroup:\t${spec.dataSource.apiGroup}\n`)
  out.write(level + 1, `Kind:\t${spec.dataSource.kind}\n`)
  out.write(level + 1, `Name:\t${spec.dataSource.name}\n`)
}

export function storageClassOf({
  metadata,
  spec,
}: {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> }
  readonly spec?: { readonly storageClassName?: string }
}): string {
  return metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName ?? ''
}

/** Abbreviates access modes, as in `RWO,ROX`: each mode once, in upstream's order. */
export function accessModesText(modes: readonly string[] | undefined): string {
  const short: Readonly<Record<string, string>> = {
    ReadWriteOnce: 'RWO',
    ReadOnlyMany: 'ROX',
    ReadWriteMany: 'RWX',
    ReadWriteOncePod: 'RWOP',
  }
  return Object.keys(short)
    .filter((mode) => modes?.includes(mode))
    .map((mode) => short[mode])
    .join(',')
}
