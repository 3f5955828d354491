import { lookup } from 'node:dns/promises'
import { request as httpRequest, type Agent, type IncomingMessage } from 'node:http'
import { request as httpsRequest, type RequestOptions } from 'node:https'
import { createSecureContext, type SecureContext } from 'node:tls'
import { pinnedLookup } from '../../kernel/pinned-lookup.node.ts'
import { loginEnvironment } from '../host/login-environment.ts'
import { bypassesProxy, proxyFor } from '../host/proxy.ts'
import { systemCertificates } from '../host/system-certificates.ts'
import { systemProxyFor } from '../host/system-proxy.ts'
import { isPlainlyPrivate } from './addresses.ts'

export interface TransportRequest {
  readonly url: URL
  readonly method: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: Uint8Array
  /** The checked addresses. The name is not resolved again, so that it cannot change in between. */
  readonly addresses?: readonly string[]
  readonly proxy?: string
  readonly signal: AbortSignal
}

export interface TransportResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string | string[] | undefined>>
  readonly body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>
}

/** The host's network. It applies no rule and follows no redirect. */
export interface Transport {
  resolve(hostname: string): Promise<readonly string[]>
  proxyFor(url: URL): Promise<string | undefined>
  /** Whether `send` fails unless an HTTPS server has a trusted certificate for the URL's host. */
  verifiesCertificates(): boolean
  send(request: TransportRequest): Promise<TransportResponse>
}

export function hostTransport(environment: () => Promise<NodeJS.ProcessEnv> = loginEnvironment): Transport {
  let trust: Promise<SecureContext> | undefined
  const secureContext = (): Promise<SecureContext> =>
    (trust ??= environment()
      .then((variables) => systemCertificates(variables))
      .then((ca) => createSecureContext({ ca, allowPartialTrustChain: true })))
  return {
    resolve: async (hostname) => (await lookup(hostname, { all: true })).map(({ address }) => address),
    async proxyFor(url) {
      const variables = await environment()
      if (bypassesProxy(url, variables)) return undefined
      // Only a mirror has a private address, and the system's proxy rarely reaches the local network.
      return proxyFor(url, variables) ?? (isPlainlyPrivate(url) ? undefined : systemProxyFor(url))
    },
    // Node reads this at each connection.
    verifiesCertificates: () => process.env.NODE_TLS_REJECT_UNAUTHORIZED !== '0',
    async send({ url, method, headers, body, addresses, proxy, signal }) {
      const isSecure = url.protocol === 'https:'
      const tls = isSecure || proxy?.startsWith('https:') ? { secureContext: await secureContext() } : {}
      const options: RequestOptions = {
        method,
        headers,
        signal,
        ...tls,
        agent: proxy === undefined ? false : await proxyAgent(proxy, isSecure, tls),
        ...(addresses && proxy === undefined && { lookup: pinnedLookup(addresses) }),
      }
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const sent = (isSecure ? httpsRequest : httpRequest)(url, options, resolve)
        sent.on('error', reject).end(body)
      })
      // A proxy's refusal of the tunnel must not pass for the server's own response.
      if (isSecure && !('encrypted' in response.socket)) {
        response.destroy()
        throw Object.assign(new Error('proxy'), { code: `the proxy answered ${response.statusCode}` })
      }
      return { status: response.statusCode ?? 0, headers: response.headers, body: response }
    },
  }
}

async function proxyAgent(proxy: string, isSecure: boolean, tls: { secureContext?: SecureContext }): Promise<Agent> {
  if (!URL.canParse(proxy)) throw Object.assign(new Error('proxy'), { code: 'the proxy variable is not a URL' })
  if (proxy.startsWith('socks'))
    return new (await import('socks-proxy-agent')).SocksProxyAgent(proxy.replace(/^socks5:/, 'socks5h:'))
  if (isSecure) return new (await import('https-proxy-agent')).HttpsProxyAgent(proxy, tls)
  return new (await import('http-proxy-agent')).HttpProxyAgent(proxy, tls)
}
