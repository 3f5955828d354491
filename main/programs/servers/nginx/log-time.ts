import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** Formats the current time as in nginx's error log: `2026/11/23 04:14:00`. */
export function logTime(context: ProcessContext): string {
  return new Date(context.clock.now()).toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')
}
