import type { Informer } from '../../../api/client/contract.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/types.ts'
import { storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import { tally, type MetricSet } from '../../../api/machinery/metrics/metric-set.ts'
import type { Labels } from '../../../api/machinery/metrics/page.ts'

/** Volume and claim count metrics. Follows volume/persistentvolume/metrics. */
export function countVolumes(
  metrics: MetricSet,
  volumes: Informer<PersistentVolume>,
  claims: Informer<PersistentVolumeClaim>,
): void {
  const isBound = ({ status }: { readonly status?: { readonly phase?: string } }): boolean => status?.phase === 'Bound'
  const classOf = (volume: PersistentVolume): Labels => ({ storage_class: volume.spec?.storageClassName ?? '' })
  const placeOf = (claim: PersistentVolumeClaim): Labels => ({
    namespace: claim.metadata.namespace ?? '',
    storage_class: storageClassOf(claim),
    volume_attributes_class: claim.spec?.volumeAttributesClassName ?? '',
  })
  metrics.gauge('pv_collector_total_pv_count', 'ALPHA', 'All PersistentVolumes', () =>
    tally(volumes.list(), (volume) => ({
      plugin_name: pluginOf(volume),
      volume_mode: volume.spec?.volumeMode ?? 'Filesystem',
    })),
  )
  metrics.gauge('pv_collector_bound_pv_count', 'ALPHA', 'PersistentVolumes with a claim', () =>
    tally(volumes.list().filter(isBound), classOf),
  )
  metrics.gauge('pv_collector_unbound_pv_count', 'ALPHA', 'PersistentVolumes without a claim', () =>
    tally(
      volumes.list().filter((volume) => !isBound(volume)),
      classOf,
    ),
  )
  metrics.gauge('pv_collector_bound_pvc_count', 'ALPHA', 'Claims with a volume', () =>
    tally(claims.list().filter(isBound), placeOf),
  )
  metrics.gauge('pv_collector_unbound_pvc_count', 'ALPHA', 'Claims without a volume', () =>
    tally(
      claims.list().filter((claim) => !isBound(claim)),
      placeOf,
    ),
  )
}

/** The binder loads only the plugins that can delete or recycle. */
function pluginOf({ spec }: PersistentVolume): string {
  if (spec?.hostPath) return 'kubernetes.io/host-path'
  return spec?.nfs ? 'kubernetes.io/nfs' : 'N/A'
}
