import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { keyPairProblem } from '../../../api/machinery/x509/key-pair.ts'
import { nameText, partOf } from '../../../api/machinery/x509/name.ts'
import { pemBlocks } from '../../../api/machinery/x509/pem.ts'
import { openSslTrustError, trustProblems } from '../../../api/machinery/x509/trust.ts'
import type { ServerExchange } from '../../../kernel/http.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { ServerCertificate, TlsServer } from '../../../kernel/tls.ts'
import { FileError } from '../../../node/file-error.ts'
import { directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { ConfigError, lastOf } from './config.ts'
import { pickServer, type Site, type VirtualServer } from './site.ts'
import { manual } from './support.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'

const missingFile = (path: string): string =>
  `BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory:calling fopen(${path}, r) error:10000080:BIO routines::no such file)`

/** The handshake skips a pattern that is not simulated. The request then fails on it. */
function matchesName(pattern: Pattern, name: string): boolean {
  try {
    return pattern.test(name)
  } catch (error) {
    if (error instanceof NotSimulatedError) return false
    throw error
  }
}

/** The `ssl` listeners of a site with their certificates, which are read when nginx starts or reloads. */
export class SiteTls {
  readonly #context: ProcessContext
  readonly #site: Site
  readonly #certificates = new Map<VirtualServer, ServerCertificate>()

  /** Throws ConfigError for certificates that cannot be used. */
  constructor(context: ProcessContext, site: Site, file: string) {
    this.#context = context
    this.#site = site
    for (const server of site.servers.filter(({ ports }) => ports.some(({ ssl }) => ssl))) {
      this.#certificates.set(server, certificateOf(context, site, server, file))
      const protocols = lastOf(server.block, 'ssl_protocols') ?? lastOf(site.http, 'ssl_protocols')
      if (protocols && !protocols.words.includes('TLSv1.3'))
        context.notSimulated('TLS before version 1.3', 'nginx uses 1.3 in spite of ssl_protocols', { manual })
    }
  }

  /** Returns a port's TLS settings, or undefined if the port does not use TLS. */
  serverOn(port: number): TlsServer | undefined {
    const servers = this.#tlsServersOn(port)
    if (servers.length === 0) return undefined
    const isHttp2 = servers.some(
      (server) => lastOf(server.block, 'http2')?.words[0] === 'on' || server.ports.some(({ http2 }) => http2),
    )
    return {
      takesPlain: true,
      protocols: isHttp2 ? ['h2', 'http/1.1'] : ['http/1.1'],
      certificateFor: (serverName) =>
        this.#certificates.get(pickServer(this.#site, port, serverName, matchesName)!) ??
        this.#certificates.get(servers[0]!)!,
      ...(this.#site.servers.some((server) => server.ports.some((each) => each.port === port) && this.#verifies(server))
        ? { identify: () => undefined }
        : {}),
    }
  }

  /** `ssl` belongs to the socket, so one of these turns TLS on for every server on the port. */
  #tlsServersOn(port: number): VirtualServer[] {
    return this.#site.servers.filter(({ ports }) => ports.some((each) => each.port === port && each.ssl))
  }

  #verifies(server: VirtualServer): 'on' | 'optional' | undefined {
    const mode = (lastOf(server.block, 'ssl_verify_client') ?? lastOf(this.#site.http, 'ssl_verify_client'))?.words[0]
    return mode === undefined || mode === 'off' ? undefined : mode === 'on' ? 'on' : 'optional'
  }

  /** Returns the reason to reject a request on a TLS port with 400, or undefined if the request is acceptable. */
  refusal(server: VirtualServer, port: number, exchange: ServerExchange): string | undefined {
    if (this.#tlsServersOn(port).length === 0) return undefined
    if (!exchange.tls) return 'The plain HTTP request was sent to HTTPS port'
    const mode = this.#verifies(server)
    if (!mode) return undefined
    const verification = this.#verifyClient(server, exchange)
    if (verification === 'NONE') return mode === 'on' ? 'No required SSL certificate was sent' : undefined
    return verification === 'SUCCESS' ? undefined : 'The SSL certificate error'
  }

  /** Returns the value of an `$ssl_*` variable, or undefined if there is no such variable. */
  variable(name: string, server: VirtualServer, { tls }: ServerExchange): string | undefined {
    if (!tls) return name.startsWith('ssl_') ? '' : undefined
    const client = certificatesOf(tls.clientChain ?? '')[0]
    switch (name) {
      case 'ssl_protocol':
        return 'TLSv1.3'
      case 'ssl_cipher':
        return 'TLS_AES_256_GCM_SHA384'
      case 'ssl_server_name':
        return tls.serverName
      case 'ssl_alpn_protocol':
        return tls.protocol ?? ''
      case 'ssl_client_verify':
        return this.#verifyClient(server, { tls })
      case 'ssl_client_s_dn':
        return client ? nameText(client.subject) : ''
      case 'ssl_client_i_dn':
        return client ? nameText(client.issuer) : ''
      case 'ssl_client_s_dn_cn':
        return client ? partOf(client.subject, 'CN') : ''
      default:
        return undefined
    }
  }

  #verifyClient(server: VirtualServer, { tls }: Pick<ServerExchange, 'tls'>): string {
    const chain = certificatesOf(tls?.clientChain ?? '')
    if (chain.length === 0) return 'NONE'
    const path =
      (lastOf(server.block, 'ssl_client_certificate') ?? lastOf(this.#site.http, 'ssl_client_certificate'))?.words[0] ??
      ''
    const context = this.#context
    const authorities = context.files.exists(path) ? certificatesOf(context.files.readText(path)) : []
    const verification = openSslTrustError(
      trustProblems({ chain, authorities, now: context.clock.now(), use: 'client' }),
      chain,
    )
    return verification ? `FAILED:${verification.text}` : 'SUCCESS'
  }
}

function certificateOf(context: ProcessContext, site: Site, server: VirtualServer, file: string): ServerCertificate {
  const directive = (name: string): string | undefined =>
    (lastOf(server.block, name) ?? lastOf(site.http, name))?.words[0]
  const read = (path: string, what: string): string => {
    try {
      return context.files.readText(path.startsWith('/') ? path : joinPath(directoryName(file), path))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      throw new ConfigError(`cannot load ${what} "${path}": ${missingFile(path)}`)
    }
  }
  const listen = server.block.find(({ name, words }) => name === 'listen' && words.includes('ssl'))
  const [certificatePath, keyPath] = [directive('ssl_certificate'), directive('ssl_certificate_key')]
  if (certificatePath === undefined)
    throw new ConfigError(
      `no "ssl_certificate" is defined for the "listen ... ssl" directive in ${listen?.file}:${listen?.line}`,
    )
  if (keyPath === undefined)
    throw new ConfigError(`no "ssl_certificate_key" is defined for certificate "${certificatePath}"`)
  const certificate = read(certificatePath, 'certificate')
  if (certificatesOf(certificate).length === 0)
    throw new ConfigError(
      `cannot load certificate "${certificatePath}": PEM_read_bio_X509_AUX() failed (SSL: error:0480006C:PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)`,
    )
  const key = read(keyPath, 'certificate key')
  if (!pemBlocks(key).some(({ type }) => type.endsWith('PRIVATE KEY')))
    throw new ConfigError(
      `cannot load certificate key "${keyPath}": PEM_read_bio_PrivateKey() failed (SSL: error:1E08010C:DECODER routines::unsupported:No supported data to decode. Input type: PEM)`,
    )
  if (keyPairProblem(certificate, key) !== undefined)
    throw new ConfigError(
      `SSL_CTX_use_PrivateKey("${keyPath}") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)`,
    )
  return { certificate, key }
}
