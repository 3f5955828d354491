import { extensionsManual } from '../../../api/kinds/routing-extensions.ts'
import { textResponse, type HttpHandler, type HttpResponse } from '../../../kernel/http.ts'
import { noteText } from '../../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { bindAll } from '../../../programs/network/bind.ts'
import { certificateOf } from '../../../programs/servers/placeholder.ts'

/** Gives the note for a page or configuration that is not simulated, and returns the response that says so. */
export function notImplemented(context: ProcessContext, feature: string): HttpResponse {
  const instead = 'requests get status 501'
  context.notSimulated(feature, instead, { manual: extensionsManual, assumed: { failsRequests: true } })
  return textResponse(501, `${noteText({ feature, instead })}\n`)
}

/** Runs a proxy whose configuration is not simulated. Probes pass, so that charts install. Other requests fail. */
export async function runUnsimulatedProxy(
  context: ProcessContext,
  feature: string,
  ports: readonly number[],
): Promise<number> {
  const response = notImplemented(context, feature)
  if (!context.isMain && context.fromExecSession) return 1
  const stopping = context.untilSignal('TERM', 'INT')
  const handler: HttpHandler = (exchange) => {
    const isProbe = exchange.request.headers['user-agent']?.startsWith('kube-probe/')
    exchange.respond(isProbe ? textResponse(200, '') : response)
  }
  const tls = { takesPlain: true, certificateFor: certificateOf(context) }
  for (const port of new Set([...ports, ...context.expectedPorts]))
    bindAll(context, [''], port, (address) => context.serveHttp(port, handler, address, tls))
  await stopping
  return 0
}
