import type { ProcessContext } from '../../node/runtime/processes/program.ts'

export const ports = { xds: 18_000, admin: 19_000, metrics: 19_001, shutdown: 19_002, readiness: 19_003 }

export const namespaceOf = ({ env }: ProcessContext): string =>
  env.get('ENVOY_GATEWAY_NAMESPACE') ?? 'envoy-gateway-system'

export const domainOf = ({ env }: ProcessContext): string => env.get('KUBERNETES_CLUSTER_DOMAIN') ?? 'cluster.local'

/** Writes a line in the console format of the zap logger. */
export function log(
  context: ProcessContext,
  level: 'INFO' | 'ERROR',
  logger: string,
  message: string,
  fields?: object,
): void {
  const time = new Date(context.clock.now()).toISOString()
  void context.stdout.write(
    `${[time, level, logger, message, ...(fields ? [JSON.stringify(fields)] : [])].join('\t')}\n`,
  )
}
