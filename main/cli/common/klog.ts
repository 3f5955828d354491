import { klogHeader } from '../../api/machinery/logs/klog.ts'

/** Formats a log line as klog does. `place` is the source file and line that the real kubectl reports. */
export function klogLine(severity: 'I' | 'W' | 'E', now: number, place: string, text: string): string {
  return `${klogHeader(severity, now, 7, place)} ${text}\n`
}
