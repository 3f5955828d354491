import type { ServerExchange } from '../../../kernel/http.ts'
import { DialError } from '../../../kernel/network/connection.ts'
import { dialBytes, listenBytes, type ByteStream } from '../../network/byte-stream.ts'
import { receivedContent } from '../../../kernel/http1.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { pythonTlsError } from '../../network/tls/error-texts.ts'
import { fetchWeb, parseWebAddress, type WebFailure } from '../../network/http-client.ts'
import { raise } from './exceptions.ts'
import { traceback } from './execute.ts'
import type { Machine } from './machine.ts'
import { Dict, Native, Raised, Tuple, type Value } from './values.ts'
import { reportMissingConsent } from '../../network/internet.ts'
import { bindAddress, BindError } from '../../network/bind.ts'

const texts: Readonly<Record<string, readonly [string, string]>> = {
  refused: ['ECONNREFUSED', 'Connection refused'],
  unreachable: ['EHOSTUNREACH', 'No route to host'],
  timeout: ['ETIMEDOUT', 'timed out'],
  lost: ['ECONNRESET', 'Connection reset by peer'],
}

/** Connections, servers and requests for Python's socket, http and urllib. */
export function networkCalls(context: ProcessContext): Readonly<Record<string, Native['act']>> {
  const streams = new Map<bigint, ByteStream>()
  const accepted = new Map<
    bigint,
    { readonly waiting: bigint[]; wake: (() => void) | undefined; readonly stop: () => void }
  >()
  let last = 0n
  const keep = (stream: ByteStream): bigint => {
    streams.set(++last, stream)
    return last
  }
  const failure = (machine: Machine, kind: string): never => {
    const [code, message] = texts[kind] ?? texts.lost!
    throw new Raised(machine.systemError(code, message))
  }
  const bind = <T>(machine: Machine, act: () => T): T => {
    try {
      return act()
    } catch (error) {
      throw error instanceof BindError ? new Raised(machine.systemError(error.code, error.message)) : error
    }
  }
  return {
    dial: function* (machine, [address, port]) {
      const dialled = dialBytes(context, { address: String(address), port: Number(port) }).catch((error: unknown) =>
        error instanceof DialError ? error.code : 'lost',
      )
      const stream = yield* machine.wait(dialled)
      return typeof stream === 'string' ? failure(machine, stream) : keep(stream)
    },
    listen: (machine, [address, port]) => {
      const id = ++last
      const stop = bind(machine, () =>
        listenBytes(
          context,
          Number(port),
          (stream) => {
            const server = accepted.get(id)!
            server.waiting.push(keep(stream))
            server.wake?.()
          },
          bindAddress(context, String(address), Number(port)),
        ),
      )
      accepted.set(id, { waiting: [], wake: undefined, stop })
      return id
    },
    accept: function* (machine, [server]) {
      const own = accepted.get(server as bigint) ?? raise('OSError', 9n, 'Bad file descriptor')
      while (own.waiting.length === 0) {
        yield* machine.wait(
          new Promise<void>((resolve) => {
            own.wake = resolve
          }),
        )
      }
      const id = own.waiting.shift()!
      const { remote } = streams.get(id)!
      return new Tuple([id, new Tuple([remote.address, BigInt(remote.port)])])
    },
    receive: function* (machine, [stream, most]) {
      const own = streams.get(stream as bigint) ?? raise('OSError', 9n, 'Bad file descriptor')
      return (yield* machine.wait(own.read(Number(most)))) ?? new Uint8Array()
    },
    send: (machine, [stream, data]) => {
      const own = streams.get(stream as bigint) ?? raise('OSError', 9n, 'Bad file descriptor')
      if (own.reset) throw new Raised(machine.systemError('ECONNRESET', 'Connection reset by peer'))
      own.write((data as Uint8Array).slice())
      return BigInt((data as Uint8Array).length)
    },
    close: (_, [id]) => {
      streams.get(id as bigint)?.close()
      accepted.get(id as bigint)?.stop()
      streams.delete(id as bigint)
      return null
    },
    /**
     * Serves HTTP. The handler receives the method, path, headers, body and client, and returns the status, headers and
     * body.
     */
    serve: (machine, [address, port, answer = null]) => {
      const stop = bind(machine, () =>
        context.serveHttp(
          Number(port),
          (exchange) => void serveOne(machine, exchange, answer),
          bindAddress(context, String(address), Number(port)),
        ),
      )
      return new Native('stop', (_, [isGraceful]) => {
        stop(isGraceful === true)
        return null
      })
    },
    fetch: function* (machine, [url, method, headers, body, seconds, decodes]) {
      const address = parseWebAddress(String(url))
      if (!address || !/^https?:/.test(String(url))) return raise('ValueError', `unknown url type: '${String(url)}'`)
      const sent = Object.fromEntries(
        [...(headers as Dict).entries.values()].map(({ key, value }) => [String(key).toLowerCase(), String(value)]),
      )
      const result = yield* machine.wait(
        fetchWeb(
          context,
          address,
          { method: String(method), headers: sent, ...(body instanceof Uint8Array ? { body } : {}) },
          {
            ...(typeof seconds === 'bigint' || typeof seconds === 'number'
              ? { timeoutMs: Number(seconds) * 1000 }
              : {}),
            decode: decodes === true ? ['gzip', 'deflate'] : undefined,
          },
        ).then((each) => reportMissingConsent(context, each)),
      )
      if (!result.ok) return failed(result.failure)
      return new Tuple([BigInt(result.response.status), Dict.of(Object.entries(result.response.headers)), result.body])
    },
  }
}

function failed(failure: WebFailure): Value {
  if (failure.kind === 'unresolved')
    return failure.again ? '[Errno -3] Temporary failure in name resolution' : '[Errno -2] Name or service not known'
  if (failure.kind === 'tls') return pythonTlsError(failure.error)
  return {
    refused: '[Errno 111] Connection refused',
    unreachable: '[Errno 113] No route to host',
    timeout: 'timed out',
    lost: 'Remote end closed connection without response',
  }[failure.kind]
}

async function serveOne(machine: Machine, exchange: ServerExchange, answer: Value): Promise<void> {
  const { method, path } = exchange.request
  const { headers, body } = receivedContent(exchange.request)
  try {
    const given = [
      method,
      path,
      Dict.of(Object.entries(headers)),
      body.slice(),
      new Tuple([exchange.source.address, BigInt(exchange.source.port)]),
    ]
    const [status, sent, bytes] = ((await machine.drive(machine.call(answer, given))) as Tuple).items
    exchange.respond({
      status: Number(status),
      headers: Object.fromEntries(
        [...(sent as Dict).entries.values()].map(({ key, value }) => [String(key).toLowerCase(), String(value)]),
      ),
      body: bytes as Uint8Array,
    })
  } catch (error) {
    if (!(error instanceof Raised)) throw error
    const line = '-'.repeat(40)
    const text = await machine.drive(traceback(machine, error))
    await machine.context.stderr.write(
      `${line}\nException occurred during processing of request from ('${exchange.source.address}', ${exchange.source.port})\n${text}${line}\n`,
    )
    if (exchange.abort) exchange.abort()
    else exchange.respond({ status: 500, headers: {} })
  }
}
