import { clientIdentity } from '../../../api/machinery/x509/components.ts'
import { selfSignedServer } from '../../../api/machinery/x509/self-signed-server.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { ServerCertificate, TlsServer } from '../../../kernel/tls.ts'

export interface ServingOptions {
  readonly nodeName: string
  readonly nodeIps: readonly string[]
  /**
   * Called at every handshake. Returns undefined until a certificate is issued. Defaults to a self-signed certificate.
   */
  readonly serving?: () => ServerCertificate | undefined
  /** The client CA bundle as PEM (`authentication.x509.clientCAFile`). */
  readonly clientAuthority?: string
}

/** TLS settings for the kubelet API. Client certificates are optional, and not requested without a client CA. */
export function kubeletTls(
  process: Process,
  { nodeName, nodeIps, serving, clientAuthority = '' }: ServingOptions,
): TlsServer {
  const own = selfSignedServer({
    subject: [{ type: 'CN', value: `${nodeName}@${Math.floor(process.startedAt / 1000)}` }],
    names: { dnsNames: [nodeName], ipAddresses: nodeIps },
    random: process.kernel.random.stream(`certificate of ${process.id}`),
    now: () => process.clock.now(),
  })
  return {
    ...own,
    ...(serving ? { certificateFor: serving } : {}),
    ...(clientAuthority !== '' && { identify: (chain) => clientIdentity(chain, clientAuthority, process.clock.now()) }),
  }
}
