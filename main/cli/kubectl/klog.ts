/** A line as klog writes it. `place` is the file and line that the real kubectl names. */
export function klogLine(severity: 'I' | 'W' | 'E', now: number, place: string, text: string): string {
  const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:.]+)Z$/.exec(new Date(now).toISOString())!
  return `${severity}${month}${day} ${time}000       7 ${place}] ${text}\n`
}
