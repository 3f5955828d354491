/** `1 204 331`, with thin spaces as separators. */
export function countText(value: number): string {
  return Math.round(value)
    .toString()
    .replace(/\B(?=(\d{3})+$)/g, '\u2009')
}

/** `940`, `12.4k`, `3.1M`. */
export function shortCount(value: number): string {
  if (value < 1_000) return String(Math.round(value))
  if (value < 1_000_000) return `${(value / 1_000).toFixed(value < 10_000 ? 1 : 0)}k`
  return `${(value / 1_000_000).toFixed(1)}M`
}

export function bytesText(bytes: number): string {
  if (bytes < 1_024) return `${bytes} B`
  if (bytes < 1_048_576) return `${(bytes / 1_024).toFixed(bytes < 10_240 ? 1 : 0)} KiB`
  if (bytes < 1_073_741_824) return `${(bytes / 1_048_576).toFixed(1)} MiB`
  return `${(bytes / 1_073_741_824).toFixed(1)} GiB`
}

/** `1 pod`, `3 pods`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${countText(count)} ${count === 1 ? one : many}`
}

export function kindCount(count: number, kind: string): string {
  return /[sy]$/.test(kind) ? counted(count, `${kind} object`) : counted(count, kind)
}

/** Formats a rate: `0`, `0.4`, `12`. */
export function rateText(perSecond: number): string {
  if (perSecond === 0) return '0'
  return perSecond < 10 ? perSecond.toFixed(1) : shortCount(perSecond)
}

/** A share that is neither none nor all, as a whole percentage that says so too. */
export const partialPercent = (share: number): number => Math.min(99, Math.max(1, Math.round(share * 100)))
