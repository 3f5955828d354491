import type { AppAssumptions } from '../../../../../preload/contract/rehearsal.ts'
import type { HttpHandler } from '../../../../kernel/http.ts'
import type { ProcessContext } from '../../../../node/runtime/processes/program.ts'
import { answer, certificateOf } from '../../../../programs/servers/placeholder.ts'

/**
 * The main process of an application that follows the assumptions. It is idle, so that autoscalers keep their minimum,
 * and it answers the kubelet at once.
 */
export async function placeholderApp(
  context: ProcessContext,
  app: AppAssumptions,
  ports: readonly number[],
  onListening: (isListening: boolean) => void,
  onPortInUse: (port: number) => void,
): Promise<number> {
  const stops: ((graceful: boolean) => void)[] = []
  let inFlight = 0
  let onIdle: (() => void) | undefined
  const handler: HttpHandler = (exchange) => {
    const respond = (): void => exchange.respond(answer(context, exchange.request))
    if (exchange.request.headers['user-agent'] !== 'orrery-traffic') return respond()
    inFlight++
    context.clock.after(app.requestSeconds * 1000, () => {
      respond()
      if (--inFlight === 0) onIdle?.()
    })
  }
  const starting = context.clock.after(app.startupSeconds * 1000, () => {
    const tls = { takesPlain: true, certificateFor: certificateOf(context) }
    const taken = context.stack.listening().filter(({ protocol }) => protocol === 'tcp')
    for (const port of ports)
      if (taken.some((socket) => socket.port === port)) onPortInUse(port)
      else stops.push(context.serveHttp(port, handler, undefined, tls))
    onListening(true)
  })
  context.useMemory(1_048_576)
  do await context.untilSignal('TERM', 'INT', 'QUIT')
  while (app.sigterm === 'ignore')
  if (app.sigterm === 'exit') return 0
  if (app.sigterm === 'serve') await context.sleep(app.shutdownSeconds * 1000)
  starting.cancel()
  for (const stop of stops) stop(true)
  onListening(false)
  if (inFlight > 0) await new Promise<void>((resolve) => (onIdle = resolve))
  // The last response has to leave before the exit resets its connection.
  await context.sleep(10)
  return 0
}
