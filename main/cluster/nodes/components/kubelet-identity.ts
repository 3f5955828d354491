import { restClient } from '../../../api/client/rest-client.ts'
import type { Process } from '../../../kernel/machine.ts'
import { CertificateManager } from '../../../node/kubelet/certificates/certificate-manager.ts'
import { CertificateStore } from '../../../node/kubelet/certificates/certificate-store.ts'
import { ClientIdentity } from '../../../node/kubelet/certificates/client-identity.ts'
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import type { KubeletCertificates } from '../../../node/kubelet/server/request.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import type { MachineFiles } from '../../../node/machine-files.ts'
import { exitUnit } from '../../../node/systemd/systemd.ts'
import type { KubeletSettings } from '../../../node/kubelet/config/settings.ts'
import { presentCertificate } from './presented-certificate.ts'
import { serverTrust } from '../../../node/kubelet/config/credentials.ts'

export interface KubeletIdentity {
  /** The API transport that authenticates as the node. */
  readonly transport: ClientIdentity
  readonly certificates: KubeletCertificates
}

export interface IdentityFacts {
  readonly files: FileSystem & MachineFiles
  readonly nodeName: string
  readonly addresses: readonly string[]
  /** The client CA (PEM) that the API server trusts. */
  readonly authority: string
}

/** Sets up a kubelet's certificates and their rotation. Returns an error message if they cannot be read. */
export function kubeletIdentity(
  process: Process,
  { access, certificates: folder, serverTlsBootstrap }: KubeletSettings,
  { files, nodeName, addresses, authority }: IdentityFacts,
): KubeletIdentity | string {
  const userAgent = `kubelet/${kubernetesVersion} (linux/amd64) kubernetes`
  for (const message of access.warnings) process.journal.error('Unhandled Error', { err: message })
  process.journal.info('Client rotation is on, will bootstrap in background')
  let transport: ClientIdentity
  try {
    transport = new ClientIdentity({
      process,
      server: access.server,
      security: serverTrust(files, access.kubeconfig, () => process.clock.now()),
      files,
      nodeName,
      userAgent,
      credentials: {
        folder,
        ...(access.embedded ? { embedded: access.embedded } : {}),
        ...(access.bootstrapToken === undefined ? {} : { bootstrapToken: access.bootstrapToken }),
        present: (certificate) => presentCertificate(certificate, authority, process.clock.now()),
        exit: () => exitUnit(process, 1),
      },
    })
  } catch (error) {
    return `failed to run Kubelet: failed to initialize client certificate manager: ${(error as Error).message}`
  }
  transport.start()
  if (!serverTlsBootstrap) return { transport, certificates: { client: transport.manager } }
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
  return { transport, certificates: { client: transport.manager, serving } }
}
