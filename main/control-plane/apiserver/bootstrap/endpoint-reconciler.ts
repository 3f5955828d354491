import type { Process } from '../../../kernel/machine.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { statusOf } from '../../../api/machinery/status-error.ts'
import { reconcileKubernetesEndpoints, reconcileKubernetesService } from './kubernetes-service.ts'
import type { MasterLeases } from './master-leases.ts'
import type { OwnObjects } from './own-objects.ts'

/** Upstream's DefaultEndpointReconcilerInterval. */
const periodMs = 10_000
/** How long a stopping server waits for its endpoint to be removed. */
const shutdownTimeoutMs = 2_000

/**
 * Keeps the `kubernetes` Service's endpoints in sync with the running API servers, like upstream's lease endpoint
 * reconciler. Each server renews its own lease and publishes all leased addresses, so a dead server drops out when its
 * lease expires.
 */
export class EndpointReconciler {
  readonly #process: Process
  readonly #own: OwnObjects
  readonly #leases: MasterLeases
  readonly #address: string
  readonly #port: number
  readonly #clusterIp: string
  #stopped = false

  constructor(
    process: Process,
    own: OwnObjects,
    leases: MasterLeases,
    address: string,
    port: number,
    clusterIp: string,
  ) {
    this.#process = process
    this.#own = own
    this.#leases = leases
    this.#address = address
    this.#port = port
    this.#clusterIp = clusterIp
  }

  /** Renews this server's master lease. */
  renew(): Promise<void> {
    return this.#leases.renew(this.#address)
  }

  /** Publishes the addresses of all servers that hold a lease. */
  async reconcile(): Promise<void> {
    const addresses = await this.#leases.list()
    if (addresses.length === 0)
      throw new Error(
        'no API server IP addresses were listed in storage, refusing to erase all endpoints for the kubernetes Service',
      )
    await reconcileKubernetesEndpoints(this.#process, this.#own, addresses, this.#port)
  }

  /** Renews and reconciles every ten seconds, and restores the Service if it was deleted. */
  start(): void {
    this.#process.clock.afterUncaused(periodMs, () => void this.#round())
  }

  /** Removes this server from the endpoints, so that it gets no new traffic. */
  async stop(): Promise<void> {
    if (this.#stopped) return
    this.#stopped = true
    const removal = this.#leases.remove(this.#address).then(() => this.reconcile())
    await this.#process.clock
      .within(shutdownTimeoutMs, removal, undefined)
      .catch((error: unknown) =>
        this.#process.journal.error('Error removing master endpoints', { err: statusOf(error).message }),
      )
  }

  async #round(): Promise<void> {
    if (this.#stopped) return
    try {
      await this.renew()
      if (!this.#own.get(serviceKind as unknown as Kind, 'default', 'kubernetes'))
        await reconcileKubernetesService(this.#process, this.#own, this.#clusterIp, this.#port)
      await this.reconcile()
    } catch (error) {
      if (!this.#process.scope.closed)
        this.#process.journal.error('Unable to sync kubernetes service', { err: statusOf(error).message })
    }
    if (!this.#stopped) this.start()
  }
}
