/** An API server's connections to Service backends inside the simulation. */
import { insecureClient, verifyingClient } from '../../../api/machinery/x509/components.ts'
import { HttpClient } from '../../../kernel/http.ts'
import type { ClientCertificate } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { TlsClient } from '../../../kernel/tls.ts'

/** Caches one client per endpoint, up to `lengthMax`. The oldest is evicted first. */
export class ServiceClients {
  readonly #process: Process
  readonly #lengthMax: number
  readonly #certificate: ClientCertificate | undefined
  readonly #clients = new Map<string, HttpClient>()

  constructor(process: Process, lengthMax: number, certificate?: ClientCertificate) {
    this.#process = process
    this.#lengthMax = lengthMax
    this.#certificate = certificate
  }

  /** `trust` is part of the cache key, and determines how the server's certificate is verified. */
  of(endpoint: Endpoint, trust: ServiceTrust): HttpClient {
    const key = `${hostOf(endpoint)} ${trust.serverName} ${trust.authorities ?? 'any'}`
    const known = this.#clients.get(key)
    if (known) return known
    if (this.#clients.size >= this.#lengthMax) {
      const [oldest, client] = this.#clients.entries().next().value!
      client.close()
      this.#clients.delete(oldest)
    }
    const client = new HttpClient(
      this.#process,
      { address: endpoint.address, port: endpoint.port },
      this.#certificate,
      this.#security(trust),
    )
    this.#clients.set(key, client)
    return client
  }

  #security({ serverName, authorities }: ServiceTrust): TlsClient {
    if (authorities === undefined) return insecureClient(serverName)
    const client = verifyingClient({ serverName, authorities, now: () => this.#process.clock.now() })
    const verify: TlsClient['verify'] = (hello) => {
      const { placeholder } = hello.certificate
      // The real server would have found its certificate, or filled in the empty caBundle.
      if (!placeholder || (!placeholder.isGenerated && authorities.trim() !== '')) return client.verify(hello)
      placeholder.onUnchecked()
      return undefined
    }
    return { ...client, verify }
  }
}

/** How a backend's certificate is verified. */
export interface ServiceTrust {
  readonly serverName: string
  /** CA certificates in PEM. Verification is skipped without them. */
  readonly authorities?: string
}

/** Formats an endpoint as a URL's `host:port`. */
export function hostOf({ address, port }: Endpoint): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`
}
