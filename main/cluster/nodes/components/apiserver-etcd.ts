import { verifyingClient } from '../../../api/machinery/x509/components.ts'
import type { EtcdClient } from '../../../control-plane/etcd/client.ts'
import { etcdClient, type EtcdEndpoint } from '../../../control-plane/etcd/network-client.ts'
import type { Process } from '../../../kernel/machine.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import { resolveHost } from '../../../node-commands/host/etc-hosts.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { ComponentFiles } from './component-files.ts'
import { recordLastFailure } from '../../../kernel/last-failures.ts'

/** How long the API server waits for its first connection before it exits. */
const dialTimeoutMs = 20_000
export const etcdTimeoutMessage = 'Error creating leases: error creating storage factory: context deadline exceeded'
const warningIntervalMs = 1_000

/** The API server's etcd client, for the URLs of --etcd-servers. */
export function connectToEtcd(process: Process, context: ProcessContext, urls: readonly string[]): EtcdClient {
  const { clock, journal } = process
  const deadline = clock.after(dialTimeoutMs, () => {
    journal.fatalf(etcdTimeoutMessage)
    recordLastFailure(process, { reason: 'no-storage' })
    process.scope.close()
  })
  let warnedAt = -Infinity
  return etcdClient(
    process,
    urls.map((url) => endpointOf(context, url)),
    {
      resolve: (host) => resolveHost(context, host),
      onConnected: () => deadline.cancel(),
      onConnectionError(endpoint, error) {
        if (clock.now() - warnedAt < warningIntervalMs) return
        warnedAt = clock.now()
        const target = `{Addr: "${hostPort(endpoint)}", ServerName: "${hostPort(endpoint)}", }`
        journal.warningf(`[core] grpc: addrConn.createTransport failed to connect to ${target}. Err: ${error}`)
      },
    },
  )
}

/** A URL without a scheme uses TLS if a certificate flag is set. */
function endpointOf(context: ProcessContext, url: string): EtcdEndpoint {
  const files = new ComponentFiles(context)
  const [, scheme, host = url, port = 443] = /^(?:(https?):\/\/)?(\[[^\]]+\]|[^:/]+)(?::(\d+))?\/?$/.exec(url) ?? []
  const address = host.replace(/^\[|\]$/g, '')
  const authorities = files.authorities('--etcd-cafile') ?? ''
  const chain = files.keyPair('--etcd-certfile', '--etcd-keyfile')?.certificate
  const isPlain = scheme ? scheme === 'http' : !authorities && !chain
  const trust = verifyingClient({ serverName: address, authorities, now: () => context.clock.now() })
  return { address, port: Number(port), security: isPlain ? 'plain' : { ...trust, chain } }
}
