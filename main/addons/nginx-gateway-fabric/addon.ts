import { lazyProgram } from '../../node/runtime/processes/lazy-program.ts'
import type { Addon } from '../shared/addon.ts'

/** NGINX Gateway Fabric and its proxies. Users install it from its published chart or manifest. */
export const nginxGatewayFabric: Addon = {
  programs: {
    'nginx-gateway': (node) => lazyProgram(async () => (await import('./commands.ts')).gatewayProgram(node)),
    'nginx-gateway-cli': () => lazyProgram(async () => (await import('./nginx.ts')).nginxCommand),
    'nginx-gateway-proxy': (node) => lazyProgram(async () => (await import('./nginx.ts')).nginxProgram(node)),
  },
}
