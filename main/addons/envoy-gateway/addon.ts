import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** Envoy Gateway and its proxies. Users install it from its published chart or manifest. */
export const envoyGateway: Addon = {
  programs: {
    'envoy-gateway': (node) => lazyProgram(async () => (await import('./commands.ts')).envoyGatewayProgram(node)),
    envoy: (node) => lazyProgram(async () => (await import('./envoy.ts')).envoyProgram(node)),
  },
}
