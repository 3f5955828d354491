/** The sidecar that keeps a terminating Envoy serving until load balancers have stopped sending to it. */
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { textResponse } from '../../kernel/http.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { goFetch, goListen, goRoutes } from '../../programs/network/go-http.ts'
import { log, ports } from './environment.ts'

const readyFile = '/tmp/shutdown-ready'

/** `envoy-gateway envoy shutdown-manager`. Envoy's preStop hook waits at /shutdown/ready. */
export async function shutdownManager(context: ProcessContext, flags: FlagValues): Promise<number> {
  const stopping = context.untilSignal('TERM', 'INT')
  let waiting = 0
  const routes = goRoutes({
    '/healthz': () => textResponse(200, ''),
    '/shutdown/ready': async () => {
      const deadline = context.clock.now() + flags.duration('ready-timeout')
      log(context, 'INFO', 'shutdown-manager', 'received shutdown ready request')
      waiting++
      while (!context.files.exists(readyFile) && context.clock.now() < deadline) await context.sleep(1000)
      waiting--
      return textResponse(context.files.exists(readyFile) ? 200 : 500, '')
    },
  })
  if (!(await goListen(context, ports.shutdown, routes))) return 1
  log(context, 'INFO', 'shutdown-manager', 'starting shutdown manager')
  await stopping
  do await context.sleep(100)
  while (waiting > 0)
  return 0
}

/** `envoy-gateway envoy shutdown`, the sidecar's preStop hook: fails Envoy's readiness, and waits for it to drain. */
export async function shutdown(context: ProcessContext, flags: FlagValues): Promise<number> {
  const admin = `http://127.0.0.1:${ports.admin}`
  const deadline = context.clock.now() + flags.duration('drain-timeout')
  await goFetch(context, `${admin}/healthcheck/fail`, { method: 'POST' })
  await context.sleep(flags.duration('min-drain-duration'))
  while (context.clock.now() < deadline) {
    const reply = await goFetch(context, `${admin}/stats?filter=downstream_rq_active`)
    if (!reply.ok || reply.text.endsWith(': 0\n')) break
    await context.sleep(1000)
  }
  context.files.write(readyFile, '')
  return 0
}
