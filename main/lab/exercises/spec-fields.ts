import { addonLabel } from '../../api/machinery/addon-label.ts'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import { catalogue } from '../../addons/table.ts'

interface Size {
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly podsMax: number
}

const sizeFields = ({ cpuMillis, memoryBytes, podsMax }: Size): object => ({
  cpu: Math.ceil(cpuMillis / 1_000),
  memoryGiB: Math.ceil(memoryBytes / 1024 ** 3),
  pods: podsMax,
})

/** The fields of a spec file that give the same machines. The seed stays behind, because keys can follow from it. */
export function specFields(spec: ClusterSpec): Record<string, unknown> {
  const { kubernetesVersion, machines, podCidr, cloud, images, rateLimits } = spec
  return {
    kubernetesVersion,
    controlPlanes: 0,
    machines: machines.map(({ name, role, containerRuntime, labels, ...size }) => ({
      ...{ name, role, ...sizeFields(size) },
      ...{ containerRuntime, labels },
    })),
    ipFamily: podCidr.includes(',') ? 'dual' : undefined,
    cloud: cloud && {
      ...cloud,
      nodeGroups: cloud.nodeGroups.map(({ name, min, max, labels, ...size }) => ({
        name,
        min,
        max,
        labels,
        ...sizeFields(size),
      })),
    },
    images: images?.map(({ versions, standIn: _standIn, ...image }) => ({
      ...image,
      tags: versions && Object.keys(versions),
    })),
    rateLimits,
  }
}

/** Disabling an add-on leaves some of its objects, but no workload. */
export function enabledAddons({ objects }: LabCapture): string[] {
  const workloads = objects.filter(({ kind }) => kind === 'Deployment' || kind === 'DaemonSet')
  return [...catalogue.keys()].filter((name) =>
    workloads.some(({ metadata }) => metadata.labels?.[addonLabel] === name),
  )
}
