import { X509Certificate } from 'node:crypto'
import type { Agent, OutgoingHttpHeaders } from 'node:http'
import type { Agent as HttpsAgent, RequestOptions } from 'node:https'
import { checkServerIdentity, createSecureContext, type PeerCertificate } from 'node:tls'
// Release 2 of @kubernetes/client-node does not load on Node 20.
import { KubeConfig } from 'client-node-1/dist/config.js'
import { proxyFor } from '../../host/proxy.ts'
import { currentCertificates, systemCertificates } from '../../host/system-certificates.ts'
import { readTextFile } from '../../host/read-text-file.ts'
import { ConnectionError } from './connection-error.ts'
import { runExecPlugin, type PluginHost } from './exec-plugin.ts'
import type { KubeContext } from './kubeconfig.ts'

export interface Credentials {
  readonly options: RequestOptions & { readonly agent: Agent; readonly headers: OutgoingHttpHeaders }
  /** When the plugin has to run again. */
  readonly expiresAt: number
  /** Texts to remove from whatever the server sends. */
  readonly secrets: readonly string[]
  /** What to say if the server rejects them. */
  rejection(): string
}

const base64 = (text = ''): string => Buffer.from(text).toString('base64')

/** Reads the context's files and runs its plugin. */
export async function loadCredentials(context: KubeContext, host: PluginHost): Promise<Credentials> {
  const { cluster, user, summary } = context
  const caData = cluster['certificate-authority-data'] || base64(read(cluster, 'certificate-authority'))
  const ownToken = read(user, 'tokenFile').trim() || user.token.trim() || user['auth-provider']?.config['id-token']
  const issued = ownToken ? {} : await runExecPlugin(context, caData, host)
  const token = ownToken || issued.token || ''
  const certData =
    user['client-certificate-data'] || base64(read(user, 'client-certificate') || issued.clientCertificateData)
  const keyData = user['client-key-data'] || base64(read(user, 'client-key') || issued.clientKeyData)
  const { username, password } = user

  const proxy = proxyUrl(context, host.environment)
  const config = new KubeConfig()
  config.loadFromClusterAndUser(
    {
      name: 'cluster',
      server: summary.server,
      caData,
      skipTLSVerify: isInsecure(context),
      tlsServerName: cluster['tls-server-name'],
      proxyUrl: proxy,
    },
    { name: 'user', token, certData, keyData, username, password },
  )
  const options = { headers: impersonation(user) } as Credentials['options']
  await config.applyToHTTPSOptions(options)
  const tls = await tlsOptions(context, options, host.environment)
  // On the agent, because Node 24 reuses no connection for a request that has its own identity check.
  Object.assign((options.agent as HttpsAgent).options, tls)
  Object.assign(options.agent, { keepAlive: true })
  if (proxy?.startsWith('https:')) {
    // kubectl verifies a proxy against the cluster's CA alone; a company's proxy rarely has that one.
    const own = currentCertificates(Buffer.from(caData, 'base64').toString())
    const ca = [...(await systemCertificates(host.environment)), ...own]
    const proxyRequestOptions = { ca, allowPartialTrustChain: true, rejectUnauthorized: !isInsecure(context) }
    Object.assign(options.agent, { proxyRequestOptions })
  }
  const expiresAt = Date.parse(issued.expirationTimestamp ?? '')
  return {
    options,
    // An expiry in the past, as with a wrong clock, must not run the plugin for every request.
    expiresAt: expiresAt > Date.now() ? expiresAt : Infinity,
    secrets: [token, base64(token), keyData, password, password && base64(`${username}:${password}`)].filter(Boolean),
    rejection() {
      const validTo = new Date(certData && new X509Certificate(Buffer.from(certData, 'base64')).validTo)
      return validTo.getTime() < Date.now()
        ? `The client certificate expired on ${validTo.toISOString().slice(0, 10)}.`
        : 'The server rejected the credentials (401). They may have expired.'
    },
  }
}

/** Node's defaults differ from Go's in which authorities they accept. */
async function tlsOptions({ cluster, summary }: KubeContext, given: RequestOptions, environment: NodeJS.ProcessEnv) {
  const name = cluster['tls-server-name'] || new URL(summary.server).hostname.replace(/^\[|\]$/g, '')
  const settings = {
    ca: given.ca ? currentCertificates(given.ca.toString()) : await systemCertificates(environment),
    cert: given.cert,
    key: given.key,
    // Any listed certificate is a trust anchor, not only a self-signed root.
    allowPartialTrustChain: true,
  }
  return {
    secureContext: createSecureContext(settings),
    // Through a SOCKS proxy, Node would check a server that is given by address against "localhost".
    checkServerIdentity: (_: string, certificate: PeerCertificate) => checkServerIdentity(name, certificate),
  }
}

function proxyUrl({ cluster, summary }: KubeContext, environment: NodeJS.ProcessEnv): string | undefined {
  const url = cluster['proxy-url'] || proxyFor(new URL(summary.server), environment)
  if (url && !(/^(https?|socks\w*):/i.test(url) && URL.canParse(url))) {
    const source = cluster['proxy-url'] ? 'proxy-url in the kubeconfig' : 'The HTTPS_PROXY or HTTP_PROXY variable'
    throw new ConnectionError('failed', `${source} is not an http, https or socks5 URL.`)
  }
  // kubectl lets the proxy resolve the host name, which socks-proxy-agent does only for socks5h.
  return url?.replace(/^socks5:/i, 'socks5h:')
}

export function isInsecure({ cluster, summary }: KubeContext): boolean {
  return cluster['insecure-skip-tls-verify'] || summary.server.startsWith('http:')
}

/** The error names the field and not its value, which may be a key pasted into the wrong field. */
function read<Field extends string>(entry: Readonly<Record<NoInfer<Field>, string>>, field: Field): string {
  try {
    return entry[field] && readTextFile(entry[field])
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new ConnectionError('failed', `The file named by ${field} in the kubeconfig cannot be read (${code}).`)
  }
}

function impersonation(user: KubeContext['user']): OutgoingHttpHeaders {
  const headers: Record<string, string | string[]> = { user: user.as, uid: user['as-uid'], group: user['as-groups'] }
  for (const [key, values] of Object.entries(user['as-user-extra']))
    headers[`extra-${encodeURIComponent(key)}`] = values
  return Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) => (value.length > 0 ? [[`impersonate-${name}`, value]] : [])),
  )
}
