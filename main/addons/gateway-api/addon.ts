import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'
import { gatewayApiEntry } from './catalogue.ts'

/** The Gateway API's CRDs, with a controller and proxy for one GatewayClass. */
export const gatewayApi: Addon = {
  catalogue: { 'gateway-api': gatewayApiEntry },
  programs: {
    'gateway-controller': (node) =>
      lazyProgram(async () => (await import('./gateway-controller.ts')).gatewayController(node.machine)),
  },
}
