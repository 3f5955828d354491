import { callCsi } from '../../api/contracts/csi.ts'
import { textResponse } from '../../kernel/http.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { connectToDriver } from '../shared/csi-socket.ts'
import { withFlags } from '../shared/flags.ts'
import { livenessProbeUsage } from './flags.ts'

/** The CSI livenessprobe sidecar, which serves /healthz for a driver that has no HTTP endpoint. */
export const csiLivenessProbe: Program = withFlags(livenessProbeUsage, async (context, flags) => {
  const { service } = await connectToDriver(context, flags)
  context.serveHttp(flags.number('health-port', 9808), (exchange) => {
    void callCsi(service, 'Probe', {}).then(
      ({ ready }) =>
        exchange.respond(ready ? textResponse(200, 'ok') : textResponse(500, 'driver responded but is not ready')),
      (error: Error) => exchange.respond(textResponse(500, error.message)),
    )
  })
  await context.untilSignal('TERM', 'INT')
  return 0
})
