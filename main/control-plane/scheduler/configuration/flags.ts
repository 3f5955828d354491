import { rateLimitFlags, type RateLimit } from '../../../api/client/rate-limit.ts'
import { flagTable, readFlags, type CommandLine, type FlagTable } from '../../../api/machinery/command-line.ts'
import { commonManagerFlags } from '../../../api/machinery/flags/manager-flags.ts'
import { readSchedulerConfiguration, type SchedulerConfiguration } from './configuration.ts'

/** The settings from the command line and the --config file. */
export interface SchedulerSettings {
  readonly configuration: SchedulerConfiguration
  readonly leaderElect: boolean
  readonly port: number
  readonly rateLimit: RateLimit
  /**
   * `--simulator-annotations`, an Orrery flag: writes each decision to the pod's annotations, with
   * kube-scheduler-simulator's keys.
   */
  readonly annotates: boolean
}

export const schedulerFlags: FlagTable = new Map([
  ...commonManagerFlags,
  ...flagTable({
    bool: `simulator-annotations`,
    duration: `pod-max-in-unschedulable-pods-duration`,
    text: `config write-config-to`,
  }),
])

/** Reads flags (without argv[0]) and the `--config` file. Throws upstream's error messages. */
export function schedulerSettings(flags: readonly string[], readText: (path: string) => string): SchedulerSettings {
  const line = readFlags('kube-scheduler', schedulerFlags, flags)
  const path = line.text('config')
  const configuration = readSchedulerConfiguration(
    path === undefined
      ? `apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n`
      : readText(path),
  )
  const lease = {
    name: line.text('leader-elect-resource-name') ?? configuration.lease.name,
    namespace: line.text('leader-elect-resource-namespace') ?? configuration.lease.namespace,
  }
  return {
    configuration: { ...configuration, lease },
    leaderElect: line.flag('leader-elect', configuration.leaderElect),
    port: portOf(line),
    // As upstream, --config makes the scheduler ignore --kube-api-qps and --kube-api-burst.
    rateLimit: rateLimitFlags((name) => (path === undefined ? line.text(name) : undefined), configuration.rateLimit),
    annotates: line.flag('simulator-annotations', false),
  }
}

function portOf(line: CommandLine): number {
  const port = line.number('secure-port', 10_259)
  if (port < 0 || port > 65_535)
    throw new Error(`--secure-port ${port} must be between 0 and 65535, inclusive. 0 for turning off secure port`)
  return port
}
