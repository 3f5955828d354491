import type { Node } from '../../../api/generated/types.ts'
import { failure, notFound, StatusError } from '../../../api/machinery/status-error.ts'
import { insecureClient } from '../../../api/machinery/x509/components.ts'
import { HttpClient } from '../../../kernel/http.ts'
import type { ClientCertificate } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import { hostPort, type Endpoint } from '../../../kernel/network/connection.ts'
import type { TlsClient } from '../../../kernel/tls.ts'

/** The API server's client identity for kubelets. */
const kubeletClient: ClientCertificate = {
  commonName: 'kube-apiserver-kubelet-client',
  organizations: ['kubeadm:cluster-admins'],
}
const kubeletPort = 10_250
/** kubeadm does not set `--kubelet-certificate-authority`, so kubelet certificates are not verified. */
const anyKubelet = insecureClient('')

const kubeadmAddressTypes = ['InternalIP', 'ExternalIP', 'Hostname']

/** How the server reaches kubelets. The defaults are kubeadm's. */
export interface KubeletOptions {
  /** The TLS settings for the kubelet at an address or host name. */
  readonly kubeletTls?: (host: string) => TlsClient
  /** --kubelet-preferred-address-types. */
  readonly kubeletAddressTypes?: readonly string[]
  readonly resolveHost?: (host: string) => string
}

/** Connections to kubelets, one per node, dialed when first needed. */
export class KubeletAccess {
  readonly #process: Process
  readonly #nodeOf: (name: string) => Node | undefined
  readonly #options: KubeletOptions
  readonly #clients = new Map<string, HttpClient>()

  constructor(process: Process, nodeOf: (name: string) => Node | undefined, options: KubeletOptions = {}) {
    this.#options = options
    this.#process = process
    this.#nodeOf = nodeOf
  }

  /** Returns the client for a node's kubelet. Throws NotFound if the node does not exist. */
  clientFor(nodeName: string): HttpClient {
    const endpoint = this.endpointOf(nodeName)
    let client = this.#clients.get(hostPort(endpoint))
    if (!client) {
      const tls = this.#options.kubeletTls?.(endpoint.address)
      client = new HttpClient(
        this.#process,
        () => this.resolved(endpoint),
        tls ? undefined : kubeletClient,
        tls ?? anyKubelet,
      )
      this.#clients.set(hostPort(endpoint), client)
    }
    return client
  }

  resolved({ address, port }: Endpoint): Endpoint {
    return { address: this.#options.resolveHost?.(address) ?? address, port }
  }

  /** The address or host name, and the port, of a node's kubelet. */
  endpointOf(nodeName: string): Endpoint {
    const node = this.#nodeOf(nodeName)
    if (!node) throw notFound({ group: '', resource: 'nodes' }, nodeName)
    const addresses = node.status?.addresses ?? []
    for (const type of this.#options.kubeletAddressTypes ?? kubeadmAddressTypes) {
      const found = addresses.find((address) => address.type === type)
      if (found)
        return { address: found.address, port: node.status?.daemonEndpoints?.kubeletEndpoint?.Port || kubeletPort }
    }
    const known = addresses.map(({ type, address }) => `{${type} ${address}}`).join(' ')
    throw new StatusError(failure(500, '', `no preferred addresses found; known addresses: [${known}]`))
  }
}

/** Upstream's error for an unreachable kubelet, which quotes the transport's error. */
export function unreachable(method: string, { address, port }: Endpoint, path: string, error: unknown): StatusError {
  const verb = method.slice(0, 1) + method.slice(1).toLowerCase()
  return new StatusError(
    failure(
      500,
      '',
      `${verb} "https://${address}:${port}${path}": ${error instanceof Error ? error.message : String(error)}`,
    ),
  )
}

/** Returns a kubelet's response body as a string. */
export function bodyText(body: Uint8Array | object | undefined): string {
  if (body === undefined) return ''
  return body instanceof Uint8Array ? new TextDecoder().decode(body) : JSON.stringify(body)
}
