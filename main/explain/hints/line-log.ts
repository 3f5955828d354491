import type { ProgramRun, RunStart } from '../../node/runtime/processes/user-commands.ts'
import type { ClientRefusal } from '../../control-plane/apiserver/pipeline/client-refusal.ts'
import type { ClientWrite } from '../../control-plane/apiserver/registry/client-write.ts'
import { watchLines, type LineReport } from '../../node-commands/host/line-reports.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Assumed } from '../../node/runtime/placeholder-assumptions.ts'
import type { RefusedSession } from '../../node/runtime/refusals/refused-session.ts'

/** A command line, with what the cluster's components reported since a line last started. */
export interface FinishedLine extends LineReport {
  readonly startedAt: number
  /** The user's last runs of `kubectl port-forward` that have ended, also those of earlier lines. */
  readonly endedForwards: readonly ProgramRun[]
  readonly refusals: readonly ClientRefusal[]
  readonly writes: readonly ClientWrite[]
  readonly refusedSessions: readonly RefusedSession[]
}

const eventsMax = 100
const reportedMax = 1_000

function keep<T>(latest: T[], event: T): void {
  latest.push(event)
  if (latest.length > eventsMax) latest.shift()
}

/**
 * Calls the listeners inside events. Returns a function that stops them. `noted` gets all that imitations have
 * newly reported since the last line started, each time that this grows.
 */
export function logLines(
  { kernel }: { readonly kernel: Kernel },
  started: () => void,
  ended: (line: FinishedLine) => void,
  noted?: (records: readonly Assumed['record'][]) => void,
): () => void {
  let refusals: ClientRefusal[] = []
  let writes: ClientWrite[] = []
  let refusedSessions: RefusedSession[] = []
  let startedAt = 0
  let records: Assumed['record'][] | undefined
  const reported = new Map<string, unknown>()
  const forwards: RunStart[] = []
  const stopEvents = [
    kernel.trace.on<RunStart>('run-start', (_, event) => {
      if (event.run.argv.includes('port-forward')) keep(forwards, event)
    }),
    kernel.trace.on<ClientRefusal>('client-refusal', (_, event) => {
      if (event.session) keep(refusals, event)
    }),
    kernel.trace.on<ClientWrite>('client-write', (_, event) => keep(writes, event)),
    kernel.trace.on<RefusedSession>('refused-session', (_, event) => keep(refusedSessions, event)),
    kernel.trace.on<Assumed>('assumed', (span, { record }) => {
      // Replicas and restarts report the same again, which is news only after another command.
      const key = `${record.container} ${record.image} ${record.detail}`
      const command = kernel.trace.userRoot(span)?.attributes.session
      if (reported.has(key) && (command === undefined || reported.get(key) === command)) return
      if (reported.size >= reportedMax) reported.clear()
      reported.set(key, command)
      if (records && records.length < eventsMax) noted?.((records = [...records, record]))
    }),
  ]
  const stopLines = watchLines(kernel, {
    started() {
      startedAt = kernel.now()
      refusals = []
      writes = []
      refusedSessions = []
      records = []
      started()
    },
    ended(report) {
      const endedForwards = forwards.flatMap(({ run, process }) => (process?.ended ? run : []))
      ended({ ...report, startedAt, endedForwards, refusals, writes: [...writes], refusedSessions })
    },
  })
  return () => {
    for (const stop of stopEvents) stop()
    stopLines()
  }
}
