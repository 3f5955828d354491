import type { DeviceRequestAllocationResult } from '../../api/generated/types.ts'

/** The GpuConfig (gpu.resource.example.com/v1alpha1) that a ResourceClaim or DeviceClass can set for its devices. */
interface GpuConfig {
  readonly apiVersion?: string
  readonly kind?: string
  readonly sharing?: {
    readonly strategy?: string
    readonly timeSlicingConfig?: { readonly interval?: string }
    readonly spacePartitioningConfig?: { readonly partitionCount?: number }
  }
}

/**
 * Returns the environment variables that describe a GPU to containers, in place of real hardware setup. Throws for an
 * invalid configuration.
 */
export function gpuEnvironment(
  { device, consumedCapacity }: DeviceRequestAllocationResult,
  parameters: unknown,
): string[] {
  const name = `GPU_DEVICE_${device.replace(/^gpu-/, '').replaceAll('-', '_').toUpperCase()}`
  return [
    `${name}=${device}`,
    ...sharing(parameters as GpuConfig | undefined).map((pair) => `${name}_${pair}`),
    ...['memory', 'compute'].flatMap((key) =>
      consumedCapacity?.[key] === undefined ? [] : [`${name}_${key.toUpperCase()}=${consumedCapacity[key]}`],
    ),
  ]
}

function sharing(config: GpuConfig | undefined): string[] {
  const { strategy = 'TimeSlicing', timeSlicingConfig, spacePartitioningConfig } = config?.sharing ?? {}
  if (strategy === 'TimeSlicing') {
    const { interval = 'Default' } = timeSlicingConfig ?? {}
    if (!['Default', 'Short', 'Medium', 'Long'].includes(interval))
      throw new Error(`error validating GPU config: unknown time-slice interval: ${interval}`)
    if (spacePartitioningConfig)
      throw new Error(
        "unable to get time slicing config: cannot use SpacePartitioningConfig with the 'TimeSlicing' strategy",
      )
    return [`SHARING_STRATEGY=${strategy}`, `TIMESLICE_INTERVAL=${interval}`]
  }
  if (strategy !== 'SpacePartitioning')
    throw new Error(`error validating GPU config: unknown GPU sharing strategy: ${strategy}`)
  const { partitionCount = 1 } = spacePartitioningConfig ?? {}
  if (partitionCount < 0) throw new Error(`error validating GPU config: invalid partition count: ${partitionCount}`)
  if (timeSlicingConfig)
    throw new Error(
      "unable to get space partitioning config: cannot use TimeSlicingConfig with the 'SpacePartitioning' strategy",
    )
  return [`SHARING_STRATEGY=${strategy}`, `PARTITION_COUNT=${partitionCount}`]
}
