/** A real HTTPS client with certificate verification, one overall deadline, no redirects and bounded response sizes. */
import { request as requestPlain } from 'node:http'
import { Agent, request } from 'node:https'
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http'
import { pinnedLookup } from '../../../kernel/pinned-lookup.node.ts'
import type { OutboundResponse, OutboundCall, OutboundTransport } from './egress.ts'

/** A response contains a patch or a few converted objects, so this allows for twice the largest request. */
const responseBytesMax = 8 * 1024 * 1024
const agentsMax = 64
const idleMs = 30_000

/** Creates a transport that reuses connections. `close` closes them. */
export function httpsTransport(): { readonly perform: OutboundTransport; close(): void } {
  const agents = new Map<string, Agent>()
  const agentFor = (authorities: string): Agent => {
    let agent = agents.get(authorities)
    if (agent) return agent
    if (agents.size >= agentsMax) {
      for (const old of agents.values()) old.destroy()
      agents.clear()
    }
    agent = new Agent({ keepAlive: true, timeout: idleMs, scheduling: 'lifo' })
    agents.set(authorities, agent)
    return agent
  }
  return {
    perform: (call) =>
      attempt(
        call,
        agentFor(
          `${call.insecure ? 'insecure' : ''} ${call.serverName ?? ''} ${call.certificate?.chain ?? ''} ${call.authorities ?? ''}`,
        ),
        true,
      ),
    close() {
      for (const agent of agents.values()) agent.destroy()
      agents.clear()
    },
  }
}

function attempt(call: OutboundCall, agent: Agent, mayRepeat: boolean): Promise<OutboundResponse> {
  const begun = performance.now()
  return new Promise((resolve) => {
    let done = false
    const finish = (answer: OutboundResponse): void => {
      if (done) return
      done = true
      clearTimeout(deadline)
      resolve(answer)
      sent?.destroy()
    }
    const deadline = setTimeout(() => finish({ problem: 'context deadline exceeded' }), call.timeoutMs)
    let sent: ReturnType<typeof request> | undefined
    try {
      const requestOptions = {
        method: call.method ?? 'POST',
        headers: { ...(call.headers as OutgoingHttpHeaders), 'content-length': Buffer.byteLength(call.body) },
        ...(call.addresses && { lookup: pinnedLookup(call.addresses) }),
      }
      sent = call.url.startsWith('http:')
        ? requestPlain(call.url, requestOptions)
        : request(call.url, {
            ...requestOptions,
            agent,
            ...(call.authorities === undefined ? {} : { ca: call.authorities }),
            ...(call.serverName === undefined ? {} : { servername: call.serverName }),
            ...(call.insecure ? { rejectUnauthorized: false } : {}),
            ...(call.certificate ? { cert: call.certificate.chain, key: call.certificate.key } : {}),
          })
    } catch (error) {
      finish({ problem: problemText(error, call) })
      return
    }
    sent.on('response', (response) => {
      read(
        response,
        (answer) => {
          // The request is complete, so keep its connection for reuse.
          sent = undefined
          finish(answer)
        },
        (problem) => finish({ problem }),
        call,
      )
    })
    sent.on('error', (error: NodeJS.ErrnoException) => {
      // The server may have just closed a reused connection, so retry.
      if (!done && mayRepeat && sent?.reusedSocket && (error.code === 'ECONNRESET' || error.code === 'EPIPE')) {
        done = true
        clearTimeout(deadline)
        void attempt(
          { ...call, timeoutMs: Math.max(1, call.timeoutMs - (performance.now() - begun)) },
          agent,
          false,
        ).then(resolve)
        return
      }
      finish({ problem: problemText(error, call) })
    })
    sent.end(call.body)
  })
}

function read(
  response: IncomingMessage,
  answer: (answer: OutboundResponse) => void,
  fail: (problem: string) => void,
  call: OutboundCall,
): void {
  const parts: Buffer[] = []
  let bytes = 0
  response.on('data', (part: Buffer) => {
    bytes += part.length
    if (bytes > responseBytesMax) fail('http: response body too large')
    else parts.push(part)
  })
  response.on('end', () => {
    const { 'retry-after': retryAfter, 'cache-control': cacheControl } = response.headers
    answer({
      status: response.statusCode ?? 0,
      contentType: response.headers['content-type'] ?? '',
      ...(retryAfter === undefined ? {} : { retryAfter }),
      ...(cacheControl === undefined ? {} : { cacheControl }),
      body: Buffer.concat(parts).toString('utf8'),
    })
  })
  response.on('error', (error) => fail(problemText(error, call)))
  response.on('aborted', () => fail('unexpected EOF'))
}

type Failure = NodeJS.ErrnoException & {
  readonly address?: string
  readonly port?: number
  readonly reason?: string
  readonly cert?: { readonly subjectaltname?: string }
}

const unknownAuthority = new Set([
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'CERT_SIGNATURE_FAILURE',
  'INVALID_CA',
])

/** Translates an error to the message of Go's net/http. */
function problemText(error: unknown, call: OutboundCall): string {
  const failed = error as Failure
  const { code = '', message } = failed
  const { hostname, port } = new URL(call.url)
  const at = `dial tcp ${hostOf(failed.address ?? hostname)}:${failed.port ?? (port === '' ? 443 : port)}`
  if (code === 'ECONNREFUSED') return `${at}: connect: connection refused`
  if (code === 'EHOSTUNREACH') return `${at}: connect: no route to host`
  if (code === 'ENETUNREACH') return `${at}: connect: network is unreachable`
  if (code === 'ETIMEDOUT') return `${at}: i/o timeout`
  if (code === 'ECONNRESET' || code === 'EPIPE') return 'EOF'
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return 'tls: failed to verify certificate: x509: certificate has expired or is not yet valid'
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `tls: failed to verify certificate: x509: ${namesText(failed, call.serverName ?? hostname)}`
  if (unknownAuthority.has(code))
    return 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
  if (code === 'EPROTO' || code.startsWith('ERR_SSL_'))
    return /wrong version number|packet length|http request/i.test(message)
      ? 'http: server gave HTTP response to HTTPS client'
      : `remote error: tls: ${message}`
  return message
}

function namesText({ cert }: Failure, wanted: string): string {
  const names = (cert?.subjectaltname ?? '')
    .split(', ')
    .filter((each) => each !== '')
    .map((each) => each.replace(/^(DNS|IP Address):/, ''))
  const isAddress = /^[\d.]+$|:/.test(wanted)
  if (names.length === 0)
    return isAddress
      ? `cannot validate certificate for ${wanted} because it doesn't contain any IP SANs`
      : 'certificate is not valid for any names, but wanted to match ' + wanted
  return `certificate is valid for ${names.join(', ')}, not ${wanted}`
}

function hostOf(address: string): string {
  return address.includes(':') && !address.startsWith('[') ? `[${address}]` : address
}
