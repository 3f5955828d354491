import { textResponse } from '../../../kernel/http.ts'
import { listenDatagrams, type DatagramPeer } from '../../network/datagrams.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goListen, goText, untilKilled } from '../../network/go-http.ts'
import { goLog } from '../../lib/go-log.ts'
import { selfSignedServer } from '../../../api/machinery/x509/self-signed-server.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/**
 * `agnhost porter`: for each variable such as `SERVE_PORT_9001` (also `SERVE_TCP_PORT_…`, `SERVE_TLS_PORT_…`,
 * `SERVE_UDP_PORT_…`, `SERVE_SCTP_PORT_…`), serves the variable's value on that port.
 */
export async function porter(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, { 'json-response': false })
  if (!flags) return 1
  const stopped = untilKilled(context)
  for (const [name, value] of context.env) {
    const [, protocol, digits] = /^SERVE_(?:(TCP|TLS|UDP|SCTP)_)?PORT_(\d+)$/.exec(name) ?? []
    if (digits === undefined) continue
    const port = Number(digits)
    if (protocol === 'UDP') {
      listenDatagrams(context, port, (_bytes, from) => from.send(new TextEncoder().encode(value)))
      await goLog(context, `Started UDP server on port ${port}`)
      continue
    }
    if (protocol === 'SCTP') {
      const answer = (_bytes: Uint8Array, from: DatagramPeer): void => {
        from.send(new TextEncoder().encode(value))
        from.close()
      }
      listenDatagrams(context, port, answer, '*', 'sctp')
      await goLog(context, 'Started SCTP server')
      continue
    }
    const tls = protocol === 'TLS' ? localhostServer(context) : undefined
    await goListen(
      context,
      port,
      (exchange) => {
        const about = JSON.stringify({ Method: exchange.request.method, Body: value })
        exchange.respond(flags.values['json-response'] ? textResponse(200, about, 'application/json') : goText(value))
      },
      undefined,
      tls,
    )
  }
  return stopped
}

/** A TLS server with a self-signed certificate for localhost, like the one in the real image. */
const localhostServer = (context: ProcessContext): TlsServer =>
  selfSignedServer({
    subject: [{ type: 'O', value: 'Acme Co' }],
    names: { ipAddresses: ['127.0.0.1', '::1'] },
    random: context.stack.network.kernel.random.stream(`certificate of ${context.hostname}`),
    now: () => context.clock.now(),
  })
