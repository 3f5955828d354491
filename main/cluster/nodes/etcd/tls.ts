import { requiredIdentity, verifyingClient } from '../../../api/machinery/x509/components.ts'
import type { PeerTls } from '../../../control-plane/etcd/peers.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { flag } from '../../../programs/lib/long-flag.ts'

/** As upstream, files are read at every handshake. */
function read(context: ProcessContext, name: string): string {
  const path = flag(context, name)
  return path !== undefined && context.files.exists(path) ? context.files.readText(path) : ''
}

/** A listener's TLS settings, or undefined for plain HTTP. Setting a trusted CA makes client certificates mandatory. */
export function etcdTls(context: ProcessContext, listener: 'client' | 'peer'): TlsServer | undefined {
  if (!(flag(context, `listen-${listener}-urls`) ?? '').includes('https://')) return undefined
  const prefix = listener === 'peer' ? 'peer-' : ''
  const caFlag = `${prefix}trusted-ca-file`
  const asks = flag(context, `${prefix}client-cert-auth`) === 'true' || flag(context, caFlag) !== undefined
  return {
    protocols: ['h2'],
    certificateFor() {
      const [certificate, key] = [read(context, `${prefix}cert-file`), read(context, `${prefix}key-file`)]
      return certificate === '' || key === '' ? undefined : { certificate, key }
    },
    ...(asks ? { identify: (chain) => requiredIdentity(chain, read(context, caFlag), context.clock.now()) } : {}),
  }
}

export function etcdPeerTls(context: ProcessContext): PeerTls {
  const now = (): number => context.clock.now()
  return {
    server: etcdTls(context, 'peer'),
    client: (serverName) => ({
      ...verifyingClient({ serverName, authorities: read(context, 'peer-trusted-ca-file'), now }),
      chain: read(context, 'peer-cert-file') || undefined,
    }),
  }
}
