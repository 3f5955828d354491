import { restClient } from '../../../api/client/rest-client.ts'
import type { ApiClient } from '../../../api/client/contract.ts'
import type {
  HttpClient,
  HttpRequest,
  HttpResponse,
  HttpStream,
  HttpTransport,
  RequestOptions,
} from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { MachineFiles } from '../../machine-files.ts'
import { CertificateManager } from './certificate-manager.ts'
import { CertificateStore, readPair, type KeyedCertificate } from './certificate-store.ts'

/** The kubelet's initial credentials, from its kubeconfigs. */
export interface ClientCredentials {
  /** `--cert-dir` */
  readonly folder: string
  /** The PEM certificate and key of the kubeconfig, if any. */
  readonly initial?: { readonly certificate: string; readonly key: string }
  /** Connects with the bootstrap credentials, to request the first certificate. */
  readonly bootstrap?: HttpTransport
  /** rotateCertificates */
  readonly rotates: boolean
  /** Exits the process with a failure. */
  readonly exit: () => void
}

export interface ClientIdentityOptions {
  readonly process: Process
  /** Creates a client of the API server that presents a PEM chain. */
  readonly connect: (chain: string | undefined) => HttpClient
  readonly files: MachineFiles
  readonly nodeName: string
  readonly userAgent: string
  readonly credentials: ClientCredentials
}

/** How long requests wait for the first certificate before they are sent without one. */
const firstWaitMs = 5_000
/** How long the kubelet runs without a valid certificate before it exits, if the API server is responsive. */
const exitAfterMs = 5 * 60_000
const checkMs = 10_000

/**
 * A transport that authenticates with the current client certificate and rotates it. As upstream, connections are
 * closed on rotation, and a kubelet without a valid certificate exits so that it can bootstrap again.
 */
export class ClientIdentity implements HttpTransport {
  readonly manager: CertificateManager
  readonly #options: ClientIdentityOptions
  #client: HttpClient | undefined
  #presented: KeyedCertificate | undefined
  readonly #first: Promise<void>
  #certified!: () => void
  #availableAt: number

  constructor(options: ClientIdentityOptions) {
    this.#options = options
    const { process, files, nodeName, credentials } = options
    const own = restClient(this, { userAgent: options.userAgent })
    let bootstrap: ApiClient | undefined
    this.manager = new CertificateManager({
      process,
      nodeName,
      store: new CertificateStore(files, process.journal, credentials.folder, 'kubelet-client'),
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      rotates: credentials.rotates,
      client: (current) =>
        current || !credentials.bootstrap
          ? own
          : (bootstrap ??= restClient(credentials.bootstrap, { userAgent: options.userAgent })),
      initial: credentials.initial && {
        ...readPair(credentials.initial.certificate, credentials.initial.key),
        certificateText: credentials.initial.certificate,
        keyText: credentials.initial.key,
      },
      onChange: () => this.#rotated(),
    })
    this.#availableAt = process.clock.now()
    this.#first = new Promise((resolve) => {
      this.#certified = resolve
    })
    if (this.manager.current) this.#certified()
    else process.clock.afterUncaused(firstWaitMs, this.#certified)
  }

  start(): void {
    this.manager.start()
    this.#checkExpiry()
  }

  async request(request: HttpRequest, options?: RequestOptions): Promise<HttpResponse> {
    await this.#first
    return this.#connection().request(request, options)
  }

  async stream(request: HttpRequest, options?: RequestOptions): Promise<HttpStream> {
    await this.#first
    return this.#connection().stream(request, options)
  }

  /** A connection keeps the certificate of its handshake, so it is replaced when that changes or expires. */
  #connection(): HttpClient {
    const { current } = this.manager
    if (this.#client && current === this.#presented) return this.#client
    this.#client?.close()
    this.#presented = current
    return (this.#client = this.#options.connect(current?.chain))
  }

  #rotated(): void {
    this.#certified()
    this.#options.process.journal.info(
      'Certificate rotation detected, shutting down client connections to start using new credentials',
    )
    this.#connection()
  }

  /** Checks for a valid certificate when the current one expires, and every 10 s while there is none. */
  #checkExpiry(): void {
    const { process, credentials } = this.#options
    const { current, serverHealthy } = this.manager
    const now = process.clock.now()
    if (current) this.#availableAt = now
    else if (now - this.#availableAt > exitAfterMs) {
      if (serverHealthy) {
        process.journal.error('No valid client certificate is found and the server is responsive, exiting.', {
          lastCertificateAvailabilityTime: new Date(this.#availableAt).toISOString(),
          shutdownThreshold: '5m0s',
        })
        return credentials.exit()
      }
      process.journal.error(
        'No valid client certificate is found but the server is not responsive. A restart may be necessary to retrieve new initial credentials.',
        { lastCertificateAvailabilityTime: new Date(this.#availableAt).toISOString(), shutdownThreshold: '5m0s' },
      )
    }
    process.clock.afterUncaused(current ? Math.max(checkMs, current.certificate.notAfter - now) : checkMs, () =>
      this.#checkExpiry(),
    )
  }
}
