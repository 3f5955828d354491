/** All of a cluster's real sockets. A host without any replaces this module. */
import type { Cluster } from '../../cluster/cluster.ts'
import { openConsole } from '../../cluster/console/console.node.ts'
import type { ThreadOptions } from '../thread.ts'
import { openApiListener } from './api-listener.node.ts'
import type { EtcdAccess, EtcdEndpoints } from './etcd-listener.node.ts'
import { openPortForwarders } from './port-forwarders.node.ts'
import { loadPortKeys } from './port-keys.node.ts'

export { httpsTransport } from '../../control-plane/apiserver/outbound/https.node.ts'
export { recordProvenance, storedPortPolicy } from '../port-policy.node.ts'
export { publishPort } from './port-forwarder.node.ts'

/** How the host's programs reach the cluster. */
export interface HostAccess {
  readonly port: number
  readonly kubeconfig: string
  readonly console: { readonly url: string; readonly token: string }
}

export interface HostSockets {
  readonly access: HostAccess
  /** Separate, because gRPC is slow to load. */
  openEtcd(): Promise<EtcdAccess>
  close(): Promise<unknown>
}

/** Rejects if the API server's port cannot be bound. */
export async function openHostSockets(cluster: Cluster, options: ThreadOptions): Promise<HostSockets | undefined> {
  const pki = loadPortKeys(options)
  // Anyone can compute a replay's keys from its seed, so no other credential could be admitted.
  const api = await openApiListener(cluster, pki, options.port, options.isReplay)
  const console = await openConsole(cluster)
  const forwarders = openPortForwarders(cluster, (line) => process.stderr.write(`orrery: ${line}\n`))
  let etcd: EtcdEndpoints | undefined
  return {
    access: { port: api.port, kubeconfig: api.kubeconfig, console: { url: console.url, token: console.token } },
    async openEtcd() {
      const { openEtcdEndpoints } = await import('./etcd-listener.node.ts')
      etcd = await openEtcdEndpoints(cluster, pki)
      return etcd.access
    },
    close() {
      etcd?.close()
      return Promise.all([api.close(), console.close(), forwarders.close()])
    },
  }
}
