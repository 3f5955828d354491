/** Formats a log line as klog does. `place` is the source file and line that the real kubectl reports. */
export function klogLine(severity: 'I' | 'W' | 'E', now: number, place: string, text: string): string {
  const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:.]+)Z$/.exec(new Date(now).toISOString())!
  return `${severity}${month}${day} ${time}000       7 ${place}] ${text}\n`
}
