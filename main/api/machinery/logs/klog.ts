export type Severity = 'I' | 'W' | 'E' | 'F'

/** klog's header: `I1123 04:14:00.123000       1 main.go:26]`. */
export function klogHeader(severity: Severity, time: number, pid: number, source: string): string {
  const iso = new Date(time).toISOString()
  return `${severity}${iso.slice(5, 7)}${iso.slice(8, 10)} ${iso.slice(11, 23)}000 ${String(pid).padStart(7)} ${source}]`
}
