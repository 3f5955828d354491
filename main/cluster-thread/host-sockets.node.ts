/** All of a cluster's real sockets. A host without any replaces this module. */
import { unwatchFile, watchFile } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from '../cluster/cluster.ts'
import { openConsole } from '../cluster/console/console.node.ts'
import type { HostPorts } from './listeners/host-ports.node.ts'
import { isUntrusted } from './lab-ports.node.ts'
import { portKeysFile, untrustedFile } from './storage-layout.ts'
import type { ThreadOptions } from './thread.ts'
import { openApiListener } from './listeners/api-listener.node.ts'
import type { EtcdAccess, EtcdEndpoints } from './listeners/etcd-listener.node.ts'
import { openPortForwarders } from './listeners/port-forwarders.node.ts'
import { loadPortKeys } from './listeners/port-keys.node.ts'

export { httpsTransport } from '../control-plane/apiserver/outbound/https.node.ts'
export { recordProvenance, storedPortPolicy } from './port-policy.node.ts'
export { publishPort } from './listeners/port-forwarder.node.ts'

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
export async function openHostSockets(
  cluster: Cluster,
  options: ThreadOptions,
  hostPorts: HostPorts,
): Promise<HostSockets | undefined> {
  const pki = loadPortKeys(join(options.folder, portKeysFile), {
    isNew: !options.pki,
    nodeName: options.spec.machines[0]?.name,
  })
  // Anyone can compute a replay's keys from its seed, so no other credential could be admitted.
  const api = await openApiListener(cluster, pki, options.port, options.isReplay)
  const console = await openConsole(cluster)
  const forwarders = openPortForwarders(cluster, hostPorts, (line) => process.stderr.write(`orrery: ${line}\n`))
  const unwatch = whenTrusted(options, () => hostPorts.openAll())
  let etcd: EtcdEndpoints | undefined
  return {
    access: { port: api.port, kubeconfig: api.kubeconfig, console: { url: console.url, token: console.token } },
    async openEtcd() {
      const { openEtcdEndpoints } = await import('./listeners/etcd-listener.node.ts')
      etcd = await openEtcdEndpoints(cluster, pki)
      return etcd.access
    },
    close() {
      etcd?.close()
      unwatch()
      forwarders.close()
      return Promise.all([api.close(), console.close()])
    },
  }
}

/** Polls, because another process may trust the lab. Returns the function that stops it. */
function whenTrusted(options: ThreadOptions, trusted: () => void): () => void {
  if (!isUntrusted(options)) return () => {}
  const path = join(options.folder, untrustedFile)
  const check = (): void => void (isUntrusted(options) || trusted())
  watchFile(path, { interval: 1_000, persistent: false }, check)
  return () => unwatchFile(path, check)
}
