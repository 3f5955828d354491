import type { ReportEvent } from '../../../api/machinery/component-record.ts'
import type { Trace } from '../../../kernel/trace.ts'
import type { RefusedSession } from '../../../node/runtime/refusals/refused-session.ts'
import type { History } from '../history/history.ts'

/** Notes what the runtime refused to the command of an exec. Returns the function that stops it. */
export const recordRefusedSessions = (trace: Trace, { commands }: History): (() => void) =>
  trace.on<RefusedSession>('refused-session', (spanId, session) => {
    const command = commands.ofSpan(spanId)
    // The history must not keep the container's processes alive.
    if (command) command.refusedSession = { spanId, session: { ...session, programs: undefined } }
  })

/** Keeps a command's last report. Returns the function that stops it. */
export const recordReports = (trace: Trace, { commands }: History): (() => void) =>
  trace.on<ReportEvent>('command-report', (spanId, { sentence }) => {
    const command = commands.ofSpan(spanId)
    if (command) command.report = sentence
  })
