import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { isKeyPair, parsePrivateKey } from '../../../api/machinery/x509/keys.ts'
import type { ServerExchange } from '../../../kernel/http.ts'
import { receivedContent, statusText } from '../../../kernel/http1.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { Scope } from '../../../kernel/scope.ts'
import type { ServerCertificate, TlsServer } from '../../../kernel/tls.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { isLenient, tolerates } from '../../lib/lenient-flags.ts'
import { systemAuthorities, type TlsChoice } from '../../network/tls/peers.ts'
import { nodeTlsError } from '../../network/tls/error-texts.ts'
import { fetchWeb, type WebAddress, type WebFailure } from '../../network/http-client.ts'
import { reportMissingConsent } from '../../network/internet.ts'
import type { Callback } from './engine.ts'
import { bindOrThrow, connectFailure, lookupFailure, type SystemFailure } from './network-errors.ts'

export interface Message {
  readonly headers: Readonly<Record<string, string>>
  readonly body: Uint8Array
}

export interface Incoming extends Message {
  readonly method: string
  readonly url: string
  readonly from: Endpoint
}

export interface Outgoing extends WebAddress {
  readonly method: string
  readonly headers: Message['headers']
  /** The host decodes a compressed download, as `fetch` does. */
  readonly decodes?: boolean
  readonly tls: Pick<TlsChoice, 'insecure' | 'authorities' | 'chain' | 'serverName'>
}

function failureOf(failure: WebFailure): SystemFailure {
  if (failure.kind === 'unresolved') return lookupFailure(failure.host, failure.again)
  if (failure.kind === 'lost') return { message: 'socket hang up', code: 'ECONNRESET' }
  if (failure.kind !== 'tls') return connectFailure(failure.kind, failure)
  const { error, code } = nodeTlsError(failure.error)
  return { message: error, code }
}

/** The error of `https.createServer` for its `cert` and `key`. Without either, only the handshakes fail. */
function keyPairError({ certificate, key }: ServerCertificate): Error | undefined {
  const [[leaf], privateKey] = [certificatesOf(certificate), parsePrivateKey(key)]
  const error = (message: string, code: string): Error => Object.assign(new Error(`error:${message}`), { code })
  if (certificate && !leaf) return error('0480006C:PEM routines::no start line', 'ERR_OSSL_PEM_NO_START_LINE')
  if (key && !privateKey) return error('1E08010C:DECODER routines::unsupported', 'ERR_OSSL_UNSUPPORTED')
  if (leaf && privateKey && !isKeyPair(privateKey, leaf.publicKey))
    return error('05800074:x509 certificate routines::key values mismatch', 'ERR_OSSL_X509_KEY_VALUES_MISMATCH')
  return undefined
}

function tlsServer(context: ProcessContext, pair: ServerCertificate): TlsServer {
  const isUsable = pair.certificate !== '' && pair.key !== '' && !keyPairError(pair)
  return {
    certificateFor: () => (isUsable ? pair : undefined),
    protocols: ['http/1.1'],
    takesPlain: isLenient(context, "Node's refusal of plain HTTP on an HTTPS port", 'both are served', '0.7'),
  }
}

function trustedAuthorities(context: ProcessContext): string {
  const path = context.env.get('NODE_EXTRA_CA_CERTS')
  const extra = path ? ifReadable(() => context.files.readText(context.path(path))) : undefined
  return `${systemAuthorities(context)}\n${extra ?? ''}`
}

/** The host calls for HTTP servers and clients. Requests and responses cross whole. */
export function webCalls(context: ProcessContext) {
  const exchanges = new Map<number, ServerExchange>()
  const servers = new Map<number, (isGraceful: boolean) => void>()
  const requests = new Map<number, Scope>()
  let last = 0
  return {
    checkKeyPair: (pair: ServerCertificate) => {
      const error = keyPairError(pair)
      if (error && !tolerates(context, 'node', error.message, '0.7')) throw error
    },
    /** `events` gets each request, and its number alone if the client gives up. */
    listenHttp: (
      host: string,
      wanted: number,
      pair: ServerCertificate | undefined,
      events: Callback<[exchange: number, request?: Incoming]>,
    ) => {
      const { address, port } = bindOrThrow(context, host, wanted)
      const accept = (exchange: ServerExchange): void => {
        const id = ++last
        exchanges.set(id, exchange)
        exchange.onCancel(() => exchanges.delete(id) && events.call(id))
        const { request, source } = exchange
        events.call(id, { method: request.method, url: request.path, from: source, ...receivedContent(request) })
      }
      const stop = context.serveHttp(port, accept, address, pair && tlsServer(context, pair))
      servers.set(++last, (isGraceful) => {
        stop(isGraceful)
        if (!isGraceful) events.close()
      })
      return { id: last, address, port }
    },
    /** Stops listening. Unless it is graceful, it also ends the open connections. */
    closeHttp: (id: number, isGraceful: boolean) => {
      servers.get(id)?.(isGraceful)
      if (!isGraceful) servers.delete(id)
    },
    respond: (id: number, status: number, headers: Message['headers'], body: Uint8Array) => {
      exchanges.get(id)?.respond({ status, headers, body })
      exchanges.delete(id)
    },
    request: (
      { method, headers, decodes, tls: choice, ...address }: Outgoing,
      body: Uint8Array | undefined,
      answer: Callback<[failure: SystemFailure | null, response?: Message & { readonly status: number }]>,
    ) => {
      const id = ++last
      const scope = context.scope.child()
      requests.set(id, scope)
      scope.onClose(() => {
        if (requests.delete(id)) answer.close()
      })
      const tls =
        address.scheme === 'https'
          ? { authorities: trustedAuthorities(context), takesCommonName: true, ...choice }
          : undefined
      const decode = decodes ? (['gzip', 'deflate', 'br'] as const) : undefined
      void fetchWeb(context, address, { method, headers, body }, { scope, tls, decode })
        .then((result) => reportMissingConsent(context, result))
        .then((result) => {
          if (!requests.delete(id)) return
          scope.close()
          if (!result.ok) return answer.last(failureOf(result.failure))
          answer.last(null, { status: result.response.status, headers: result.response.headers, body: result.body })
        })
      return id
    },
    statusText: (status: number) => statusText(status, ''),
    abortRequest: (id: number) => requests.get(id)?.close(),
  }
}
