import type { Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { withSubcommands } from '../shared/published/subcommands.ts'
import { certgen } from './certgen.ts'
import { server } from './server.ts'
import { shutdown, shutdownManager } from './shutdown-manager.ts'

/** The `envoy-gateway` executable. */
export const envoyGatewayProgram = (node: AddonNode): Program =>
  withSubcommands('envoy-gateway', {
    server: {
      flags: [{ name: 'config-path', short: 'c', type: 'string' }],
      run: (context, flags) => server(node, context, flags.text('config-path')),
    },
    certgen: {
      flags: [
        { name: 'overwrite', short: 'o', type: 'bool' },
        { name: 'disable-topology-injector', type: 'bool' },
      ],
      run: certgen,
    },
    'envoy shutdown-manager': {
      flags: [{ name: 'ready-timeout', type: 'duration', default: '610s' }],
      run: shutdownManager,
    },
    'envoy shutdown': {
      flags: [
        { name: 'drain-timeout', type: 'duration', default: '60s' },
        { name: 'min-drain-duration', type: 'duration', default: '10s' },
      ],
      run: shutdown,
    },
  })
