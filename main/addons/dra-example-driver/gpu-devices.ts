import type { CounterSet, Device, DeviceAttribute, DeviceCapacity } from '../../api/generated/types.ts'
import { fnv32a } from '../../api/machinery/hash.ts'
import { formatQuantity, quantityOf, quantityValue } from '../../api/machinery/quantity.ts'
import { Random } from '../../kernel/random.ts'

/** The content of one ResourceSlice. A pool needs several if it is large, or has both shared counters and devices. */
export interface DeviceSlice {
  readonly devices?: Device[]
  readonly sharedCounters?: CounterSet[]
}

export interface GpuOptions {
  readonly nodeName: string
  readonly count: number
  /** The number of partitions of each GPU that are published as devices, in addition to the whole GPU. 0 for none. */
  readonly partitions: number
  /** Whether several claims can share a GPU's memory and compute capacity. */
  readonly shared: boolean
}

const whole = { memory: '80Gi', compute: '100' }

/** The fake GPUs that the example DRA driver publishes for a node. */
export function gpuSlices({ nodeName, count, partitions, shared }: GpuOptions): DeviceSlice[] {
  // Seed with the node's name, so that its GPUs are the same after a driver restart.
  const random = new Random(fnv32a(nodeName))
  const counters: CounterSet[] = []
  const devices: Device[] = []
  const add = (
    name: string,
    attributes: Record<string, DeviceAttribute>,
    amounts: typeof whole,
    counterSet?: string,
  ): void =>
    void devices.push({
      name,
      attributes,
      allowMultipleAllocations: shared,
      capacity: {
        memory: capacity(amounts.memory, shared && '1Gi'),
        compute: capacity(amounts.compute, shared && '1'),
      },
      ...(counterSet !== undefined && {
        consumesCounters: [
          { counterSet, counters: { memory: { value: amounts.memory }, compute: { value: amounts.compute } } },
        ],
      }),
    })
  for (let index = 0; index < count; index++) {
    const attributes = {
      index: { int: index },
      uuid: { string: `gpu-${random.uuid()}` },
      model: { string: 'LATEST-GPU-MODEL' },
      driverVersion: { version: '1.0.0' },
    }
    if (partitions === 0) {
      add(`gpu-${index}`, attributes, whole)
      continue
    }
    const counterSet = `gpu-${index}-counters`
    counters.push({
      name: counterSet,
      counters: { memory: { value: whole.memory }, compute: { value: whole.compute } },
    })
    const part = {
      memory: formatQuantity(quantityOf(Math.floor(quantityValue(whole.memory) / partitions), 'BinarySI')),
      compute: String(Math.floor(100 / partitions)),
    }
    for (let number = 0; number < partitions; number++)
      add(
        `gpu-${index}-partition-${number}`,
        { ...attributes, partition: { int: number }, partitionable: { bool: true } },
        part,
        counterSet,
      )
    add(`gpu-${index}-full`, { ...attributes, partitionable: { bool: true }, full: { bool: true } }, whole, counterSet)
  }
  return [...(counters.length > 0 ? [{ sharedCounters: counters }] : []), { devices }]
}

/** A device capacity. With `step`, claims can request shares of it in multiples of that step. */
function capacity(value: string, step: string | false): DeviceCapacity {
  return step === false
    ? { value }
    : { value, requestPolicy: { default: value, validRange: { min: step, step, max: value } } }
}
