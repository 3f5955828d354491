import type { FlagDeclaration } from '../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { inClusterClient } from '../../node/network/in-cluster.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { newAuthority, storeSecret } from '../shared/published/certificate-secrets.ts'
import { withSubcommands } from '../shared/published/subcommands.ts'
import { controller, namespaceOf } from './controller.ts'

const controllerFlags: readonly FlagDeclaration[] = [
  { name: 'agent-tls-secret', type: 'string', default: 'agent-tls' },
  { name: 'config', short: 'c', type: 'string' },
  { name: 'gateway', type: 'string' },
  { name: 'gateway-ctlr-name', type: 'string' },
  { name: 'gatewayclass', type: 'string' },
  { name: 'health-disable', type: 'bool' },
  { name: 'health-port', type: 'int', default: '8081' },
  { name: 'leader-election-disable', type: 'bool' },
  { name: 'leader-election-lock-name', type: 'string', default: 'nginx-gateway-leader-election-lock' },
  { name: 'metrics-disable', type: 'bool' },
  { name: 'metrics-port', type: 'int', default: '9113' },
  { name: 'service', type: 'string' },
  { name: 'watch-namespaces', type: 'list' },
  // Nothing is sent from a lab, and the kinds that the others enable say themselves that they are not simulated.
  { name: 'product-telemetry-disable', type: 'bool' },
  { name: 'gateway-api-experimental-features', type: 'bool' },
  { name: 'snippets', type: 'bool' },
  { name: 'snippets-filters', type: 'bool' },
]

async function generateCerts(context: ProcessContext, flags: FlagValues): Promise<number> {
  const namespace = namespaceOf(context)
  const client = inClusterClient(context, 'gateway')
  const issue = newAuthority(context, 'nginx-gateway', 3)
  const secrets = [
    issue(namespace, flags.text('server-tls-secret'), [`${flags.text('service')}.${namespace}.svc`]),
    issue(namespace, flags.text('agent-tls-secret'), [`*.${flags.text('cluster-domain')}`]),
  ]
  for (const secret of secrets)
    if (!(await storeSecret(client, secret, flags.bool('overwrite'))))
      await context.stdout.write(`Skipping updating Secret ${secret.metadata.name}: it exists\n`)
  return 0
}

/** Copies each source into its destination folder. Release 1 takes one folder for all. */
function initialize(context: ProcessContext, flags: FlagValues): number {
  const [sources, folders] = [flags.list('source'), flags.list('destination')]
  if (sources.length === 0) throw new Error('source must not be empty')
  if (folders.length !== 1 && folders.length !== sources.length)
    throw new Error('source and destination must have the same number of elements')
  for (const [at, source] of sources.entries())
    context.files.write(
      context.path(`${folders[at] ?? folders[0]!}/${source.split('/').at(-1)!}`),
      context.files.read(context.path(source)),
    )
  return 0
}

const copying = {
  flags: [
    { name: 'source', type: 'list' },
    { name: 'destination', type: 'list' },
  ],
  run: initialize,
} as const

/** The `gateway` executable. `static-mode` and `copy` are commands of release 1. */
export const gatewayProgram = (node: AddonNode): Program =>
  withSubcommands('gateway', {
    controller: { flags: controllerFlags, run: (context, flags) => controller(node, context, flags, false) },
    'static-mode': { flags: controllerFlags, run: (context, flags) => controller(node, context, flags, true) },
    'generate-certs': {
      flags: [
        { name: 'agent-tls-secret', type: 'string', default: 'agent-tls' },
        { name: 'cluster-domain', type: 'string', default: 'cluster.local' },
        { name: 'overwrite', type: 'bool' },
        { name: 'server-tls-secret', type: 'string', default: 'server-tls' },
        { name: 'service', type: 'string' },
      ],
      run: generateCerts,
    },
    initialize: copying,
    copy: copying,
    sleep: {
      flags: [{ name: 'duration', type: 'duration', default: '30s' }],
      run: (context, flags) => context.sleep(flags.duration('duration')).then(() => 0),
    },
  })
