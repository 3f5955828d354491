import { rawBody, readBody } from '../../cli/common/connection/responses.ts'
import type { Status } from '../../api/generated/types.ts'
import { StatusError } from '../../api/machinery/status-error.ts'
import { CliError } from '../../cli/common/cli-error.ts'
import type { ServerAccess } from '../../cli/common/config/kubeconfig.ts'
import { ConnectionError, connectionErrorText } from '../../cli/common/connection/connection-error.ts'
import type { WebSocketConnection } from '../../cli/common/connection/web-socket.ts'
import { channelProtocols, decodeChannel, encodeChannel } from '../../control-plane/apiserver/streams/channel-frames.ts'
import {
  HttpClient,
  HttpTimeout,
  type HttpRequest,
  type HttpResponse,
  type HttpStream,
  type HttpTransport,
} from '../../kernel/http.ts'
import { DialError } from '../../kernel/network/connection.ts'
import { asksForCompletion } from '../../programs/lib/completion.ts'
import type { Host } from '../host/host.ts'
import type { StreamFrame } from '../../api/contracts/kubelet-streams.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { goLookUp } from '../../programs/network/name-lookup.ts'
import { isWrite } from '../../api/machinery/is-write.ts'
import { traceUserRequest, untracedClient } from './request-trace.ts'
import { insecureClient, verifyingClient } from '../../api/machinery/x509/components.ts'
import { commandOf } from '../../node/runtime/processes/user-commands.ts'
import { senderOf } from '../../node/runtime/processes/actor.ts'
import { pausedWriteNotice } from '../../api/machinery/paused-clock.ts'

/**
 * The real kubectl spends about this long on each object of a file, which is enough for a new quota to get its status
 * and take effect. Other objects take effect at once, so the built-in clients skip the pause after them.
 */
const quotaPauseMs = 80

/** Connects to a kubeconfig's API server with its credentials, over the node's network. */
export function serverTransport(context: ProcessContext, host: Host, access: ServerAccess): HttpTransport {
  const url = new URL(access.server)
  const port = Number(url.port) || (url.protocol === 'https:' ? 443 : 80)
  let client: Promise<HttpClient> | undefined
  let wroteQuota = false
  const connected = async (): Promise<HttpClient> => {
    const found = await goLookUp(context, url.hostname.replace(/^\[|\]$/g, ''))
    const address = found.found ? found.addresses[0] : undefined
    if (address === undefined) throw new ConnectionError(connectionErrorText(access.server, 'ENOTFOUND', ''))
    const serverName = access.serverName || url.hostname.replace(/^\[|\]$/g, '')
    const trust = access.insecure
      ? insecureClient(serverName)
      : verifyingClient({ serverName, authorities: access.certificateAuthority ?? '', now: () => context.clock.now() })
    return new HttpClient(
      {
        name: context.actor === 'script' ? untracedClient : 'kubectl',
        sender: () => senderOf(context),
        stack: context.stack,
        clock: context.clock,
        scope: context.scope,
        kernel: host.facts.machine.kernel,
      },
      { address, port },
      undefined,
      url.protocol === 'https:' ? { ...trust, chain: access.clientCertificate } : 'plain',
    )
  }
  const withToken = (request: HttpRequest): HttpRequest =>
    access.token && !request.headers['authorization']
      ? { ...request, headers: { ...request.headers, authorization: `Bearer ${access.token}` } }
      : request
  const asCliError = (error: unknown): unknown => {
    if (error instanceof DialError)
      return new ConnectionError(
        connectionErrorText(
          access.server,
          error.code === 'refused' ? 'ECONNREFUSED' : error.code === 'timeout' ? 'ETIMEDOUT' : undefined,
          error.message,
        ),
        { cause: error },
      )
    if (error instanceof Error && error.message.includes('tls: '))
      return new ConnectionError(connectionErrorText(access.server, undefined, error.message))
    return error instanceof HttpTimeout
      ? new ConnectionError(connectionErrorText(access.server, 'ETIMEDOUT', ''))
      : error
  }
  const through = async <T>(request: HttpRequest, act: (to: HttpClient) => Promise<T>): Promise<T> => {
    try {
      const to = await (client ??= connected())
      const { kernel } = host.facts.machine
      if (wroteQuota) await context.sleep(quotaPauseMs)
      const writes = isWrite(request.method, request.path)
      wroteQuota = writes && /^\/api\/v1\/namespaces\/[^/]+\/resourcequotas\b/.test(request.path)
      if (kernel.instant && writes) {
        await context.write(2, pausedWriteNotice)
        await new Promise<void>((resolve) => {
          const timer = kernel.scheduleOnClock(kernel.now(), resolve)
          context.scope.onClose(() => timer.cancel())
        })
      }
      // A Tab is not a command, so its requests get no story.
      if (context.actor === 'user' && !asksForCompletion(context))
        traceUserRequest(kernel, host.facts.machine.name, request, commandOf(context))
      return await act(to)
    } catch (error) {
      throw asCliError(error)
    }
  }
  return {
    request: (request, options) => through(request, (to) => to.request(withToken(request), options)),
    stream: (request, options) =>
      through(request, async (to) => asByteStream(await to.stream(withToken(request), options))),
  }
}

/**
 * Converts a simulated stream to the bytes that commands read. In the simulation, watch events are objects, and a short
 * body is part of the response head.
 */
function asByteStream(stream: HttpStream): HttpStream {
  const { response } = stream
  const { status, body } = response
  const whole = status < 400 && body !== undefined ? encoder.encode(rawBody(response)) : undefined
  return {
    response,
    onData: (handler) =>
      whole
        ? handler(whole)
        : stream.onData((data) =>
            handler(
              Array.isArray(data) ? encoder.encode(data.map((event) => `${JSON.stringify(event)}\n`).join('')) : data,
            ),
          ),
    onEnd: (handler) => stream.onEnd(handler),
    send: (data, bytes) => stream.send(data, bytes),
    cancel: () => stream.cancel(),
  }
}

const encoder = new TextEncoder()
const protocol = channelProtocols[0]!

/** Opens the channels of exec or attach. In the simulation, frames are passed directly instead of over a WebSocket. */
export async function openChannels(
  context: ProcessContext,
  transport: HttpTransport,
  path: string,
  headers: Readonly<Record<string, string>>,
): Promise<WebSocketConnection> {
  const stream = await transport.stream({ method: 'GET', path, headers })
  if (stream.response.status >= 400) throw refusalOf(stream.response)
  return {
    protocol: protocol.name,
    onMessage: (handler) =>
      stream.onData((data) => {
        const frame = data as StreamFrame
        if ('note' in frame && frame.note) return context.relayNote(frame.note)
        const message = encodeChannel(frame, protocol)
        if (message instanceof Uint8Array) handler(message)
      }),
    onClose: (handler) => stream.onEnd(handler),
    send(bytes) {
      const frame = decodeChannel(bytes, protocol)
      if (frame) stream.send(frame)
    },
    close: () => stream.cancel(),
  }
}

/** Builds the error for a rejected exec or attach request. */
export function refusalOf(response: HttpResponse): Error {
  const text = readBody(response)
  try {
    const status = JSON.parse(text) as Status
    if (status.kind === 'Status') return new StatusError(status)
  } catch {
    // Not a Status object, so the body is shown as it is.
  }
  return new CliError(`unable to upgrade connection: ${text}`)
}
