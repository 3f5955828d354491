import type { RehearsalRun } from '../../../../preload/contract/rehearsal.ts'
import { standardSpec, type ClusterSpec } from '../../../cluster/spec/spec.ts'
import { withKubernetesVersion } from '../../../cluster/spec/version-spec.ts'
import { zoneLabel } from './cluster-shape.ts'

/** The start time of a run's cluster, in ms since the Unix epoch. */
export const epochOf = ({ seed }: Pick<RehearsalRun, 'seed'>): number => Date.UTC(2026, 0, 5, 9) + (seed % 3_600) * 1000

/** The spec of a run's cluster. Its name has no effect on the run. */
export function specOf({ seed, cluster, objects, from = [] }: RehearsalRun, name = 'rehearsal'): ClusterSpec {
  const spec = withKubernetesVersion(standardSpec(name, seed, cluster.nodes), cluster.kubernetesVersion)
  const machines = spec.machines.map((machine, index) =>
    machine.role === 'worker'
      ? {
          ...machine,
          cpuMillis: cluster.cpu * 1000,
          memoryBytes: cluster.memoryGiB * 1024 ** 3,
          storageBytes: 1024 ** 4,
          podsMax: 240,
          labels: { [zoneLabel]: `zone-${String.fromCharCode(97 + ((index - 1) % cluster.zones))}` },
        }
      : { ...machine, cpuMillis: 16_000, memoryBytes: 64 * 1024 ** 3 },
  )
  const needsMetrics = [...objects, ...from].some(({ kind }) => kind === 'HorizontalPodAutoscaler')
  // A run installs its own storage.
  return { ...spec, machines, omitAddons: ['local-path-provisioner', ...(needsMetrics ? [] : ['metrics-server'])] }
}
