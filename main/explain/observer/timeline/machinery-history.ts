import type { MachineryView } from '../../../../preload/contract/observe.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { VersionStore, type Retention } from '../../objects/version-store.ts'

/** Past power states, processes and partitions. Stored as JSON, so that an unchanged value adds no version. */
export class MachineryHistory {
  readonly versions: VersionStore<string>
  readonly #network: Network
  readonly #machines: ReadonlyMap<string, Machine>
  readonly #dirty = new Set<string>()

  constructor(network: Network, machines: ReadonlyMap<string, Machine>, retention: Retention) {
    this.#network = network
    this.#machines = machines
    this.versions = new VersionStore(retention)
  }

  watch(machine: Machine): void {
    machine.onEvent(({ type }) => {
      if (type !== 'changed') this.record([machine.name])
    })
  }

  /** Records these machines and the partitions when the running event ends. */
  record(names: Iterable<string> = this.#machines.keys()): void {
    if (this.#dirty.size === 0) void Promise.resolve().then(() => this.#flush())
    for (const name of names) this.#dirty.add(name)
  }

  at(time: number): MachineryView {
    const machines = [...this.versions.at('machines', time).values()]
    return {
      machines: JSON.parse(`[${machines.join()}]`) as MachineryView['machines'],
      partitions: JSON.parse(this.versions.at('partitions', time).get('') ?? '[]') as MachineryView['partitions'],
    }
  }

  #flush(): void {
    for (const name of this.#dirty) {
      const machine = this.#machines.get(name)
      this.#set('machines', name, machine && viewOf(machine))
    }
    this.#dirty.clear()
    this.#set('partitions', '', this.#network.partitions())
  }

  #set(table: string, key: string, value: object | undefined): void {
    const text = value && JSON.stringify(value)
    this.versions.set(table, key, this.#network.kernel.now(), text, text?.length)
  }
}

function viewOf(machine: Machine): MachineryView['machines'][number] {
  const processes = machine.processes().map((process) => {
    const { id, name, startedAt } = process
    return { id, name, startedAt, topics: process.topics() }
  })
  return { name: machine.name, address: machine.stack.address, poweredOn: machine.poweredOn, processes }
}
