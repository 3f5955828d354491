import { listenHttps } from '../../control-plane/apiserver/listener/listener.node.ts'
import { kubeconfigText } from '../../control-plane/apiserver/pki/pki.node.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { nodeAuthorityFiles } from '../../cluster/nodes/components/node-authority.ts'
import { crossCertificate } from './cross-certificate.ts'
import type { PortKeys } from './port-keys.node.ts'

/** The API server's HTTPS listener on a real socket. */
export interface ApiListener {
  readonly port: number
  readonly kubeconfig: string
  close(): Promise<void>
}

/** Opens the HTTPS endpoint on 127.0.0.1. Rejects if the port cannot be bound. */
export async function openApiListener(
  cluster: Cluster,
  pki: PortKeys,
  port: number,
  requireCertificate = false,
): Promise<ApiListener> {
  const listener = await listenHttps({
    handler: cluster.apiServers.handler,
    tls: { key: pki.server.key, cert: pki.server.certificate, ca: pki.ca.certificate },
    intermediates: crossCertificates(cluster, pki.ca.certificate),
    otherAuthority: requireCertificate ? undefined : cluster.options.caCertificate,
    requireCertificate,
    port,
    gate: cluster.options.outputGate,
    commandGate: cluster.options.commandGate,
    enter: (label, data, run) => cluster.inputs.enter(label, data, run),
  })
  return {
    port: listener.port,
    kubeconfig: kubeconfigText({
      server: `https://127.0.0.1:${listener.port}`,
      ca: pki.ca.certificate,
      user: 'kubernetes-admin',
      client: pki.admin,
    }),
    close: () => listener.close(),
  }
}

/** Lets a client verify the listener with the cluster's CA: the lab's first, or the one that `kubeadm init` made. */
function crossCertificates({ machines, options }: Cluster, portCa: string): () => string {
  const name = options.spec.machines.find(({ role }) => role === 'control-plane')?.name ?? ''
  const first = options.keyPairs.ca
  const byFirst = crossCertificate(portCa, first)
  let last = { source: '', signed: '' }
  return () => {
    const machine = machines.get(name)
    const current = machine && nodeAuthorityFiles(machine)
    if (!current || current.certificate.trim() === first.certificate.trim()) return byFirst
    const source = current.certificate + current.key
    if (source !== last.source) last = { source, signed: crossCertificate(portCa, current) }
    return last.signed + byFirst
  }
}
