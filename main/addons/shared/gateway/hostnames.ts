/** Whether `pattern` covers a host name or a narrower wildcard. `*` stands for one or more labels; no pattern, for all. */
export function covers(pattern: string | undefined, host: string): boolean {
  return !pattern || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)))
}

export const overlap = (a = '', b = ''): boolean => covers(a, b) || covers(b, a)
