import { inspect } from 'node:util'
import type { Bridge } from '../../preload/contract/bridge.ts'
import type { MachineryView } from '../../preload/contract/observe.ts'
import type { TestFaults } from './library-types.d.ts'

const latencyMsMax = 600_000

/** `settle` resolves once the lab has applied the inputs that it was given. */
export function testFaults(bridge: () => Bridge, hasCloud: boolean, settle: () => Promise<void>): TestFaults {
  const inject = async (...calls: Promise<unknown>[]): Promise<void> => {
    await Promise.all(calls)
    await settle()
  }
  const machinery = (): Promise<MachineryView> => {
    let stop: (() => void) | undefined
    return new Promise<MachineryView>((resolve, reject) => {
      stop = bridge().listen('observe.machinery', null, resolve, reject)
    }).finally(() => stop?.())
  }
  const link = async (call: 'faults.partition' | 'faults.heal', a: string, from?: string | readonly string[]) => {
    const names = (await machinery()).machines.map(({ name }) => name)
    const others = from === undefined ? names : [from].flat()
    // Checked first, so that a wrong name changes nothing.
    const unknown = [a, ...others].find((name) => !names.includes(name))
    if (unknown !== undefined || a === undefined) throw new Error(`there is no machine ${unknown}`)
    await inject(...others.filter((b) => b !== a).map((b) => bridge().call(call, { a, b })))
  }
  const faults: TestFaults = {
    async machines() {
      const { machines, partitions } = await machinery()
      return machines.map(({ name, poweredOn, processes }) => ({
        name,
        poweredOn,
        processes: processes.map((process) => process.name),
        partitionedFrom: partitions.flatMap(([a, b]) => (a === name ? [b] : b === name ? [a] : [])),
      }))
    },
    powerOff: async (machine) => inject(bridge().call('faults.powerOff', { machine })),
    powerOn: async (machine) => inject(bridge().call('faults.powerOn', { machine })),
    partition: (machine, from) => link('faults.partition', machine, from),
    heal: (machine, from) => link('faults.heal', machine, from),
    kill: async (machine, process) => inject(bridge().call('faults.kill', { processId: `${process}@${machine}` })),
    freeze: async (machine, process) => inject(bridge().call('faults.freeze', { processId: `${process}@${machine}` })),
    thaw: async (machine, process) => inject(bridge().call('faults.thaw', { processId: `${process}@${machine}` })),
    terminateInstance: async (instance) => inject(bridge().call('faults.terminateInstance', { instance })),
    async degradeCloudApi({ latencyMs = 0, errorRate = 0 }) {
      for (const [name, value, max] of [
        ['latencyMs', latencyMs, latencyMsMax],
        ['errorRate', errorRate, 1],
      ] as const)
        if (typeof value !== 'number' || !(value >= 0 && value <= max))
          throw new RangeError(`${name} must be a number from 0 to ${max}, not ${inspect(value)}`)
      await inject(bridge().call('faults.cloudTrouble', { latencyMs, errorRate }))
    },
    restoreCloudApi: () => faults.degradeCloudApi({}),
    async healAll() {
      const { machines, partitions } = await machinery()
      await inject(
        ...partitions.map(([a, b]) => bridge().call('faults.heal', { a, b })),
        ...machines.filter(({ poweredOn }) => !poweredOn).map(({ name }) => faults.powerOn(name)),
        ...machines.flatMap(({ name, processes }) =>
          processes.filter(({ frozen }) => frozen).map((process) => faults.thaw(name, process.name)),
        ),
        ...(hasCloud ? [faults.restoreCloudApi()] : []),
      )
    },
  }
  return faults
}
