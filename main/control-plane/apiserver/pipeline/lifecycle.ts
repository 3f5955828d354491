import type { Process } from '../../../kernel/machine.ts'
import { auditSettings } from '../audit/audit-flags.ts'
import type { AuditBackends } from '../audit/audit-flags.ts'
import { webhookBackend } from '../audit/webhook-backend.ts'
import { Auditor } from '../audit/auditor.ts'
import type { ServerFiles } from '../audit/log-file.ts'
import type { CommandLine } from '../configuration/command-line.ts'
import { FlowControl } from '../flowcontrol/flow-control.ts'
import { followFlowObjects, statsOfResources } from '../flowcontrol/flow-objects.ts'
import type { Gate } from '../flowcontrol/gate.ts'
import { priorityLevelViews } from '../flowcontrol/levels-view.ts'
import { MaxInFlight } from '../flowcontrol/max-in-flight.ts'
import type { Egress } from '../outbound/egress.ts'
import { kubeconfigServer } from '../outbound/kubeconfig.ts'
import { RemoteServer } from '../outbound/remote-server.ts'
import { UrlCaller } from '../outbound/url-caller.ts'
import type { Resources } from '../registry/resources.ts'
import type { RequestLog } from './request-log.ts'

export interface LifecycleOptions {
  /** The command line, including the program name. Defaults to kubeadm's configuration. */
  readonly flags?: readonly string[]
  /** The server's file system, for configuration files and the audit log. */
  readonly files?: ServerFiles | undefined
  /** The egress to servers outside the simulation. Such calls fail without it. */
  readonly outbound?: Egress | undefined
}

/** Flow control, audit logging and graceful shutdown. */
export interface Lifecycle {
  /** Limits concurrent requests. */
  readonly gate: Gate
  /** The same object as `gate`, if API Priority and Fairness is enabled. */
  readonly flow: FlowControl | undefined
  readonly auditor: Auditor | undefined
  /** Calls servers that the configuration names by URL. */
  readonly caller: UrlCaller
  /** True once shutdown has started and readiness fails. */
  readonly isStopping: () => boolean
  /** True once the server rejects new requests. */
  readonly isDraining: () => boolean
  /**
   * Shuts down gracefully: fails readiness, closes watches, then waits for in-flight requests. `leave` removes the
   * server from the cluster's endpoints.
   */
  readonly drain: (leave: () => Promise<void>) => Promise<void>
}

/** How long shutdown waits for in-flight requests (upstream's --request-timeout). */
const drainMsMax = 60_000
const hostsFile = '/etc/hosts'

export function createLifecycle(
  process: Process,
  line: CommandLine,
  { files, outbound }: LifecycleOptions,
  resources: Resources,
  log: RequestLog,
): Lifecycle {
  const limits = {
    reads: line.number('max-requests-inflight', 400),
    writes: line.number('max-mutating-requests-inflight', 200),
  }
  // With API Priority and Fairness, the two limits add up to the total number of seats.
  const flow = line.flag('enable-priority-and-fairness', true)
    ? new FlowControl(process, {
        seats: Math.max(1, limits.reads + limits.writes),
        statsOf: statsOfResources(resources),
      })
    : undefined
  if (flow) {
    followFlowObjects(process, resources, flow)
    log.addSection('priorityLevels', () => priorityLevelViews(flow))
  }
  const delayMs = line.durationMs('shutdown-delay-duration', 0)
  let isStopping = false
  let isDraining = false
  const caller = new UrlCaller({
    process,
    resources,
    outbound,
    hosts: () => (files?.exists(hostsFile) ? files.readText(hostsFile) : ''),
  })
  return {
    caller,
    gate: flow ?? new MaxInFlight(limits),
    flow,
    auditor: auditorOf(process, line, files, (path, batch) => {
      const server = new RemoteServer(
        kubeconfigServer(path, (name) => files!.readText(name)),
        caller,
      )
      return webhookBackend(process, (list) => server.notify(list), batch)
    }),
    isStopping: () => isStopping,
    isDraining: () => isDraining,
    async drain(leave) {
      isStopping = true
      process.journal.info('[graceful-termination] shutdown event', { name: 'ShutdownInitiated' })
      await leave()
      if (delayMs > 0) await process.clock.sleep(delayMs)
      process.journal.info('[graceful-termination] shutdown event', { name: 'AfterShutdownDelayDuration' })
      isDraining = true
      process.journal.info('[graceful-termination] shutdown event', { name: 'NotAcceptingNewRequest' })
      for (const { stored } of resources.all()) for (const session of [...(stored?.sessions ?? [])]) session.lost()
      await process.clock.within(drainMsMax, log.whenQuiet(), undefined)
      process.journal.info('[graceful-termination] shutdown event', { name: 'InFlightRequestsDrained' })
      process.journal.info('[graceful-termination] apiserver is exiting')
    },
  }
}

/** Creates the auditor from the audit flags. As upstream, an invalid policy makes the server exit. */
function auditorOf(
  process: Process,
  line: CommandLine,
  files: ServerFiles | undefined,
  webhook: AuditBackends['webhook'],
): Auditor | undefined {
  if (!files) return undefined
  try {
    const settings = auditSettings(line, files, {
      now: () => process.clock.now(),
      print: (text) => process.print(text),
      rotatedEarly: () => process.notSimulated('an audit log of more than 16 MiB', 'it is rotated at that size'),
      webhook,
    })
    return settings && new Auditor(process, settings.policy, settings.sinks)
  } catch (error) {
    process.journal.error('command failed', { err: error })
    process.clock.after(0, () => process.scope.close())
    return undefined
  }
}
