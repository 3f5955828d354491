import { klogHeader, type Severity } from '../../api/machinery/logs/klog.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Writes log lines to standard error in the formats of Go's log and klog. */

/** The current time in the format of Go's log package: `2026/11/23 04:14:00`. */
export function goTime(context: ProcessContext): string {
  return new Date(context.clock.now()).toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')
}

/** Logs a line as Go's log.Printf does. */
export const goLog = (context: ProcessContext, text: string): Promise<void> =>
  context.stderr.write(`${goTime(context)} ${text}\n`)

/**
 * Logs a line in klog format: `I1123 04:14:00.123000       1 main.go:26] text`. `place` is the source file and line.
 */
export function klog(context: ProcessContext, place: string, text: string, level: Severity = 'I'): Promise<void> {
  return context.stderr.write(`${klogHeader(level, context.clock.now(), context.pid, place)} ${text}\n`)
}
