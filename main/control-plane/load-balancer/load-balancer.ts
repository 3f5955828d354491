import { SimulatedDisk } from '../../kernel/disk.ts'
import { HttpClient } from '../../kernel/http.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import { Machine, type Process } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { FlowFilter } from '../../kernel/network/flow.ts'
import type { Network } from '../../kernel/network/network.ts'

export interface LoadBalancerOptions {
  readonly address: string
  readonly port: number
  /** Machines that an API server may run on. */
  readonly backends: readonly { readonly machine: string; readonly address: string }[]
  /** Called after the connections to that machine's API server are reset. */
  readonly onReset?: (machine: string) => void
}

/**
 * The health check's period and timeout. Checks run sooner after a failure, and while no backend is healthy. Two
 * failures remove a backend and one success restores it: a faster version of the HAProxy settings in kubeadm's high
 * availability guide.
 */
const checkPeriodMs = 1_000
const recheckMs = 250
const checkTimeoutMs = 1_000
const failuresMax = 2
/** Long enough for an etcd election to finish. */
const failuresBeforeReset = 4

/**
 * kubeadm's control-plane endpoint: one address in front of several API servers. It runs outside the cluster, checks
 * each server's /readyz, and forwards each new connection to the next healthy one. It works at layer 4, like LVS or a
 * cloud's network load balancer.
 */
export class LoadBalancer {
  readonly machine: Machine
  readonly #options: LoadBalancerOptions
  readonly #healthy = new Set<string>()
  #turn = 0

  constructor(kernel: Kernel, network: Network, options: LoadBalancerOptions) {
    this.machine = new Machine(network, 'load-balancer', options.address, new SimulatedDisk(kernel, 'load-balancer'))
    this.#options = options
  }

  get endpoint(): Endpoint {
    return { address: this.#options.address, port: this.#options.port }
  }

  /** Whether that machine's API server receives new connections. */
  isHealthy(machine: string): boolean {
    return this.#healthy.has(machine)
  }

  boot(): void {
    this.machine.start('load-balancer', (process) => {
      const forward: FlowFilter = (flow) => {
        if (flow.destination.address !== this.#options.address) return 'accept'
        const backend = flow.destination.port === this.#options.port ? this.#next() : undefined
        if (backend === undefined) return 'reject'
        flow.destination = { address: backend, port: this.#options.port }
        return 'accept'
      }
      const { ingress } = this.machine.stack
      ingress.push(forward)
      process.scope.onClose(() => {
        ingress.splice(ingress.indexOf(forward), 1)
        this.#healthy.clear()
      })
      for (const backend of this.#options.backends) this.#check(process, backend)
      process.expose('backends', () =>
        this.#options.backends.map(({ machine, address }) => ({ machine, address, healthy: this.isHealthy(machine) })),
      )
      return {}
    })
  }

  #next(): string | undefined {
    // Like HAProxy's redispatch: skip a powered-off backend even before its health checks fail.
    const available = this.#options.backends.filter(
      ({ machine, address }) => this.#healthy.has(machine) && !this.machine.network.stackAt(address)?.down,
    )
    return available[this.#turn++ % available.length]?.address
  }

  #check(process: Process, { machine, address }: { readonly machine: string; readonly address: string }): void {
    const client = new HttpClient(process, { address, port: this.#options.port })
    let failures = 0
    const again = (): void =>
      void process.clock.afterUncaused(this.#healthy.size === 0 || failures === 1 ? recheckMs : checkPeriodMs, look)
    const passed = (): void => {
      failures = 0
      if (!this.#healthy.has(machine)) {
        this.#healthy.add(machine)
        process.journal.info(`Server kube-apiserver/${machine} is UP`)
        process.changed('backends')
      }
      again()
    }
    const failed = (why: string, isDraining = false): void => {
      failures++
      // A hung connection would also block the next check.
      client.close()
      if (failures >= failuresMax && this.#healthy.delete(machine)) {
        process.journal.warning(`Server kube-apiserver/${machine} is DOWN`, { reason: why })
        process.changed('backends')
      }
      // Like HAProxy's shutdown-sessions: a server whose etcd member is partitioned would leave its clients hanging.
      if (failures >= failuresBeforeReset && !isDraining && this.#healthy.size > 0) {
        this.machine.network.stackAt(address)?.resetConnectionsVia(this.#options.address)
        this.#options.onReset?.(machine)
      }
      again()
    }
    const look = (): void => {
      client
        .request(
          { method: 'GET', path: '/readyz', headers: { 'user-agent': 'load-balancer' } },
          { kind: 'probe', timeoutMs: checkTimeoutMs },
        )
        .then(
          ({ status, body }) => (status === 200 ? passed() : failed(`status ${status}`, isShuttingDown(body))),
          (error: Error) => failed(error.message),
        )
    }
    look()
  }
}

function isShuttingDown(readyz: unknown): boolean {
  const text = readyz instanceof Uint8Array ? new TextDecoder().decode(readyz) : readyz
  return typeof text === 'string' && text.includes('[-]shutdown')
}
