/** Warnings about deprecated and removed volume types. */
import type { PersistentVolumeClaimSpec, Volume } from '../../../generated/types.ts'
import type { FieldPath } from '../../../machinery/field-error.ts'
import { fractionWarning } from '../container/container-warnings.ts'

/** `spelled` is set where upstream's message names the source differently. */
const deprecatedSources: readonly {
  readonly source: keyof Volume
  readonly warning: string
  readonly spelled?: string
}[] = [
  { source: 'photonPersistentDisk', warning: 'deprecated in v1.11, non-functional in v1.16+' },
  { source: 'gitRepo', warning: 'deprecated in v1.11, and disabled by default in v1.33+' },
  { source: 'scaleIO', warning: 'deprecated in v1.16, non-functional in v1.22+' },
  { source: 'flocker', warning: 'deprecated in v1.22, non-functional in v1.25+' },
  { source: 'storageos', warning: 'deprecated in v1.22, non-functional in v1.25+', spelled: 'storageOS' },
  { source: 'quobyte', warning: 'deprecated in v1.22, non-functional in v1.25+' },
  { source: 'glusterfs', warning: 'deprecated in v1.25, non-functional in v1.26+' },
  { source: 'cephfs', warning: 'deprecated in v1.28, non-functional in v1.31+' },
  { source: 'rbd', warning: 'deprecated in v1.28, non-functional in v1.31+' },
]

export function volumeWarnings(volumes: readonly Volume[] | undefined, at: FieldPath): string[] {
  return (volumes ?? []).flatMap((volume, index) => [
    ...deprecatedSources.flatMap(({ source, warning, spelled }) =>
      volume[source] ? [`${String(at.index(index).child(spelled ?? source))}: ${warning}`] : [],
    ),
    ...claimSizeWarnings(
      volume.ephemeral?.volumeClaimTemplate?.spec,
      at.index(index).child('ephemeral', 'volumeClaimTemplate', 'spec'),
    ),
  ])
}

/** Warns about storage sizes with fractional bytes. */
export function claimSizeWarnings(claim: PersistentVolumeClaimSpec | undefined, at: FieldPath): string[] {
  return (['requests', 'limits'] as const).flatMap((list) =>
    fractionWarning(claim?.resources?.[list], 'storage', at.child('resources', list)),
  )
}
