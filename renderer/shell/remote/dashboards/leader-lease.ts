import { computed, type ComputedRef } from 'vue'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { usePath, type CollectionView } from '../../../shared/api/collection.ts'
import { useTime } from '../../../shared/stores/time.ts'
import type { Stored } from '../../../../main/explain/diagnosis/snapshot.ts'

interface Leader {
  readonly lease: Stored<'Lease'>
  readonly state: 'held' | 'expired' | 'released' | 'unknown'
  readonly mark: HealthMark
}

export function useLeaderLease(name: string): {
  readonly leases: CollectionView
  readonly leader: ComputedRef<Leader | undefined>
} {
  const time = useTime()
  const leases = usePath(() => '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases')
  const leader = computed((): Leader | undefined => {
    const lease = leases.items.value.find(({ metadata }) => metadata.name === name) as Stored<'Lease'> | undefined
    if (!lease) return undefined
    if (leases.state.value !== 'live') return { lease, state: 'unknown', mark: 'unknown' }
    const { holderIdentity, renewTime, leaseDurationSeconds = 0 } = lease.spec ?? {}
    if (!holderIdentity) return { lease, state: 'released', mark: 'failed' }
    const isHeld = Date.parse(renewTime ?? '') + leaseDurationSeconds * 1_000 >= time.now
    return isHeld ? { lease, state: 'held', mark: 'running' } : { lease, state: 'expired', mark: 'failed' }
  })
  return { leases, leader }
}
