import { requiredIdentity, verifyingClient } from '../../../api/machinery/x509/components.ts'
import type { PeerTls } from '../../../control-plane/etcd/peers.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { CommandLine } from '../../../api/machinery/command-line.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** As upstream, files are read at every handshake. */
function read(context: ProcessContext, path: string | undefined): string {
  return path && context.files.exists(context.path(path)) ? context.files.readText(context.path(path)) : ''
}

/**
 * A listener's TLS settings, or undefined for plain HTTP. Setting a trusted CA makes client certificates mandatory.
 * Throws if an HTTPS listener has no certificate.
 */
export function etcdTls(
  context: ProcessContext,
  line: CommandLine,
  listener: 'client' | 'peer',
): TlsServer | undefined {
  const url = line.list(`listen-${listener}-urls`)?.find((each) => each.startsWith('https://'))
  if (url === undefined) return undefined
  const prefix = listener === 'peer' ? 'peer-' : ''
  const [certificateFile, keyFile, caFile] = ['cert', 'key', 'trusted-ca'].map((name) =>
    line.text(`${prefix}${name}-file`),
  )
  if (!certificateFile && line.flag(`${prefix}auto-tls`, false))
    throw new NotSimulatedError(`etcd --${prefix}auto-tls`, `set --${prefix}cert-file and --${prefix}key-file`)
  if (!certificateFile)
    throw new Error(
      listener === 'peer'
        ? `cannot listen on TLS for ${url.slice('https://'.length)}: KeyFile and CertFile are not presented`
        : `TLS key/cert (--cert-file, --key-file) must be provided for client url ${url} with HTTPS scheme`,
    )
  const asks = line.flag(`${prefix}client-cert-auth`, false) || Boolean(caFile)
  return {
    protocols: ['h2'],
    certificateFor() {
      const [certificate, key] = [read(context, certificateFile), read(context, keyFile)]
      return certificate === '' || key === '' ? undefined : { certificate, key }
    },
    ...(asks ? { identify: (chain) => requiredIdentity(chain, read(context, caFile), context.clock.now()) } : {}),
  }
}

export function etcdPeerTls(context: ProcessContext, line: CommandLine): PeerTls {
  const now = (): number => context.clock.now()
  return {
    server: etcdTls(context, line, 'peer'),
    client: (serverName) => ({
      ...verifyingClient({ serverName, authorities: read(context, line.text('peer-trusted-ca-file')), now }),
      chain: read(context, line.text('peer-cert-file')) || undefined,
    }),
  }
}
