import { restClient } from '../../../api/client/rest-client.ts'
import type { Process } from '../../../kernel/machine.ts'
import { CertificateManager } from '../../../node/kubelet/certificates/certificate-manager.ts'
import { CertificateStore } from '../../../node/kubelet/certificates/certificate-store.ts'
import { ClientIdentity } from '../../../node/kubelet/certificates/client-identity.ts'
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import type { KubeletCertificates } from '../../../node/kubelet/server/request.ts'
import { HttpClient, type HttpTransport } from '../../../kernel/http.ts'
import type { MachineFiles } from '../../../node/machine-files.ts'
import { exitUnit } from '../../../node/systemd/systemd.ts'
import type { KubeletSettings } from '../../../node/kubelet/config/settings.ts'
import { kubeconfigPem, serverTrust, type KubeletAccess } from '../../../node/kubelet/config/credentials.ts'
import { resolveHost } from '../../../node-commands/host/etc-hosts.ts'
import { connectionOf } from './api-connection.ts'
import type { Invocation } from './invocation.ts'

export interface KubeletIdentity {
  /** The API transport that authenticates as the node. */
  readonly transport: HttpTransport
  readonly certificates?: KubeletCertificates
}

export interface IdentityFacts {
  readonly invocation: Invocation
  /** Where certificates are stored. */
  readonly files: MachineFiles
  readonly addresses: readonly string[]
}

const userAgent = `kubelet/${kubernetesVersion} (linux/amd64) kubernetes`
const noServer = (): Promise<never> => Promise.reject(new Error('kubelet is running in standalone mode'))

/** Sets up a kubelet's certificates and their rotation. Throws if they cannot be read. */
export function kubeletIdentity(process: Process, settings: KubeletSettings, facts: IdentityFacts): KubeletIdentity {
  const { access, certificates: folder, nodeName } = settings
  const { files, addresses } = facts
  if (!access) {
    process.journal.info('Standalone mode, no API client')
    return { transport: { request: noServer, stream: noServer } }
  }
  for (const message of access.warnings) process.journal.error('Unhandled Error', { err: message })
  const managed =
    settings.configuration.rotateCertificates || access.bootstraps
      ? managedIdentity(process, access, settings, facts)
      : undefined
  const transport = managed ?? connectionOf(facts.invocation, access.kubeconfig).transport(process)
  if (!settings.serverTlsBootstrap) return { transport, certificates: { client: managed?.manager } }
  const client = restClient(transport, { userAgent })
  const serving = new CertificateManager({
    process,
    nodeName,
    store: new CertificateStore(files, process.journal, folder, 'kubelet-server'),
    signerName: 'kubernetes.io/kubelet-serving',
    client: () => client,
    names: () => ({ dnsNames: [nodeName], ipAddresses: addresses }),
    onChange: () => {},
  })
  serving.start()
  return { transport, certificates: { client: managed?.manager, serving } }
}

/** A client certificate that the kubelet requests itself. */
function managedIdentity(
  process: Process,
  { kubeconfig, server, bootstraps }: KubeletAccess,
  { configuration, certificates: folder, nodeName }: KubeletSettings,
  { invocation, files }: IdentityFacts,
): ClientIdentity {
  const { clock, journal } = process
  const rotates = configuration.rotateCertificates === true
  journal.info(
    rotates
      ? 'Client rotation is on, will bootstrap in background'
      : 'Use the bootstrap credentials to request a cert, and set kubeconfig to point to the certificate dir',
  )
  try {
    const trust = serverTrust(invocation.files, kubeconfig, () => clock.now())
    const isStored = kubeconfig.user['client-certificate'] === `${folder}/kubelet-client-current.pem`
    const certificate =
      isStored || bootstraps ? undefined : kubeconfigPem(invocation.files, kubeconfig, 'client-certificate')
    const identity = new ClientIdentity({
      process,
      connect(chain) {
        const client = new HttpClient(
          process,
          () => ({ address: resolveHost(invocation, server.address), port: server.port }),
          undefined,
          trust === 'plain' ? trust : { ...trust, chain },
        )
        client.origin = kubeconfig.server.replace(/\/$/, '')
        return client
      },
      files,
      nodeName,
      userAgent,
      credentials: {
        folder,
        rotates,
        initial: certificate
          ? { certificate, key: kubeconfigPem(invocation.files, kubeconfig, 'client-key') ?? '' }
          : undefined,
        bootstrap: isStored || certificate ? undefined : connectionOf(invocation, kubeconfig).transport(process),
        exit: () => exitUnit(process, 1),
      },
    })
    identity.start()
    return identity
  } catch (cause) {
    throw new Error(`failed to initialize client certificate manager: ${(cause as Error).message}`, { cause })
  }
}
