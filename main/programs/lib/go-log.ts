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
export function klog(
  context: ProcessContext,
  place: string,
  text: string,
  level: 'I' | 'W' | 'E' | 'F' = 'I',
): Promise<void> {
  const time = new Date(context.clock.now()).toISOString()
  return context.stderr.write(
    `${level}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 23)}000 ${String(context.pid).padStart(7)} ${place}] ${text}\n`,
  )
}
